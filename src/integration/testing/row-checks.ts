// Checks the findings of the Overview's rows, and the sentences of their figures, against the injected faults, the
// nodes' own records and raw events. The headlines that they share with the full views have their checks elsewhere.
import type { NodeId, RequestId } from '#base/ids.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import type { ReplicaDifferences } from '#simulator/trace/headlines/replica-differences.ts';
import type { VersionsNote } from '#simulator/trace/headlines/versions-note.ts';
import { areSame, type Checks, type KeyTruth, startOf, type Witness } from './headline-checks';

const recordsOn = ({ records }: KeyTruth, node: NodeId) => records.find((each) => each.node === node);

const hintedOn = (t: KeyTruth, node: NodeId): readonly string[] =>
  recordsOn(t, node)?.hints.flatMap(({ set }) => set.siblings.map(({ dot }) => versionId(dot))) ?? [];

const storedOn = (t: KeyTruth, node: NodeId): readonly string[] =>
  recordsOn(t, node)?.replica?.siblings.map(({ dot }) => versionId(dot)) ?? [];

const areSeparated = ({ side }: Witness, a: NodeId, b: NodeId): boolean => side.includes(a) !== side.includes(b);

/** What the row of the hash ring names. `request` is the one on display. */
export type Placement = { readonly replicas: readonly NodeId[] } & (
  | { readonly kind: 'replicas' }
  | { readonly kind: 'fallbacks'; readonly fallbacks: readonly NodeId[]; readonly request: RequestId | undefined }
);

export const PLACEMENT_CHECKS: Checks<Placement, KeyTruth> = {
  replicas: ({ replicas }, t) => ({
    areHome: `${replicas}` === `${t.home}`,
    noOtherNodeHasAHint: t.records.every(({ node, hints }) => hints.length === 0 || t.home.includes(node)),
  }),
  fallbacks: ({ replicas, fallbacks, request }, t) => {
    const ofRequest = (event: { readonly request?: RequestId | undefined }) => event.request === request;
    const hasResponded = (node: NodeId) =>
      t.events('ReplicaAnswered').some((event) => ofRequest(event) && event.replica === node);
    const canRespond = (node: NodeId) =>
      t.states.get(node) === 'running' &&
      t
        .events('MessageSent')
        .some((sent) => ofRequest(sent) && sent.to === node && !areSeparated(t, sent.node as NodeId, node));
    const coordinates = (node: NodeId) =>
      t.events('CoordinationStarted').some((event) => ofRequest(event) && event.node === node);

    return {
      areHome: `${replicas}` === `${t.home}`,
      standIn: fallbacks.every(
        (node) => hintedOn(t, node).length > 0 || hasResponded(node) || canRespond(node) || coordinates(node),
      ),
    };
  },
};

export interface ClusterTruth extends Witness {
  /** Every key that has been written. */
  readonly keys: readonly KeyTruth[];
  readonly replicaCount: number;
}

const contentOn = (t: KeyTruth, node: NodeId): string =>
  `${storedOn(t, node).toSorted()} ${recordsOn(t, node)?.replica?.clock.map(versionId)}`;

const differingKeys = ({ keys }: ClusterTruth): readonly KeyTruth[] =>
  keys.filter((t) => new Set(t.home.map((node) => contentOn(t, node))).size > 1);

/** A hint has a version that no home replica has seen. */
const isOnlyHinted = (t: KeyTruth): boolean =>
  t.records.some(({ hints }) =>
    hints.some(({ set }) =>
      set.siblings.some(({ dot }) => t.home.every((node) => !covers(recordsOn(t, node)?.replica?.clock ?? [], dot))),
    ),
  );

/** Whether the partition lies between two replicas that differ. */
const differsAcross = (t: KeyTruth): boolean =>
  t.home.some((a) => t.home.some((b) => areSeparated(t, a, b) && contentOn(t, a) !== contentOn(t, b)));

export const DIFFERENCE_CHECKS: Checks<ReplicaDifferences, ClusterTruth> = {
  empty: (_, { keys }) => ({ nothingIsStored: keys.every((t) => t.records.every(({ replica }) => !replica)) }),
  unreplicated: (_, { replicaCount }) => ({ hasOneReplica: replicaCount === 1 }),
  untraced: (_, t) => ({ hasUntracedKeys: t.events('DiskImported').length > 0 }),
  writing: (_, t) => ({ oneDiffers: differingKeys(t).length > 0 }),
  agree: ({ keys }, t) => ({
    keys: keys === t.keys.filter(({ records }) => records.some(({ replica }) => replica)).length,
    noneDiffers: differingKeys(t).length === 0,
    noWriteWaits: !t.keepsSiblings || !t.keys.some(isOnlyHinted),
  }),
  hinted: ({ keys }, t) => ({
    noneDiffers: differingKeys(t).length === 0,
    waitInHints: keys.every((key) => t.keys.some((each) => each.key === key && isOnlyHinted(each))),
  }),
  differ: ({ keys, obstacle }, t) => {
    const differing = differingKeys(t);
    const stopped = obstacle !== undefined && 'node' in obstacle ? obstacle : undefined;
    return {
      keys: areSame(
        keys,
        differing.map(({ key }) => key),
      ),
      waitsForTheHeal: obstacle?.kind !== 'cut' || differing.some(differsAcross),
      waitsForThatNode: stopped === undefined || t.states.get(stopped.node) === stopped.kind,
    };
  },
};

const mintedIn = (t: KeyTruth, id: string) =>
  t.events('VersionMinted').findLast(({ key, dot }) => key === t.key && versionId(dot) === id);

export const NOTE_CHECKS: Checks<VersionsNote, KeyTruth> = {
  concurrent: ({ versions, holders, outdated }, t) => {
    const hasAll = (node: NodeId) =>
      versions.every(({ id }) => storedOn(t, node).includes(id) || hintedOn(t, node).includes(id));
    return {
      noContextIncludesAnother: versions.every(({ id }) =>
        versions.every(({ dot }) => !covers(mintedIn(t, id)?.context ?? [], dot)),
      ),
      holders: areSame(holders, t.records.map(({ node }) => node).filter(hasAll)),
      isStillASibling:
        outdated?.nodes.every(
          (node) => storedOn(t, node).length > 1 && storedOn(t, node).includes(outdated.version.id),
        ) ?? true,
    };
  },
  replaces: ({ version, parents }, t) => {
    const { context = [], replaced = [] } = mintedIn(t, version.id) ?? {};
    return {
      isStored: t.records.some(({ node }) => [...storedOn(t, node), ...hintedOn(t, node)].includes(version.id)),
      replacesThem: parents.every(({ id, dot }) => covers(context, dot) || replaced.map(versionId).includes(id)),
    };
  },
};

/** A cell of the Gossip figure that is marked. */
export interface MarkedHeartbeat {
  readonly kind: 'risen' | 'restarted';
  readonly observer: NodeId;
  readonly subject: NodeId;
}

/** The last two heartbeats of `subject` in the observer's table. A node's own go on across its restarts. */
function lastHeard({ observer, subject }: MarkedHeartbeat, w: Witness): readonly (number | undefined)[] {
  const raised = w.events('HeartbeatRaised').flatMap(({ node, heartbeat }) => (node === subject ? heartbeat : []));
  const merged = w
    .events('MembershipMerged')
    .filter(({ node, at }) => node === observer && at >= startOf(w, observer))
    .flatMap(({ rose }) => rose.flatMap(([of, , heartbeat]) => (of === subject ? heartbeat : [])));

  const heard = observer === subject ? raised : merged;
  return [heard.at(-2), heard.at(-1)];
}

export const HEARTBEAT_CHECKS: Checks<MarkedHeartbeat, Witness> = {
  risen: (cell, w) => {
    const [before = 0, now = 0] = lastHeard(cell, w);
    return { isHigher: now > before };
  },
  restarted: ({ subject }, w) => ({
    hasRestarted: w.events('NodeStarted').filter((started) => started.subject === subject).length > 1,
  }),
};
