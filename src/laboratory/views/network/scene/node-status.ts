// A node's status, for its marks on the ring, its card and the lists: its actual state and what its peers believe.

import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { describePendingHints, hintsWaitingFor } from '#laboratory/selectors/held-hints.ts';
import {
  clockAndDiskLabels,
  diskFullText,
  isIsolated,
  isRemoved,
  keyCountText,
  type RingRole,
  rebuildingText,
  ringRole,
} from '#laboratory/selectors/node-conditions.ts';
import { isCut, isResponsive } from '#simulator/trace/facts/faults.ts';
import { MAX_OBSERVERS } from '#simulator/trace/projections/membership.ts';
import type { ClusterView, NodeView } from '#simulator/trace/views/views.ts';
import { describeCuts, namesOrCount } from '../../common/cut-text';
import { inDifferentGroups, type NodeGroup } from '../../picture/geometry/node-groups';
import { type LoadLevel, utilisationOf } from './utilisation';

export interface NodeStatus {
  readonly state: NodeView['state'];
  /** The most severe status that any live peer assigns to the node. */
  readonly suspicion: 'none' | 'suspected' | 'down';
  /** How many live peers have marked it down. */
  readonly markedDownBy: number;
  /** The confirmation count of the suspicion that has the most, out of `needed`. Both are 0 until one arrives. */
  readonly confirmed: number;
  readonly needed: number;
  readonly paused: boolean;
  readonly role: RingRole;
  /** The share of the last lab second that the node was busy; 0 without `serviceRate`. */
  readonly utilisation: number;
  readonly loadLevel: LoadLevel;
  /** The most important condition in a word or two. Undefined if the node runs normally. */
  readonly label: string | undefined;
  /** All conditions on one line, or else the key count. */
  readonly text: string;
  /** The same without the pending hints. */
  readonly conditionText: string;
  /** Such as "2 hints pending", if other nodes hold hints for this one while it is down. */
  readonly pendingHints: string | undefined;
  /** Who suspects the node or has marked it down, which the ring draws as lines and dots. */
  readonly beliefs: readonly string[];
  /** Full description, for the tooltip. */
  readonly description: string;
}

/** Which verdicts of failure detection count. `since-heal` leaves out those that a healed link has outdated. */
export type Beliefs = 'all' | 'since-heal' | 'none';

type Condition = readonly [label: string, text?: string, description?: string];

/**
 * If only nodes across a partition suspect the node or have marked it down, only the description says so, because the
 * ring already shows the partition.
 */
export function nodeStatus(
  node: NodeId,
  view: ClusterView,
  sides: readonly NodeGroup[] = [],
  beliefs: Beliefs = 'all',
): NodeStatus {
  const hidesBeliefs = beliefs === 'none';
  const shown = view.nodes.get(node);
  const lacksObservers = view.nodes.size > MAX_OBSERVERS; // counts from the membership view would be too low
  const peers = peerBeliefs(
    node,
    hidesBeliefs || lacksObservers ? { ...view, membership: new Map() } : view,
    sides,
    beliefs,
  );
  const role = ringRole(view, node);
  const isLive = shown?.state === 'live';
  const removal = isRemoved(view, node) ? 'removed' : view.ring.leaving.includes(node) ? 'leaving' : role;
  const membership = isLive ? role : removal;

  const conditions = [
    !isLive && stoppedCondition(view, node),
    isLive && shown.paused && (['paused', 'paused: unresponsive', 'paused: running but unresponsive'] as const),
    membership !== 'member' && ([membership] as const),
    isLive && !shown.paused && (!hidesBeliefs && isIsolated(view, node) ? ISOLATED : peers.condition),
    isLive && shown.full && (['disk full', 'disk full', `disk ${diskFullText(shown.full)}`] as const),
    isLive && shown.rebuilding && (['rebuilding', 'rebuilding', rebuildingText(shown.rebuilding)] as const),
  ].flatMap((condition): Condition[] => (condition ? [condition] : []));
  const settings = shown === undefined ? [] : clockAndDiskLabels(shown);
  const pending = isLive ? 0 : hintsWaitingFor(view.hints, node).reduce((sum, { count }) => sum + count, 0);
  const pendingHints = pending > 0 ? `${countOf(pending, 'hint')} pending` : undefined;
  const utilisation = utilisationOf(view, node);

  const texts = [
    ...conditions.map(([label, text = label]) => text),
    isLive && conditions.length === 0 && keyCountText(shown),
    ...(isLive ? settings : []),
  ];
  const descriptions = [
    isLive && `live, ${keyCountText(shown)}`,
    ...conditions.map(([label, text = label, description = text]) => description),
    ...settings,
    utilisation?.description,
    ...peers.descriptions,
    shown?.hintsHeld && `holds ${countOf(shown.hintsHeld, 'hint')}`,
    describePendingHints(view.hints, node),
  ];

  return {
    ...peers.marks,
    markedDownBy: peers.markedDownBy,
    state: shown?.state ?? 'dead',
    paused: shown?.paused === true,
    role,
    utilisation: utilisation?.share ?? 0,
    loadLevel: utilisation?.level ?? 'normal',
    label: conditions[0]?.[0],
    text: [...texts, pendingHints].filter(Boolean).join(' · '),
    conditionText: texts.filter(Boolean).join(' · '),
    pendingHints,
    beliefs: peers.descriptions.flatMap((text) => text || []),
    description: `${node}: ${descriptions.filter(Boolean).join('; ')}`,
  };
}

const ISOLATED: Condition = ['isolated', 'up, but isolated', 'receives no messages and considers itself isolated'];

function stoppedCondition({ nodes }: ClusterView, node: NodeId): Condition {
  const { state, reason = 'reason unknown' } = nodes.get(node) ?? {};
  return state === 'crashed' ? ['crashed', `crashed: ${reason}`] : [state === undefined ? 'starting' : 'down'];
}

function peerBeliefs(subject: NodeId, view: ClusterView, sides: readonly NodeGroup[], beliefs: Beliefs) {
  const { membership, nodes, links } = view;
  const healedAt = beliefs === 'since-heal' ? links.healedAt : undefined;
  const doubts = [...membership].flatMap(([observer, row]) => {
    const entry = row.get(subject);
    const counts = observer !== subject && nodes.get(observer)?.state === 'live';
    if (!counts || entry === undefined || entry.status === 'up') return [];

    const isOutdated =
      healedAt !== undefined &&
      entry.statusSince <= healedAt &&
      isResponsive(view, subject) &&
      !isCut(view, subject, observer);
    return isOutdated ? [] : { ...entry, observer };
  });
  const [suspecting = [], down = []] = ['suspected', 'down'].map((is) => doubts.filter(({ status }) => status === is));
  const { confirmers = [], needed = 0 } =
    suspecting.toSorted((a, b) => a.confirmers.length - b.confirmers.length).at(-1) ?? {};
  const isBetweenSides = doubts.every(({ observer }) => inDifferentGroups(sides, observer, subject));
  const isBetweenRegions = doubts.every(
    ({ observer }) => nodes.get(observer)?.dc !== nodes.get(subject)?.dc && isCut(view, subject, observer),
  );
  const isExplained = isBetweenSides || isBetweenRegions;
  const worst = down.length > 0 ? 'down' : 'suspected';
  const names = (all: typeof doubts) => all.map(({ observer }) => observer).join(', ');
  const condition = (): Condition => {
    const { incarnation = 0, startedAt = 0 } = nodes.get(subject) ?? {};
    const unreachable = [...nodes.keys()].filter((other) => isCut(view, subject, other));
    const cutOff = doubts.filter(({ observer }) => unreachable.includes(observer)).length;
    if (cutOff === doubts.length) return ['cut off', `up, cut off from ${countOf(unreachable.length, 'node')}`, ''];

    const predatesRestart =
      doubts.every((doubt) => doubt.incarnation < incarnation) &&
      doubts.some(({ statusSince }) => statusSince <= startedAt);
    if (startedAt > 0 && cutOff === 0 && predatesRestart)
      return ['restarted', `restarted, not yet seen by ${doubts.length}`];
    const label = worst === 'down' ? 'marked down' : worst;
    return [label, `up, but ${label} by ${down.length || doubts.length}`, ''];
  };
  return {
    marks: { suspicion: isExplained ? 'none' : worst, confirmed: confirmers.length, needed } as const,
    markedDownBy: down.length,
    condition: isExplained ? undefined : condition(),
    descriptions: [
      suspecting.length > 0 &&
        `suspected by ${names(suspecting)}${needed > 0 ? ` (${confirmers.length} of ${needed} confirmed)` : ''}`,
      down.length > 0 && `marked down by ${names(down)}`,
    ],
  };
}

/** The first thing that a screen reader says about the diagram: what it shows, and its faults. */
export function ringSummary(
  view: ClusterView,
  { nodes, sides }: { readonly nodes: readonly NodeId[]; readonly sides: readonly NodeGroup[] },
  hasBand: boolean,
  key: string | undefined,
): string {
  const members = nodes.filter((node) => view.nodes.has(node) || !isRemoved(view, node));
  const cluster = members.length === 1 ? 'One server' : `${hasBand ? 'Ring' : 'Cluster'} of ${members.length} nodes`;
  const down = nodes.filter((node) => (view.nodes.get(node)?.state ?? 'live') !== 'live');

  return [
    key === undefined ? `${cluster}.` : `${cluster}, showing the key “${key}”.`,
    ...(down.length === 0 ? [] : [`${namesOrCount(down)} ${down.length === 1 ? 'is' : 'are'} down.`]),
    ...describeCuts(
      view,
      sides.map((side) => side.nodes),
    ),
  ].join(' ');
}
