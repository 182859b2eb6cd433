// A label: lines of text that take the first free place near their subject, and are left out if there is none.
import type { Size } from '#laboratory/browser/use-size.ts';
import type { Box, LabelPlacer } from './label-placement';
import type { Point } from './ring-geometry';
import { estimateWidth } from './text-fit';

export interface Line {
  readonly text: string;
  /** Lets a browser translate it. Most lines name a key or a node, and keep their spelling. */
  readonly isProse?: boolean;
  readonly fill?: string;
  readonly weight?: number;
}

export interface Frame {
  readonly fill: string;
  readonly stroke: string;
  readonly isDashed?: boolean;
  readonly isRound?: boolean;
}

interface LabelLook {
  readonly fontPx: number;
  readonly frame?: Frame;
  /** A line joins the label to this point. */
  readonly subject?: Point;
  /** The part that a lesson can highlight or hide. */
  readonly part?: string;
  readonly data?: Readonly<Record<`data-${string}`, string | number>>;
}

/** Returns the places for a label of this size, best first. */
export type Zone = (size: Size) => Iterable<Box>;

export interface Label extends LabelLook {
  /** Alternative texts, best first. All are tried in one zone before any is tried in the next. */
  readonly forms: readonly (readonly Line[])[];
  readonly zones: readonly Zone[];
}

export interface PlacedLabel extends LabelLook {
  readonly lines: readonly Line[];
  readonly box: Box;
}

export const LINE_EM = 1.25;
const PADDING_EM = { plain: { x: 0.3, y: 0 }, framed: { x: 0.65, y: 0.12 } };

function labelSize(lines: readonly Line[], fontPx: number, isFramed: boolean): Size {
  const padding = PADDING_EM[isFramed ? 'framed' : 'plain'];
  const width = Math.max(...lines.map(({ text }) => estimateWidth(text, fontPx))) + padding.x * fontPx;
  const height = lines.length * (LINE_EM + padding.y) * fontPx;
  return { width, height };
}

export function placeLabel({ forms, zones, ...look }: Label, place: LabelPlacer): PlacedLabel | undefined {
  for (const zone of zones)
    for (const lines of forms) {
      const box = place(zone(labelSize(lines, look.fontPx, look.frame !== undefined)));
      if (box !== undefined) return { ...look, lines, box };
    }
  return undefined;
}

export const placeLabels = (labels: readonly Label[], place: LabelPlacer): PlacedLabel[] =>
  labels.flatMap((label) => placeLabel(label, place) ?? []);

/** A node's name looks like its card. */
export const NODE_LOOKS = {
  plain: { ink: 'var(--ink)', frame: { fill: 'var(--panel)', stroke: 'var(--ink-2)' } },
  acting: { ink: 'var(--accent-ink)', frame: { fill: 'var(--accent)', stroke: 'var(--accent)' } },
  bystander: { ink: 'var(--ink-2)', frame: { fill: 'var(--panel)', stroke: 'var(--line-strong)' } },
  down: { ink: 'var(--bad)', frame: { fill: 'var(--bad-soft)', stroke: 'var(--bad)', isDashed: true } },
} as const;

export interface NodeLook {
  readonly ink: string;
  readonly frame: Frame;
}
