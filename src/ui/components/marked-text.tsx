// Draws a shortened value or key, and emphasises the parts that distinguish it from the others.
import type { ShortText } from '../../trace/text/short-value';

interface MarkedTextProps {
  readonly short: ShortText;
  /** Set inside an SVG `<text>` element. */
  readonly isSvg?: boolean;
}

export function MarkedText({ short, isSvg = false }: MarkedTextProps) {
  const Mark = isSvg ? 'tspan' : 'span';
  return short.parts.map(({ text, isMarked }, index) =>
    isMarked ? (
      // biome-ignore lint/suspicious/noArrayIndexKey: a part has no identity other than its position
      <Mark key={index} data-differs className="font-bold underline decoration-dotted underline-offset-2">
        {text}
      </Mark>
    ) : (
      text
    ),
  );
}
