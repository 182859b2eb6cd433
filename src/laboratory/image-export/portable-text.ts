// Rewrites a drawing's text in the part of SVG that slide programs support. They ignore embedded fonts, all but the
// first font of a list, `dy` in em, `paint-order`, and sometimes `text-decoration`.
import { svgElement } from './svg-context';

/** Windows and macOS have these fonts, and Linux has substitutes of the same widths. */
export const SANS_FONT = 'Arial, Helvetica, "Liberation Sans", sans-serif';
const MONO_FONT = '"Courier New", "Liberation Mono", monospace';

/** These fonts have only two weights. */
const BOLD_FROM = 600;

/** Each decoration's distance below the baseline. */
const DECORATION_OFFSETS_EM = { underline: 0.16, 'line-through': -0.28 };
const DECORATION_WIDTH_EM = 0.075;

/** The space that a line of HTML text had on the page. */
export interface LineRoom {
  readonly left: number;
  readonly width: number;
  /** The share of any spare width that goes to the left of the text: 0, 0.5 or 1. */
  readonly alignment: number;
}

/** The drawing must be in the document, so that its text can be measured. */
export function makeTextPortable(drawing: Element, rooms: ReadonlyMap<Element, LineRoom>): void {
  for (const element of drawing.querySelectorAll('[font-family]')) {
    const isMono = element.getAttribute('font-family')?.includes('monospace');
    const weight = element.getAttribute('font-weight');
    element.setAttribute('font-family', isMono ? MONO_FONT : SANS_FONT);
    element.setAttribute('font-weight', weight === 'bold' || Number(weight) >= BOLD_FROM ? 'bold' : 'normal');
  }

  // LibreOffice places the next part of a line as if the font's size were a whole number.
  for (const part of drawing.querySelectorAll('text:has(tspan + tspan), tspan:not(:only-child)'))
    part.setAttribute('font-size', `${Math.floor(fontPxOf(part))}px`);

  // Measuring all lines before changing any needs only one layout.
  const lines = [...drawing.querySelectorAll('text')].map((text) => ({ text, width: text.getComputedTextLength() }));
  for (const { text, width } of lines) {
    const room = rooms.get(text);
    if (room !== undefined) fitLine(text, width, room);
    addOffsetToY(text);
  }

  for (const part of drawing.querySelectorAll<SVGTextContentElement>('[text-decoration]')) drawDecorations(part);
  for (const text of drawing.querySelectorAll('text[paint-order]')) drawHalo(text);
}

const fontPxOf = (element: Element): number =>
  Number.parseFloat(element.closest('[font-size]')?.getAttribute('font-size') ?? '0');

function fitLine(text: SVGTextElement, width: number, room: LineRoom): void {
  const spare = room.width - width;
  text.setAttribute('x', (room.left + Math.max(0, spare) * room.alignment).toFixed(2));
  if (spare >= 0) return;

  for (const part of [text, ...text.children])
    part.setAttribute('font-size', `${((fontPxOf(part) * room.width) / width).toFixed(2)}px`);
}

function addOffsetToY(text: SVGTextElement): void {
  const offset = text.getAttribute('dy');
  if (offset === null) return;

  const offsetPx = Number.parseFloat(offset) * (offset.endsWith('em') ? fontPxOf(text) : 1);
  text.setAttribute('y', (Number(text.getAttribute('y')) + offsetPx).toFixed(2));
  text.removeAttribute('dy');
}

function drawDecorations(part: SVGTextContentElement): void {
  const decorations = part.getAttribute('text-decoration') ?? '';
  const text = part.closest('text');
  part.removeAttribute('text-decoration');
  if (text === null || part.getNumberOfChars() === 0) return;

  const { x, width } = part.getBBox();
  const baseline = part.getStartPositionOfChar(0).y;
  const transform = text.getAttribute('transform');
  for (const [name, offsetEm] of Object.entries(DECORATION_OFFSETS_EM)) {
    if (!decorations.includes(name)) continue;

    const y = (baseline + offsetEm * fontPxOf(part)).toFixed(2);
    const ends = { x1: x.toFixed(2), x2: (x + width).toFixed(2), y1: y, y2: y };
    const ink = { stroke: part.getAttribute('fill') ?? '', 'stroke-width': DECORATION_WIDTH_EM * fontPxOf(part) };
    text.after(svgElement('line', { class: name, ...ends, ...ink, ...(transform && { transform }) }));
  }
}

/** Without `paint-order`, the outline that sets a label off from its background would cover the label. */
function drawHalo(text: Element): void {
  text.removeAttribute('paint-order');
  text.before(text.cloneNode(true));
  for (const part of [text, ...text.children]) part.setAttribute('stroke', 'none');
}
