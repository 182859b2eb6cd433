// Draws a shortened key, and emphasises the parts that distinguish it from the others.
import type { ShortText } from '#simulator/trace/text/short-value.ts';

export function MarkedText({ short }: { readonly short: ShortText }) {
  const parts = short.parts.map(({ text, isMarked }, index) =>
    isMarked ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity other than its position
      <span key={index} data-differs className="font-bold underline decoration-dotted underline-offset-2">
        {text}
      </span>
    ) : (
      text
    ),
  );
  return <span translate="no">{parts}</span>;
}
