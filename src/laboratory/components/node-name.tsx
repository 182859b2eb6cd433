// A node's name. It has no colour of its own, because node colours identify only ranges and clock entries.

export function NodeName({ node, className = '' }: { readonly node: string; readonly className?: string }) {
  return (
    <span translate="no" className={`font-mono ${className}`}>
      {node}
    </span>
  );
}
