// Projects the failure detector's suspicions, with their confirmations, denials and outcomes (rules 23, 24).
import type { LabTime, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent, NodeSettings } from '../events/event';
import { pushBounded } from '../views/bounded';
import type { RefutationView, SelfDoubtView, SuspicionView } from '../views/views';
import type { Projection } from './projection';
import { gossipMembersOf } from './ring';

/** Beyond this limit the oldest suspicions are evicted. */
export const MAX_SUSPICIONS = 400;
const MAX_REFUTATIONS = 100;

export interface SuspicionsState {
  readonly suspicions: SuspicionView[];
  readonly refutations: RefutationView[];
  readonly selfDoubts: SelfDoubtView[];
}

export const suspicionsProjection: Projection<SuspicionsState> = {
  initial: () => ({ suspicions: [], refutations: [], selfDoubts: [] }),
  copy: (state) => ({
    suspicions: [...state.suspicions],
    refutations: [...state.refutations],
    selfDoubts: [...state.selfDoubts],
  }),
  weight: (state) => state.suspicions.length + state.refutations.length + state.selfDoubts.length,
  apply(state: SuspicionsState, event: LabEvent, { cluster }): void {
    const { at } = event;
    if (event.kind === 'NodeKilled' || event.kind === 'NodeCrashed' || event.kind === 'NodeStarted')
      closeSuspicionsOf(state, event.subject, { at, incarnation: undefined });
    else if (event.kind === 'NodeLeft')
      closeSuspicionsOf(state, event.subject, { at, incarnation: undefined, gone: 'believer' });
    else if (event.kind === 'RingAdopted' && cluster.settings !== undefined)
      closeSuspicionsOfNonMembers(state, event, cluster.settings.nodes);
    else if (event.node !== 'lab') applyFailureDetectorEvent(state, event, event.node);
  },
};

function applyFailureDetectorEvent(state: SuspicionsState, event: LabEvent, believer: NodeId): void {
  const { at } = event;
  switch (event.kind) {
    case 'NodeSuspected': {
      const silence = { lastRoseAt: event.lastRoseAt as LabTime, suspectedAt: at };
      addSuspicion(state, { ...newSuspicion(believer, event.of, at), ...silence });
      return;
    }
    case 'SuspicionConfirmed': {
      const { by, needed } = event;
      updateSuspicion(state, believer, event.of, ({ confirmed }) => ({
        needed,
        confirmed: confirmed.some((one) => one.by === by) ? confirmed : [...confirmed, { by, at }],
      }));
      return;
    }
    case 'SuspicionDenied': {
      const { by } = event;
      updateSuspicion(state, believer, event.of, ({ denied }) => ({
        denied: [...denied.filter((one) => one.by !== by), { by, at }],
      }));
      return;
    }

    case 'NodeDeclaredDown': {
      const verdict = { at, incarnation: event.incarnation, from: undefined };
      updateSuspicion(state, believer, event.of, () => ({ verdict }));
      return;
    }
    case 'VerdictLearned': {
      const verdict = { at, incarnation: event.incarnation, from: event.from };
      if (updateSuspicion(state, believer, event.of, () => ({ verdict }))) return;
      addSuspicion(state, { ...newSuspicion(believer, event.of, at), verdict });
      return;
    }

    case 'NodeSeenUp':
      updateSuspicion(state, believer, event.of, () => ({ ended: { at, incarnation: event.incarnation } }));
      return;
    case 'SuspicionRefuted': {
      const { incarnation, heardFrom } = event;
      pushBounded(state.refutations, { node: believer, at, incarnation, heardFrom }, MAX_REFUTATIONS);
      return;
    }

    case 'SelfDoubted': {
      const lastHeardAt = event.lastHeardAt as LabTime;
      pushBounded(state.selfDoubts, { node: believer, at, lastHeardAt, ended: undefined }, MAX_REFUTATIONS);
      return;
    }
    case 'SelfDoubtEnded':
      endSuspectedIsolation(state, believer, { at, heardFrom: event.heardFrom });
      return;
    default:
  }
}

const newSuspicion = (believer: NodeId, subject: NodeId, at: LabTime): SuspicionView => ({
  believer,
  subject,
  since: at,
  lastRoseAt: undefined,
  suspectedAt: undefined,
  confirmed: [],
  denied: [],
  needed: 0,
  verdict: undefined,
  ended: undefined,
});

/**
 * For each full state, the subjects of the latest believer's suspicions, including any evicted since. After a large
 * partition one message brings a node hundreds of changes, and searching the whole list for each is slow.
 */
const latestBelievers = new WeakMap<SuspicionsState, { readonly believer: NodeId; readonly subjects: Set<NodeId> }>();

function addSuspicion(state: SuspicionsState, suspicion: SuspicionView): void {
  pushBounded(state.suspicions, suspicion, MAX_SUSPICIONS);
  const latest = latestBelievers.get(state);
  if (latest?.believer === suspicion.believer) latest.subjects.add(suspicion.subject);
}

function mayHaveSuspicion(state: SuspicionsState, believer: NodeId, subject: NodeId): boolean {
  if (state.suspicions.length < MAX_SUSPICIONS) return true;

  let latest = latestBelievers.get(state);
  if (latest?.believer !== believer) {
    const own = state.suspicions.filter((suspicion) => suspicion.believer === believer);
    latest = { believer, subjects: new Set(own.map((suspicion) => suspicion.subject)) };
    latestBelievers.set(state, latest);
  }
  return latest.subjects.has(subject);
}

/** Updates `believer`'s open suspicion of `subject`. Returns false if there is none. */
function updateSuspicion(
  state: SuspicionsState,
  believer: NodeId,
  subject: NodeId,
  change: (suspicion: SuspicionView) => Partial<SuspicionView>,
): boolean {
  if (!mayHaveSuspicion(state, believer, subject)) return false;

  const index = state.suspicions.findLastIndex(
    (suspicion) => suspicion.believer === believer && suspicion.subject === subject && suspicion.ended === undefined,
  );
  const suspicion = state.suspicions[index];
  if (suspicion === undefined) return false;
  state.suspicions[index] = { ...suspicion, ...change(suspicion) };
  return true;
}

function closeSuspicionsOfNonMembers(
  state: SuspicionsState,
  ring: EventOf<'RingAdopted'>,
  first: readonly NodeSettings[],
): void {
  const open = state.suspicions.filter(({ believer, ended }) => believer === ring.node && ended === undefined);
  if (open.length === 0) return;
  const members = gossipMembersOf(first, ring);
  const ended = { at: ring.at, incarnation: undefined, gone: 'subject' } as const;
  for (const { believer, subject } of open)
    if (!members.has(subject)) updateSuspicion(state, believer, subject, () => ({ ended }));
}

function endSuspectedIsolation(state: SuspicionsState, node: NodeId, ended: NonNullable<SelfDoubtView['ended']>): void {
  const index = state.selfDoubts.findLastIndex((doubt) => doubt.node === node && doubt.ended === undefined);
  const doubt = state.selfDoubts[index];
  if (doubt !== undefined) state.selfDoubts[index] = { ...doubt, ended };
}

/** Ends the suspicions that a node held before it stopped or restarted. The node emits no end events for them. */
function closeSuspicionsOf(state: SuspicionsState, believer: NodeId, ended: NonNullable<SuspicionView['ended']>): void {
  for (const [index, suspicion] of state.suspicions.entries()) {
    if (suspicion.believer === believer && suspicion.ended === undefined)
      state.suspicions[index] = { ...suspicion, ended };
  }
  endSuspectedIsolation(state, believer, { at: ended.at, heardFrom: undefined });
}
