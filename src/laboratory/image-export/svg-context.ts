// Implements the subset of CanvasRenderingContext2D that the diagrams use, and records the calls as SVG elements.
import { toHexColour } from './colours';

export const SVG = 'http://www.w3.org/2000/svg';

export function svgElement(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  return element;
}

const TEXT_ANCHORS: Readonly<Record<string, string>> = { center: 'middle', right: 'end', end: 'end' };
/** Vertical offsets that emulate the canvas `textBaseline` values. */
const BASELINES: Readonly<Record<string, string>> = { middle: '0.35em' };

export class SvgContext {
  fillStyle = '#000000';
  strokeStyle = '#000000';
  globalAlpha = 1;
  lineWidth = 1;
  lineCap = 'butt';
  lineJoin = 'miter';
  font = '10px sans-serif';
  textAlign = 'left';
  textBaseline = 'alphabetic';
  private dashes: readonly number[] = [];
  private path = '';
  private readonly measuring = document.createElement('canvas').getContext('2d');

  constructor(private group: SVGElement) {}

  translate(x: number, y: number): void {
    const moved = svgElement('g', { transform: `translate(${round(x)} ${round(y)})` });
    this.group.append(moved);
    this.group = moved;
  }

  beginPath(): void {
    this.path = '';
  }
  closePath(): void {
    this.path += 'Z';
  }
  moveTo(x: number, y: number): void {
    this.path += `M${round(x)} ${round(y)}`;
  }
  lineTo(x: number, y: number): void {
    this.path += `${this.path === '' ? 'M' : 'L'}${round(x)} ${round(y)}`; // on an empty path, lineTo acts as moveTo
  }
  rect(x: number, y: number, width: number, height: number): void {
    this.path += `M${round(x)} ${round(y)}h${round(width)}v${round(height)}h${round(-width)}Z`;
  }
  roundRect(x: number, y: number, width: number, height: number, radius: number): void {
    const r = Math.max(0, Math.min(radius, width / 2, height / 2));
    const cornerArc = (dx: number, dy: number) => `a${round(r)} ${round(r)} 0 0 1 ${round(dx)} ${round(dy)}`;
    this.path += `M${round(x + r)} ${round(y)}h${round(width - 2 * r)}${cornerArc(r, r)}v${round(height - 2 * r)}${cornerArc(-r, r)}h${round(2 * r - width)}${cornerArc(-r, -r)}v${round(2 * r - height)}${cornerArc(r, -r)}Z`;
  }
  /** Whole circles only. */
  arc(x: number, y: number, radius: number): void {
    const r = round(radius);
    this.path += `M${round(x + radius)} ${round(y)}a${r} ${r} 0 1 1 ${round(-2 * radius)} 0a${r} ${r} 0 1 1 ${round(2 * radius)} 0Z`;
  }
  setLineDash(dashes: readonly number[]): void {
    this.dashes = dashes;
  }

  fill(): void {
    this.addElement('path', { d: this.path, ...this.paintAttributes('fill', this.fillStyle) });
  }
  stroke(): void {
    this.addElement('path', { d: this.path, fill: 'none', ...this.strokeAttributes() });
  }
  fillRect(x: number, y: number, width: number, height: number): void {
    this.addElement('rect', {
      x: round(x),
      y: round(y),
      width: round(width),
      height: round(height),
      ...this.paintAttributes('fill', this.fillStyle),
    });
  }
  fillText(text: string, x: number, y: number): void {
    this.addText(text, x, y, this.paintAttributes('fill', this.fillStyle));
  }
  strokeText(text: string, x: number, y: number): void {
    this.addText(text, x, y, { fill: 'none', ...this.strokeAttributes() });
  }
  measureText(text: string): { readonly width: number } {
    if (this.measuring === null) return { width: 0 };
    this.measuring.font = this.font;
    return this.measuring.measureText(text);
  }

  private addText(text: string, x: number, y: number, ink: Readonly<Record<string, string | number>>): void {
    const {
      weight = '400',
      size = '10px',
      family = 'sans-serif',
    } = /^(?:(?<weight>\w+) )?(?<size>[\d.]+px) (?<family>.+)$/.exec(this.font)?.groups ?? {};
    const written = this.addElement('text', {
      x: round(x),
      y: round(y),
      dy: BASELINES[this.textBaseline] ?? '0',
      'text-anchor': TEXT_ANCHORS[this.textAlign] ?? 'start',
      'font-family': family,
      'font-size': size,
      'font-weight': weight,
      ...ink,
    });
    written.textContent = text;
  }

  private strokeAttributes(): Readonly<Record<string, string | number>> {
    return {
      'stroke-width': round(this.lineWidth),
      'stroke-linecap': this.lineCap,
      'stroke-linejoin': this.lineJoin,
      ...(this.dashes.length === 0 ? {} : { 'stroke-dasharray': this.dashes.join(' ') }),
      ...this.paintAttributes('stroke', this.strokeStyle),
    };
  }

  private paintAttributes(what: 'fill' | 'stroke', css: string): Readonly<Record<string, string | number>> {
    const { hex, alpha } = toHexColour(css);
    const opacity = alpha * this.globalAlpha;
    return { [what]: hex, ...(opacity < 1 ? { [`${what}-opacity`]: round(opacity) } : {}) };
  }

  private addElement(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
    const element = svgElement(name, attributes);
    this.group.append(element);
    return element;
  }
}

const round = (value: number): number => Math.round(value * 100) / 100;
