// Lays out the replica lanes. Columns are sized by their labels, not by duration, because a write takes milliseconds
// and a partition lasts seconds. Lengths are in px at the default text size.

import type { LabTime, NodeId } from '../../../base/ids';
import { type Arrival, type Holding, laneId } from '../../../trace/log/key-trace';
import { MAX_LISTED_LINKS } from '../../../trace/views/cut-matrix';
import { clockText, countText } from '../../format/numbers';
import { type ReplicaStatus, replicaStatus } from '../../selectors/key-summary';
import type { KeyModel, Read, Step } from './key-model';
import { areCounted, labelsWithValue } from './version-text';

/** A range of columns, from `from` up to but excluding `to`. */
export interface Span {
  readonly from: number;
  readonly to: number;
}

export interface Segment extends Span {
  readonly holds: readonly string[];
  readonly label: string;
  /** Whether the label counts the versions instead of naming them. */
  readonly isCount: boolean;
  /** Whether the retained trace does not show what the node held. */
  readonly isUnknown: boolean;
  /** How the versions arrived, or why the node has none. */
  readonly note: string;
  readonly since: LabTime | undefined;
  readonly isStopped: boolean;
}

export interface Lane {
  readonly id: string;
  readonly node: NodeId;
  readonly role: 'home' | 'fallback' | 'former';
  readonly segments: readonly Segment[];
  /** Whether a home replica is up to date with the key's current versions. Undefined for other lanes. */
  readonly status: ReplicaStatus | undefined;
}

export type LaneLayout = Readonly<ReturnType<typeof layoutLanes>>;

const ARRIVALS: Readonly<Record<Arrival, string>> = {
  coordinated: 'write',
  replicated: 'write',
  'read-repair': 'read repair',
  'hint-delivery': 'hinted handoff',
  'anti-entropy': 'anti-entropy',
  reaping: 'purge check',
  recovered: 'from disk',
  streamed: 'streamed',
  rebuilt: 'rebuilt',
  'handed-off': 'handed off',
  hint: 'hint',
  purged: 'tombstone purged',
  moved: 'handed off',
  lost: 'lost on disk',
  wiped: 'disk wiped',
  untraced: 'not traced',
};

const widthOf = (text: string): number => text.length * 6.6 + 16;
const READ_MARK = 14;

export const readMarkerText = ({ key }: KeyModel, { returned, missed }: Read): string =>
  `${missed === undefined || missed.lost !== undefined ? 'get' : 'stale get'}: ${labelsWithValue(key, returned)}`;

/** Shows as many of the latest steps as fit in `width`, and at least one. */
export function layoutLanes(model: KeyModel, width: number) {
  const all = lanesOf(model);
  let shown = measureLanesFrom(model, all, Math.max(0, model.steps.length - 1));
  for (let first = model.steps.length - 2; first >= 0; first--) {
    const wider = measureLanesFrom(model, all, first);
    if (wider.total > width) break;
    shown = wider;
  }
  const { steps, lanes, widths, total } = shown;
  // Spare width is shared equally, so that columns look alike when there is room.
  const spare = Math.max(0, width - total) / widths.length;
  // The left edge of each column and the right edge of the last, from 0 to 1.
  const edges = [0];
  for (const each of widths) edges.push((edges.at(-1) ?? 0) + (each + spare) / Math.max(width, total));
  const nodes = [...new Set(lanes.map(({ node }) => node))];
  const cuts = groupConsecutive(steps, (a, b) => a.cut === b.cut).flatMap(({ from, to, first }) =>
    first.cut.size === 0
      ? []
      : { from, to, label: cutText(first.cut, nodes, ((edges[to] ?? 1) - (edges[from] ?? 0)) * width) },
  );
  return { steps, edges, lanes, cuts, hasEarlier: steps.length < model.steps.length };
}

/** Drops the columns before index `first` from every lane, and computes the widths of the remaining columns. */
function measureLanesFrom(model: KeyModel, all: readonly Lane[], first: number) {
  const steps = model.steps.slice(first);
  const clipSegment = (segment: Segment) =>
    segment.to <= first ? [] : { ...segment, from: Math.max(0, segment.from - first), to: segment.to - first };
  const lanes = all
    .map((lane) => ({ ...lane, segments: lane.segments.flatMap(clipSegment) }))
    .filter(({ role, segments }) => role === 'home' || segments.some(({ holds }) => holds.length > 0));
  const widths = steps.map(({ at, read }) =>
    Math.max(widthOf(clockText(at)) - 6, read === undefined ? 0 : widthOf(readMarkerText(model, read))),
  );
  for (const { from, to, label, note } of lanes.flatMap(({ segments }) => segments).sort((a, b) => b.from - a.from)) {
    // A label may extend into later columns of its segment, but must end before the first read marker.
    const mark = steps.findIndex(({ read }, i) => i >= from && i < to && read !== undefined);
    const room = widths
      .slice(from, mark < 0 ? to : mark + 1)
      .reduce((sum, each) => sum + each, mark < 0 ? 0 : -READ_MARK);
    widths[from] = (widths[from] ?? 0) + Math.max(0, widthOf(`${label} ${note}`) - room);
  }
  return { steps, lanes, widths, total: widths.reduce((sum, each) => sum + each, 0) };
}

function lanesOf(model: KeyModel): readonly Lane[] {
  const { home, steps, summary } = model;
  const others = [...(steps.at(-1)?.lanes.values() ?? [])].filter(
    ({ node, owner }) => owner !== undefined || !home.includes(node),
  );
  return [
    ...home.map((node): Lane => {
      const status = replicaStatus(summary, node);
      return { id: laneId(node), node, role: 'home', segments: segmentsOf(model, node, undefined), status };
    }),
    ...others.map(({ node, owner }): Lane => {
      const role = owner === undefined && model.ringChanges.length > 0 ? 'former' : 'fallback';
      return { id: laneId(node, owner), node, role, segments: segmentsOf(model, node, owner), status: undefined };
    }),
  ];
}

function segmentsOf({ steps, key, past, home }: KeyModel, node: NodeId, owner: NodeId | undefined): readonly Segment[] {
  const id = laneId(node, owner);
  const isLaneUnchanged = (a: Step, b: Step) =>
    a.lanes.get(id) === b.lanes.get(id) && a.stopped.get(node) === b.stopped.get(node);
  return groupConsecutive(steps, isLaneUnchanged).flatMap(({ from, to, first }) => {
    const holding = first.lanes.get(id);
    const holds = holding?.holds ?? [];
    if (holds.length === 0 && (owner !== undefined || !home.includes(node))) return [];
    const stopped = first.stopped.get(node);
    const isUnknown = holding === undefined && !past.isComplete;
    const isCount = !isUnknown && areCounted(holds);
    const label = isUnknown ? 'unknown' : labelsWithValue(key, holds);
    const isUnchanged = from > 0 && steps[from - 1]?.lanes.get(id) === holding;
    const arrival = isUnchanged && owner === undefined && holding?.how !== 'wiped' ? 'up again' : arrivalText(holding);
    const how = stopped?.why === 'paused' ? 'paused' : 'down';
    const note = stopped === undefined ? arrival : owner === undefined ? how : `${arrival}, ${how}`;
    return { from, to, holds, label, isCount, isUnknown, note, since: holding?.at, isStopped: stopped !== undefined };
  });
}

const arrivalText = (holding: Holding | undefined): string =>
  holding === undefined ? '' : holding.owner === undefined ? ARRIVALS[holding.how] : `hint for ${holding.owner}`;

/** Groups consecutive steps for which `isSame` holds. */
function groupConsecutive(steps: readonly Step[], isSame: (a: Step, b: Step) => boolean) {
  const found: { from: number; to: number; first: Step }[] = [];
  for (const [i, step] of steps.entries()) {
    const last = found.at(-1);
    if (last !== undefined && isSame(last.first, step)) last.to = i + 1;
    else found.push({ from: i, to: i + 1, first: step });
  }
  return found;
}

/** Returns the names of the nodes on each side, or nothing if the cuts do not divide these nodes into sides. */
function sideTexts(cut: Step['cut'], nodes: readonly string[]): readonly string[] {
  const reachableNodes = (node: string) =>
    nodes.filter((other) => !cut.has(`${node}>${other}`) || !cut.has(`${other}>${node}`));
  const sides = [...new Set(nodes.map((node) => reachableNodes(node).join(' ')))];
  return sides.length > 1 && sides.join(' ').split(' ').length === nodes.length ? sides : [];
}

/** A partition with more cut links has too many nodes to list. */
const MAX_LISTED_CUTS = 200;

/** Describes the cuts, as `partition: n1 n2 | n3 n4 n5` if they divide the nodes with `lanes`, or as `2 links cut`. */
function cutText(cut: Step['cut'], lanes: readonly NodeId[], width: number): string {
  const firstFittingText = (...texts: string[]) => texts.find((text) => widthOf(text) - 12 <= width) ?? 'cut';

  const separated = sideTexts(cut, lanes);
  if (separated.length > 0) {
    const ends = cut.size > MAX_LISTED_CUTS ? [] : [...cut.keys()].flatMap((link) => link.split('>'));
    const nodes = [...new Set(ends)].sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
    const sides = sideTexts(cut, nodes).join(' | ');
    const complete = sides === '' ? [] : [`partition: ${sides}`, sides];
    return firstFittingText(...complete, `partition between ${separated.join(' and ')}`, 'partition');
  }

  if (cut.size > MAX_LISTED_LINKS) return firstFittingText('many links cut');
  const links = [...new Set([...cut.keys()].map((link) => link.split('>').sort().join('–')))];
  return firstFittingText(`${links.slice(0, 20).join(', ')} cut`, `${countText(links.length, 'link')} cut`);
}
