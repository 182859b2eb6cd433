// Where there are too many messages to tell one from another, the timeline shows how many each node has sent.
import type { NodeId } from '../../../base/ids';
import type { Arrow } from '../../../trace/timeline-tracks';
import type { TimeWindow } from './timeline-scale';

/** What one node has sent in one column's time. */
interface Column {
  readonly node: NodeId;
  readonly from: number;
  sent: number;
  lost: number;
}

/** A stretch of lab time, from the sending of its first message to that of its last. */
export interface Crowd {
  readonly from: number;
  readonly to: number;
  readonly sent: number;
  readonly lost: number;
  readonly columnUs: number;
  readonly columns: readonly Column[];
}

/** With no more in sight all are drawn singly. */
const MOST_SINGLE = 1000;
/** A request or two beside a crowd stay what they are. */
const SMALLEST_CROWD = 50;
/** So much room without a message ends a crowd. */
const GAP_PX = 12;
const NARROWEST_COLUMN_PX = 3;
const NEAR_US = 20_000;

/** Who zooms in so far wants each message and each request, however many there are. */
export const isNear = ({ from, to }: TimeWindow): boolean => to - from <= NEAR_US;

/** Each arrow is in one crowd, or single. REQUIRES: they are in the order of their sending. */
export function crowdsOf(
  arrows: readonly Arrow[],
  window: TimeWindow,
  usPerPx: number,
  knownUntil: number,
): { readonly crowds: readonly Crowd[]; readonly single: readonly Arrow[] } {
  if (arrows.length <= MOST_SINGLE || isNear(window)) return { crowds: [], single: arrows };
  // A power of two: columns keep their messages while the window slides and stretches.
  const columnUs = 2 ** Math.ceil(Math.log2(NARROWEST_COLUMN_PX * usPerPx));
  const runs = runsOf(arrows, GAP_PX * usPerPx);
  // Of what was all sent before the window no column would be in sight.
  const isCrowd = (run: readonly Arrow[]): boolean =>
    run.length >= SMALLEST_CROWD && (run.at(-1)?.sentAt ?? 0) >= window.from;
  return {
    crowds: runs.filter(isCrowd).map((run) => crowdOf(run, columnUs, knownUntil)),
    single: runs.filter((run) => !isCrowd(run)).flat(),
  };
}

function runsOf(arrows: readonly Arrow[], gapUs: number): (readonly Arrow[])[] {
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

function crowdOf(run: readonly Arrow[], columnUs: number, knownUntil: number): Crowd {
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

export const crowdText = ({ sent, lost }: Crowd): string =>
  `${sent.toLocaleString('en')} messages${lost === 0 ? '' : `, ${lost.toLocaleString('en')} lost`}`;
