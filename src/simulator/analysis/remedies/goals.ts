// What the replay of an action must achieve, before it can show whether that action helps.
import type { NodeId, RequestId } from '#base/ids.ts';
import { covers } from '../../trace/events/causality';
import { isResponsive } from '../../trace/facts/faults';
import { homeReplicasOf } from '../../trace/facts/home-replicas';
import { keyStateOf, replicaStatus } from '../../trace/facts/replicas';
import type { FactView } from '../../trace/views/views';
import type { Answer } from '../../trace/why/answer';
import { harmsOf, type ResultPair } from '../../trace/why/result-comparison';

/** The state of a replay's cluster when the question's request is sent. */
export interface Situation {
  readonly running: readonly NodeId[];
  readonly hasCuts: boolean;
  readonly removed: readonly NodeId[];
  /** The home replicas that have the write that the original read missed, or are up to date. */
  readonly repaired: readonly NodeId[];
}

export type Goal = (situation: Situation, pair: ResultPair) => boolean;

export function situationOf(view: FactView, { key, request, writes }: Answer): Situation {
  const state = keyStateOf(view, key);
  const missed = writes.find(({ version }) => version.id === request?.missed?.version.id);
  const written = [...(state.key?.versions.values() ?? [])].filter((each) => missed && each.request === missed.request);

  const isRepaired = (node: NodeId) =>
    written.some(({ dot }) => covers(state.key?.holders.get(node)?.clock ?? [], dot)) ||
    replicaStatus(state, node).lacks.length === 0;
  return {
    running: [...view.nodes.keys()].filter((node) => isResponsive(view, node)),
    hasCuts: view.links.cut.size > 0,
    removed: [...view.ring.removed.keys()],
    repaired: homeReplicasOf(view, key).filter(isRepaired),
  };
}

export const allOf =
  (...goals: readonly Goal[]): Goal =>
  (...replayed) =>
    goals.every((goal) => goal(...replayed));

export const areRunning =
  (nodes: readonly NodeId[]): Goal =>
  ({ running }) =>
    nodes.every((node) => running.includes(node));

export const areRepaired =
  (nodes: readonly NodeId[]): Goal =>
  ({ repaired }) =>
    nodes.every((node) => repaired.includes(node));

export const areRemoved =
  (nodes: readonly NodeId[]): Goal =>
  ({ removed }) =>
    nodes.every((node) => removed.includes(node));

export const isAnyRepaired: Goal = ({ repaired }) => repaired.length > 0;

export const dropsNothing: Goal = (_, pair) => harmsOf(pair).every(({ kind }) => kind !== 'dropped');

export const isHealed: Goal = ({ hasCuts }) => !hasCuts;

export const isRingSettled: Goal = (_, { result }) => result.isRingSettled;

/** For a retry of the question's own request. */
export const hasSucceeded: Goal = (_, { result }) => result.outcome === 'ok';

/** The action has added gets, or writes, and all of those have succeeded. */
export const addedSucceed =
  (kind: 'reads' | 'writes'): Goal =>
  (_, { original, changed }) => {
    const isAdded = (request: RequestId) => !original.results.has(request);
    const added = [...changed.results.values()].filter(
      ({ request, op }) => isAdded(request) && (op === 'get') === (kind === 'reads'),
    );
    return added.length > 0 && added.every(({ outcome }) => outcome === 'ok');
  };

export const hasUsualLinks: Goal = (_, { changed }) => changed.view.links.changed.size === 0;

export const hasUsualDisks =
  (nodes: readonly NodeId[]): Goal =>
  (_, { changed }) =>
    nodes.every((node) => changed.view.nodes.get(node)?.disk === undefined);

export const hasCorrectClocks: Goal = (_, { changed }) =>
  [...changed.view.nodes.values()].every(({ clock }) => clock === undefined);
