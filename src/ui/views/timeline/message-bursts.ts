// Aggregates dense bursts of messages into per-node histograms for the timeline.
import type { NodeId } from '../../../base/ids';
import type { Arrow } from '../../../trace/log/timeline-tracks';
import type { TimeWindow } from './timeline-scale';

/** The messages that one node sent in one time bucket. */
interface Column {
  readonly node: NodeId;
  readonly from: number;
  sent: number;
  lost: number;
}

/** A dense group of messages. `from` and `to` are the first and last send times. */
export interface Burst {
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  readonly lost: number;
  readonly columnUs: number;
  readonly columns: readonly Column[];
}

/** Bursts are aggregated only if more than this many messages are visible. */
const AGGREGATION_THRESHOLD = 1000;
/** A group with fewer messages, such as those of one or two requests, is drawn as individual arrows. */
const MIN_BURST_SIZE = 50;
/** A gap this wide ends a burst. */
const GAP_PX = 12;
const MIN_COLUMN_PX = 3;
const DETAIL_WINDOW_US = 20_000;

/** Whether the window is so short that every message is drawn individually, however many there are. */
export const showsEveryMessage = ({ from, to }: TimeWindow): boolean => to - from <= DETAIL_WINDOW_US;

/** Separates dense bursts from the arrows to draw individually. REQUIRES: `arrows` is sorted by send time. */
export function findBursts(
  arrows: readonly Arrow[],
  window: TimeWindow,
  usPerPx: number,
  knownUntil: number,
): { readonly bursts: readonly Burst[]; readonly single: readonly Arrow[] } {
  if (arrows.length <= AGGREGATION_THRESHOLD || showsEveryMessage(window)) return { bursts: [], single: arrows };
  // A power-of-two bucket width keeps the buckets stable while panning and zooming.
  const columnUs = 2 ** Math.ceil(Math.log2(MIN_COLUMN_PX * usPerPx));
  const runs = splitAtGaps(arrows, GAP_PX * usPerPx);
  // If a group was sent entirely before the window, its histogram would be off screen, so draw its arrows instead.
  const isBurst = (run: readonly Arrow[]): boolean =>
    run.length >= MIN_BURST_SIZE && (run.at(-1)?.sentAt ?? 0) >= window.from;
  return {
    bursts: runs.filter(isBurst).map((run) => aggregateBurst(run, columnUs, knownUntil)),
    single: runs.filter((run) => !isBurst(run)).flat(),
  };
}

function splitAtGaps(arrows: readonly Arrow[], gapUs: number): (readonly Arrow[])[] {
  const runs: (readonly Arrow[])[] = [];
  let start = 0;
  arrows.forEach(({ sentAt }, i) => {
    const next = arrows[i + 1];
    if (next !== undefined && next.sentAt - sentAt <= gapUs) return;
    runs.push(arrows.slice(start, i + 1));
    start = i + 1;
  });
  return runs;
}

function aggregateBurst(run: readonly Arrow[], columnUs: number, knownUntil: number): Burst {
  const columns: Column[] = [];
  const latest = new Map<NodeId, Column>();
  for (const { from: node, sentAt, lost, endedAt = 0 } of run) {
    let column = latest.get(node);
    if (column === undefined || sentAt >= column.from + columnUs) {
      column = { node, from: sentAt - (sentAt % columnUs), sent: 0, lost: 0 };
      latest.set(node, column);
      columns.push(column);
    }
    column.sent++;
    if (lost !== undefined && endedAt <= knownUntil) column.lost++;
  }
  const lost = columns.reduce((sum, column) => sum + column.lost, 0);
  return { from: run[0]?.sentAt ?? 0, to: run.at(-1)?.sentAt ?? 0, sent: run.length, lost, columnUs, columns };
}

export const burstText = ({ sent, lost }: Burst): string =>
  `${sent.toLocaleString('en')} messages${lost === 0 ? '' : `, ${lost.toLocaleString('en')} lost`}`;
