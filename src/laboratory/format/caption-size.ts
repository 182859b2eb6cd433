// Sizes the text of the player's large caption.

export const CAPTION_LINE_HEIGHT = 1.2;
/** The mean width of a character, with an allowance for the ragged ends of lines. */
const CHARACTER_EM = 0.58;
/** Lengths are rounded up to this step, so that similar captions have the same size. */
const LENGTH_STEP = 12;

/** Returns the largest font size at which the text fits its container, in two lines or else three. */
export function captionFontSize({ length }: string): string {
  const widthEm = Math.max(1, Math.ceil(length / LENGTH_STEP)) * LENGTH_STEP * CHARACTER_EM;
  const inLines = (lines: number) => `min(${(100 * lines) / widthEm}cqw, ${100 / (lines * CAPTION_LINE_HEIGHT)}cqh)`;
  return `clamp(0.75rem, max(${inLines(2)}, ${inLines(3)}), 1.1875rem)`;
}
