// Puts a headline above a saved picture that has none of its own.
import { SANS_FONT } from './portable-text';
import { svgElement } from './svg-context';

const FONT_PX = 20;
const LINE_PX = 26;
const PADDING_PX = 12;
const INK = '#111827';

export function drawHeadline(text: string, width: number): { readonly group: SVGElement; readonly height: number } {
  const font = { 'font-family': SANS_FONT, 'font-size': FONT_PX, 'font-weight': 700, fill: INK };
  const lines = wrap(text, width - 2 * PADDING_PX);
  const group = svgElement('g', {});

  for (const [i, line] of lines.entries()) {
    const element = svgElement('text', { ...font, x: PADDING_PX, y: PADDING_PX + FONT_PX + i * LINE_PX });
    element.textContent = line;
    group.append(element);
  }
  return { group, height: lines.length === 0 ? 0 : PADDING_PX + lines.length * LINE_PX };
}

function wrap(text: string, width: number): readonly string[] {
  const context = document.createElement('canvas').getContext('2d');
  if (context === null) return [text];
  context.font = `700 ${FONT_PX}px ${SANS_FONT}`;

  const lines: string[] = [];
  for (const word of text.match(/\S+/g) ?? []) {
    const longer = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && context.measureText(longer).width <= width) lines[lines.length - 1] = longer;
    else lines.push(word);
  }
  return lines;
}
