// Writes HTML text as SVG. Each visible line becomes one `text`, so that its parts cannot collide in another font.
import { toHexColour } from './colours';
import type { LineRoom } from './portable-text';
import { svgElement } from './svg-context';

/** Baseline position as a fraction of line height. Valid for both page fonts. */
const BASELINE = 0.79;

/** A gap in this range between two parts of a line is a space. After a wider one, a new `text` begins. */
const SPACE_EM = { min: 0.12, max: 0.7 };

const ELLIPSIS_EM = 0.85;
/** Positions that differ by less are the same. */
const TOLERANCE_PX = 1;

/** The part of a text node that is on one line, in the page's coordinates. */
interface Fragment {
  left: number;
  right: number;
  readonly baseline: number;
  text: string;
}

interface Line {
  readonly element: SVGElement;
  readonly block: Element;
  readonly left: number;
  readonly right: number;
  readonly baseline: number;
}

export class HtmlTextWriter {
  readonly rooms = new Map<Element, LineRoom>();
  private last: Line | undefined;

  /** `origin` is the point of the page that becomes 0, 0. */
  constructor(private readonly origin: DOMRect) {}

  /** `frame` is the innermost drawn box around the text. */
  write(node: Text, parent: Element, frame: Element | undefined, into: SVGElement): void {
    const style = getComputedStyle(parent);
    const fontPx = Number.parseFloat(style.fontSize);
    const block = blockOf(parent, frame);
    const attributes = fontAttributes(style);
    const decoration = decorationOf(parent);

    for (const fragment of visibleFragments(node, block, fontPx)) {
      const { last } = this;
      const gapEm = (fragment.left - (last?.right ?? 0)) / fontPx;
      const continuesLine =
        last?.block === block &&
        last.element === into.lastChild &&
        Math.abs(fragment.baseline - last.baseline) < fontPx / 4 &&
        Math.abs(gapEm) < SPACE_EM.max;
      const line = continuesLine ? last : this.beginLine(fragment, block, attributes, into);
      // LibreOffice drops an ordinary space that stands alone between two parts.
      if (continuesLine && gapEm > SPACE_EM.min) appendSpace(line.element);

      const part = svgElement('tspan', { ...attributes, ...(decoration && { 'text-decoration': decoration }) });
      part.textContent = style.textTransform === 'uppercase' ? fragment.text.toUpperCase() : fragment.text;
      line.element.append(part);

      this.last = { ...line, right: fragment.right };
      this.rooms.set(line.element, {
        left: line.left - this.origin.left,
        width: fragment.right - line.left,
        alignment: alignmentOf(this.last, frame),
      });
    }
  }

  private beginLine(fragment: Fragment, block: Element, attributes: Record<string, string>, into: SVGElement): Line {
    const { left, right, baseline } = fragment;
    const element = svgElement('text', { y: (baseline - this.origin.top).toFixed(2), ...attributes });
    element.setAttributeNS('http://www.w3.org/XML/1998/namespace', 'xml:space', 'preserve');
    into.append(element);
    return { element, block, left, right, baseline };
  }
}

/** Adds the space to the last part, unless that would underline it. */
function appendSpace(line: SVGElement): void {
  const part = line.lastElementChild;
  if (part === null || part.hasAttribute('text-decoration')) line.append('\u00a0');
  else part.append(' ');
}

function blockOf(element: Element, frame: Element | undefined): Element {
  const isInline = element !== frame && getComputedStyle(element).display === 'inline';
  return isInline && element.parentElement !== null ? blockOf(element.parentElement, frame) : element;
}

function fontAttributes(style: CSSStyleDeclaration): Record<string, string> {
  const { hex, alpha } = toHexColour(style.color);
  return {
    'font-family': style.fontFamily,
    'font-size': style.fontSize,
    'font-weight': style.fontWeight,
    fill: hex,
    'fill-opacity': String(alpha),
    ...(style.letterSpacing !== 'normal' && { 'letter-spacing': style.letterSpacing }),
  };
}

/** Text has the decorations of all its ancestors. A glossary term's dotted line marks a control, and is left out. */
function decorationOf(element: Element | null): string {
  if (element === null) return '';

  const { textDecorationLine, textDecorationStyle } = getComputedStyle(element);
  const isDrawn =
    textDecorationLine !== 'none' && (textDecorationStyle === 'solid' || element.matches('[data-differs]'));
  return `${isDrawn ? textDecorationLine : ''} ${decorationOf(element.parentElement)}`.trim();
}

function alignmentOf({ left, right, block }: Line, frame: Element | undefined): number {
  const { textAlign } = getComputedStyle(block);
  if (textAlign === 'right' || textAlign === 'end') return 1;

  const box = frame?.getBoundingClientRect();
  const isCentred = box !== undefined && Math.abs(left - box.left - (box.right - right)) < TOLERANCE_PX;
  return isCentred || textAlign === 'center' ? 0.5 : 0;
}

/** Returns the edges beyond which a block hides its text behind an ellipsis. */
function clipOf(block: Element, fontPx: number): { readonly right: number; readonly bottom: number } {
  const { textOverflow, webkitLineClamp, paddingRight } = getComputedStyle(block);
  const { right, bottom } = block.getBoundingClientRect();
  const isCut = textOverflow === 'ellipsis' && block.scrollWidth > block.clientWidth;
  return {
    right: isCut ? right - Number.parseFloat(paddingRight) - ELLIPSIS_EM * fontPx : Number.POSITIVE_INFINITY,
    bottom: Number(webkitLineClamp) > 0 ? bottom : Number.POSITIVE_INFINITY,
  };
}

/** Measures each character, because a long value also wraps and is cut inside a word. */
function visibleFragments(node: Text, block: Element, fontPx: number): readonly Fragment[] {
  const clip = clipOf(block, fontPx);
  const range = document.createRange();
  const fragments: Fragment[] = [];

  for (const { 0: match, 1: character = '', index } of node.data.matchAll(/\s*(\S[\p{M}\p{Cf}]*)/gu)) {
    range.setStart(node, index + match.length - character.length);
    range.setEnd(node, index + match.length);
    const box = [...range.getClientRects()].at(-1); // at a line break, Safari also gives the end of the line before
    if (box === undefined) continue;

    const baseline = box.top + box.height * BASELINE;
    const last = fragments.at(-1);
    if (box.right > clip.right + TOLERANCE_PX || baseline > clip.bottom) {
      if (last !== undefined) last.text += '…';
      if (last !== undefined && baseline <= clip.bottom) last.right += ELLIPSIS_EM * fontPx;
      if (last === undefined && box.left <= clip.right + TOLERANCE_PX && baseline <= clip.bottom)
        fragments.push({ left: box.left, right: box.left + ELLIPSIS_EM * fontPx, baseline, text: '…' });
      break;
    }

    if (last === undefined || Math.abs(last.baseline - baseline) > box.height / 2) {
      fragments.push({ left: box.left, right: box.right, baseline, text: character });
    } else {
      last.text += match === character ? character : ` ${character}`;
      last.left = Math.min(last.left, box.left); // right-to-left text grows leftwards
      last.right = Math.max(last.right, box.right);
    }
  }
  return fragments;
}
