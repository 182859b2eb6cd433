// A tick or a cross for a limit, which a screen reader names. An empty circle until the limit is checked.
import { Check, Circle, X } from 'lucide-react';

export function LimitMark({ isMet }: { readonly isMet: boolean | undefined }) {
  if (isMet === undefined) return <Circle aria-hidden size="1.15em" className="inline text-ink-2" />;

  const Icon = isMet ? Check : X;
  return (
    <Icon
      role="img"
      aria-label={isMet ? 'Met:' : 'Not met:'}
      size="1.15em"
      strokeWidth={3}
      className={`inline shrink-0 align-[-0.2em] ${isMet ? 'text-ok' : 'text-bad'}`}
    />
  );
}
