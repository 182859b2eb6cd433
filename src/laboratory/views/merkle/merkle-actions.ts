// What the Merkle view's buttons do: add keys, choose a replica to cut off, repair two replicas, and replay a round.

import type { NodeId } from '#base/ids.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import { isCutEitherWay, isResponsive } from '#simulator/trace/facts/faults.ts';
import { sampleDescription } from '#simulator/trace/facts/sample-writes.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { actInTurn } from '../../actions/action-runner';
import type { Actions } from '../../actions/actions';
import { withoutPlayback } from '../../actions/sample-data';
import { showError } from '../../browser/toast';
import { playbackOf } from '../../playback/store';
import { replicasOfRange } from './merkle-text';

type Pair = readonly [NodeId, NodeId];

export const ADDED_KEYS = 1000;
const MAX_SEARCHED_KEYS = 60_000;

/** Writes new keys into a range. If the range is too narrow to find that many, the rest go elsewhere. */
export async function addKeys(lab: ObservableLab, range: string): Promise<void> {
  const { changes } = lab.view('ring');
  const written = lab.view('versions');
  const replicas = replicasOfRange(range);

  const inside: string[] = [];
  const outside: string[] = [];
  for (let i = 1; i <= MAX_SEARCHED_KEYS && inside.length < ADDED_KEYS; i++) {
    const key = `product:${i}`;
    const isInside = preferenceListOf(lab.config, key, changes).every((node) => replicas.includes(node));
    if (!written.has(key)) (isInside ? inside : outside).push(key);
  }

  const keys = [...inside, ...outside].slice(0, ADDED_KEYS);
  const write = () => withoutPlayback(lab, Promise.all(keys.map((key) => lab.put(key, sampleDescription(key)))));
  await actInTurn(lab, { kind: 'batch', name: 'add keys' }, write);
}

export interface Target {
  readonly node: NodeId;
  /** Whether it would already miss a write. */
  readonly isCutOff: boolean;
}

/**
 * Returns the replica that is to miss the next write through `entry`: one that the write cannot reach, or else one to
 * cut off. That is never the write's coordinator, which is the entry node or the first of the preference list.
 */
export function replicaToMiss(view: ClusterView, replicas: readonly NodeId[], entry: NodeId | undefined) {
  const coordinator = replicas.find((node) => node === entry) ?? replicas[0];
  const others = replicas
    .filter((node) => node !== coordinator)
    .sort((a, b) => a.localeCompare(b, 'en', { numeric: true }));
  const unreachable = others.findLast(
    (node) => !isResponsive(view, node) || (coordinator !== undefined && isCutEitherWay(view, coordinator, node)),
  );

  const node = unreachable ?? others.at(-1);
  return node && ({ node, isCutOff: unreachable !== undefined } satisfies Target);
}

/**
 * Heals the link between two replicas and starts their repair at the same lab time, as one action. Their other links
 * stay cut, so that no hint or third replica comes first. Resolves once the repair has been requested.
 */
export async function repairNow(lab: ObservableLab, [a, b]: Pair, onStart?: () => void): Promise<void> {
  const name = `repair ${a} and ${b}`;
  const { ended } = await actInTurn(lab, { kind: 'change', name, skipsRepair: true }, async () => {
    onStart?.();
    const healed = isCutEitherWay(lab.trace.latest(), a, b) ? lab.heal(a, b) : undefined;
    const repaired = lab.repair(a, b).catch((thrown: unknown) => lab.status().phase !== 'closed' && showError(thrown));
    await healed;
    return { ended: repaired };
  });

  // Nothing waits for this action. Without it, Wait between actions would stop the clock in the middle of the round.
  playbackOf(lab)
    .act({ kind: 'immediate', name }, () => ended)
    .catch((thrown: unknown) => lab.status().phase !== 'closed' && showError(thrown));
}

/** Before a repair's first caption come those of the heal, and of whatever else was under way. */
const MAX_EARLIER_CAPTIONS = 6;

/** Steps a paused lab to the first caption of a repair that was requested at the trace index `from`. */
export async function stepToRepair(lab: ObservableLab, actions: Actions, from: number): Promise<void> {
  const hasEnded = () =>
    lab.events({ kind: 'OperationEnded', from: lab.trace.eventAt(from)?.at ?? lab.now() }).length > 0;
  for (let i = 0; i < MAX_EARLIER_CAPTIONS; i++) {
    await actions.nextBeat();
    const { current } = playbackOf(lab).state.caption;
    if ((current?.topic === 'anti-entropy' && current.index > from) || hasEnded()) return;
  }
}
