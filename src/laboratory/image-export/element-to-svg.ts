// Converts a DOM subtree to a standalone SVG, including nested SVGs, canvases (redrawn as vectors), boxes and text.
import { lastDrawingOf } from '../views/common/canvas';
import { toHexColour } from './colours';
import { drawHeadline } from './headline';
import { HtmlTextWriter } from './html-text';
import { PAPER_COLOUR, type Recolouring, recolour, withPaperTheme } from './paper-theme';
import { makeTextPortable } from './portable-text';
import { SVG, SvgContext, svgElement } from './svg-context';

const COPIED = [
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'paint-order',
  'text-anchor',
  'font-family',
  'font-size',
  'font-weight',
  'letter-spacing',
  'text-decoration-line',
] as const;

/** Default values, which are omitted from the file. */
const DEFAULT_STYLES: Readonly<Record<string, string>> = {
  'stroke-dasharray': 'none',
  'stroke-linecap': 'butt',
  'stroke-linejoin': 'miter',
  'paint-order': 'normal',
  'letter-spacing': 'normal',
  'text-decoration-line': 'none',
};

const DROPPED = /^(class|style|tabindex|role|data-.*|aria-.*|on.*|fill-opacity|stroke-opacity|dominant-baseline)$/;
const SHAPES = 'path,rect,circle,ellipse,line,polyline,polygon,text,tspan,use';

export const toSvgBlob = (svg: string): Blob => new Blob([svg], { type: 'image/svg+xml' });

const MARGIN = 12;

/** Text has the same width at every scale, and a PDF gets no ligature in place of "fi". */
const TEXT_SETTINGS = { 'text-rendering': 'geometricPrecision', style: 'font-variant-ligatures:none' };

/** Controls, and the side panels of Versions and Merkle. */
const OMITTED = '[data-controls], [data-enlarges], [data-part="details"], [data-part="tree"] ~ *';

/** Returns the diagram that `selector` finds, and any figures that stand beside it. */
export function pictureParts(root: ParentNode, selector: string): readonly Element[] {
  const diagram = root.querySelector(selector);
  return diagram === null ? [] : [diagram, ...root.querySelectorAll('[data-figures]')].slice(0, 2);
}

function boxAroundAll(parts: readonly Element[]): DOMRect {
  const boxes = parts.map((part) => part.getBoundingClientRect());
  const left = Math.min(...boxes.map((box) => box.left));
  const top = Math.min(...boxes.map((box) => box.top));
  const right = Math.max(...boxes.map((box) => box.right));
  return new DOMRect(left, top, right - left, Math.max(...boxes.map((box) => box.bottom)) - top);
}

/** Returns the view's headline if it stands outside the picture, as it does above one that scrolls. */
export function outerHeadline([diagram]: readonly Element[]): string | undefined {
  const headline = diagram?.closest('[data-view]')?.querySelector('[data-headline]');
  return headline && !diagram?.contains(headline) ? headline.textContent : undefined;
}

interface SvgOptions {
  /** By default, the image is cropped to what is drawn. */
  readonly keepsSize?: boolean;
  readonly headline?: string | undefined;
}

/** Returns SVG text. The elements must be in the document. */
export function elementsToSvg(parts: readonly Element[], { keepsSize, headline = '' }: SvgOptions = {}): string {
  const box = boxAroundAll(parts);
  const drawing = svgElement('g', TEXT_SETTINGS);
  const texts = new HtmlTextWriter(box);
  withPaperTheme((recolouring) => {
    for (const part of parts) new DomConverter(box, recolouring, texts).convertElement(part, drawing);
  });

  const probe = document.createElementNS(SVG, 'svg');
  probe.style.cssText = 'all: initial; position: fixed';
  probe.append(drawing);
  document.body.append(probe); // only an element in the document can be measured
  makeTextPortable(drawing, texts.rooms);
  const drawn = probe.getBBox();
  probe.remove();

  const frame = keepsSize ? new DOMRect(0, 0, box.width, box.height) : frameOf(drawn, box);
  const { left, top, width } = frame;
  const heading = drawHeadline(headline, width);
  const height = frame.height + heading.height;
  const root = svgElement('svg', { xmlns: SVG, width, height, viewBox: `0 0 ${width} ${height}` });
  drawing.setAttribute('transform', `translate(${-left} ${heading.height - top})`);
  root.append(svgElement('rect', { width, height, fill: PAPER_COLOUR }), drawing, heading.group);
  return replaceControlCharacters(new XMLSerializer().serializeToString(root));
}

/** Replaces control characters, which keys may contain but XML forbids. */
const replaceControlCharacters = (text: string): string =>
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the pattern deliberately matches control characters
  text.replace(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\ufffe\uffff]/g, '\ufffd');

/** Returns the area of `box` in which something is drawn, with a margin. */
function frameOf(drawn: DOMRect, box: DOMRect) {
  const left = Math.floor(Math.max(0, drawn.x)) - MARGIN;
  const top = Math.floor(Math.max(0, drawn.y)) - MARGIN;
  const right = Math.ceil(Math.min(box.width, drawn.x + drawn.width)) + MARGIN;
  const bottom = Math.ceil(Math.min(box.height, drawn.y + drawn.height)) + MARGIN;
  return { left, top, width: right - left, height: bottom - top };
}

/** The lengths of a border's dashes and gaps, in multiples of its width. */
const BORDER_DASHES: Readonly<Record<string, readonly number[]>> = { dashed: [3, 2], dotted: [1, 1] };

const isFramed = ({ borderTopWidth, borderLeftWidth }: CSSStyleDeclaration): boolean =>
  Number.parseFloat(borderTopWidth) > 0 && Number.parseFloat(borderLeftWidth) > 0;

class DomConverter {
  constructor(
    private readonly origin: DOMRect,
    private readonly recolouring: Recolouring,
    private readonly texts: HtmlTextWriter,
  ) {}

  convertElement(element: Element, into: SVGElement, outerFrame?: Element): void {
    const style = getComputedStyle(element);
    const box = element.getBoundingClientRect();
    const isHidden = style.display === 'none' || style.visibility === 'hidden' || style.opacity === '0';
    const isForScreenReaders = style.clipPath === 'inset(50%)';
    if (isHidden || isForScreenReaders || element.matches(OMITTED)) return;
    if (element instanceof SVGSVGElement) {
      into.append(this.positionSvg(inlineSvgStyles(element), box));
      return;
    }
    if (element instanceof HTMLCanvasElement) {
      const group = svgElement('g', { transform: `translate(${this.x(box.left)} ${this.y(box.top)})` });
      // The cast is safe: SvgContext implements the canvas methods that the diagrams use.
      const context = new SvgContext(group) as unknown as CanvasRenderingContext2D;
      lastDrawingOf(element)?.(context);
      recolour(group, this.recolouring);
      into.append(group);
      return;
    }
    const frame = this.drawBox(box, style, into) ? element : outerFrame;
    if (!isFramed(style)) this.drawRules(box, style, into);
    for (const child of element.childNodes) {
      if (child instanceof Element) this.convertElement(child, into, frame);
      else if (child instanceof Text) this.texts.write(child, element, frame, into);
    }
  }

  private positionSvg(svg: SVGSVGElement, box: DOMRect): SVGSVGElement {
    const bounds = { x: this.x(box.left), y: this.y(box.top), width: box.width, height: box.height };
    for (const [name, value] of Object.entries(bounds)) svg.setAttribute(name, String(value));
    return svg;
  }

  /** Returns false if the box has neither a background nor a border. */
  private drawBox(box: DOMRect, style: CSSStyleDeclaration, into: SVGElement): boolean {
    const background = toHexColour(style.backgroundColor);
    const border = Number.parseFloat(style.borderTopWidth);
    const line = toHexColour(style.borderTopColor);
    const hasFrame = isFramed(style) && line.alpha > 0;
    if (background.alpha === 0 && !hasFrame) return false;

    const dashes = BORDER_DASHES[style.borderTopStyle]?.map((length) => length * border).join(' ');
    const inset = hasFrame ? border / 2 : 0;
    const radius = Math.min(Number.parseFloat(style.borderTopLeftRadius) || 0, box.width / 2, box.height / 2);
    into.append(
      svgElement('rect', {
        x: this.x(box.left) + inset,
        y: this.y(box.top) + inset,
        width: Math.max(0, box.width - 2 * inset),
        height: Math.max(0, box.height - 2 * inset),
        rx: radius,
        fill: background.alpha === 0 ? 'none' : background.hex,
        'fill-opacity': background.alpha,
        ...(hasFrame ? { stroke: line.hex, 'stroke-opacity': line.alpha, 'stroke-width': border } : {}),
        ...(hasFrame && dashes !== undefined && { 'stroke-dasharray': dashes }),
      }),
    );
    return true;
  }

  /** Draws borders that a box has on only some of its sides. */
  private drawRules(box: DOMRect, style: CSSStyleDeclaration, into: SVGElement): void {
    for (const side of ['Top', 'Right', 'Bottom', 'Left'] as const) {
      const thickness = Number.parseFloat(style[`border${side}Width`]);
      if (thickness === 0) continue;

      const { hex, alpha } = toHexColour(style[`border${side}Color`]);
      const isUpright = side === 'Left' || side === 'Right';
      into.append(
        svgElement('rect', {
          x: this.x(side === 'Right' ? box.right - thickness : box.left),
          y: this.y(side === 'Bottom' ? box.bottom - thickness : box.top),
          width: isUpright ? thickness : box.width,
          height: isUpright ? box.height : thickness,
          fill: hex,
          'fill-opacity': alpha,
        }),
      );
    }
  }

  private readonly x = (left: number): number => Math.round((left - this.origin.left) * 100) / 100;
  private readonly y = (top: number): number => Math.round((top - this.origin.top) * 100) / 100;
}

/** Clones an SVG with its computed styles inlined, so that it renders the same outside the page. */
function inlineSvgStyles(original: SVGSVGElement): SVGSVGElement {
  const copy = original.cloneNode(true) as SVGSVGElement;
  const originals = [original, ...original.querySelectorAll<SVGElement>('*')];
  const copies = [copy, ...copy.querySelectorAll<SVGElement>('*')];
  const hidden: Element[] = [];
  for (const [i, element] of originals.entries()) {
    const clone = copies[i];
    if (!(clone instanceof SVGElement)) continue;
    const style = getComputedStyle(element);
    if ((style.display === 'none' || style.scale === '0') && element.closest('defs') === null) hidden.push(clone);
    for (const { name } of [...clone.attributes]) if (DROPPED.test(name)) clone.removeAttribute(name);
    if (element.style.transform !== '')
      clone.setAttribute('transform', new DOMMatrix(element.style.transform).toString());
    if (style.opacity !== '1') clone.setAttribute('opacity', style.opacity);
    if (element === original && style.overflow === 'visible') clone.setAttribute('overflow', 'visible');
    if (!element.matches(SHAPES)) continue;
    setPaint(clone, 'fill', style.fill, style.fillOpacity);
    setPaint(clone, 'stroke', style.stroke, style.strokeOpacity);
    for (const property of COPIED) {
      const value = style.getPropertyValue(property);
      if (isTextProperty(property) && !element.matches('text,tspan')) continue;
      const name = property === 'text-decoration-line' ? 'text-decoration' : property;
      if (
        value === '' ||
        value === DEFAULT_STYLES[property] ||
        (property.startsWith('stroke-') && style.stroke === 'none')
      )
        clone.removeAttribute(name);
      else clone.setAttribute(name, value);
    }
    // Few SVG editors support `dominant-baseline`, so emulate it with an offset.
    if (style.dominantBaseline === 'central' && element.matches('text')) clone.setAttribute('dy', '0.35em');
  }
  for (const element of hidden) element.remove();
  return copy;
}

const isTextProperty = (property: string): boolean => /^(font|text|letter)-/.test(property);

function setPaint(element: Element, what: 'fill' | 'stroke', value: string, opacity: string): void {
  if (value === 'none' || value.startsWith('url(')) {
    element.setAttribute(what, value.replaceAll('"', ''));
    return;
  }
  const { hex, alpha } = toHexColour(value);
  element.setAttribute(what, alpha === 0 ? 'none' : hex);
  const visible = alpha * Number(opacity);
  if (visible < 1 && alpha > 0) element.setAttribute(`${what}-opacity`, String(Math.round(visible * 100) / 100));
}
