// Checks each kind of headline against the faults that a test injected, its clients' results, the nodes' own records
// and raw events. No check reads a projection.
import type { NodeId } from '#base/ids.ts';
import type { MerkleComparison, NodeRecords, StorageContents } from '#simulator/cluster/wire/inspection.ts';
import type { OperationResult } from '#simulator/lab/api/lab-api.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import type { Dot, EventOf, LabEvent } from '#simulator/trace/events/event.ts';
import type { MerkleHeadline } from '#simulator/trace/headlines/merkle-headline.ts';
import type { RequestHeadline } from '#simulator/trace/headlines/request-headline.ts';
import type { StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import type { VersionsHeadline } from '#simulator/trace/headlines/versions-headline.ts';

/** Each claim that a headline makes, by name, and whether it is true. */
export type Claims = Readonly<Record<string, boolean | undefined>>;

/** The compiler rejects a kind that has no check. */
export type Checks<Headline extends { kind: string }, Truth> = {
  readonly [Kind in Headline['kind']]: (headline: Headline & { kind: Kind }, truth: Truth) => Claims;
};

export interface SentRequest {
  readonly op: 'get' | 'put' | 'delete';
  readonly key: string;
  /** A put's value, which no other put has. */
  readonly value: string | undefined;
  readonly sentAt: number;
  readonly result: OperationResult;
}

export interface Witness {
  readonly now: number;
  readonly states: ReadonlyMap<NodeId, 'running' | 'paused' | 'down'>;
  /** The side of the partition, or an empty list. */
  readonly side: readonly NodeId[];
  /** Oldest first. */
  readonly requests: readonly SentRequest[];
  readonly keepsSiblings: boolean;
  readonly events: <Kind extends LabEvent['kind']>(...kinds: readonly Kind[]) => readonly EventOf<Kind>[];
}

export const areSame = (a: readonly string[], b: readonly string[]): boolean => `${a.toSorted()}` === `${b.toSorted()}`;

export const startOf = (w: Witness, node: NodeId): number =>
  w.events('NodeStarted').findLast(({ subject }) => subject === node)?.at ?? 0;

type RequestTruth = Witness & SentRequest;

const ending = ({ tookUs }: { tookUs: number }, { result, sentAt }: RequestTruth, outcome: string): Claims => ({
  outcome: result.outcome === outcome,
  duration: tookUs === result.at - sentAt,
});

export const REQUEST_CHECKS: Checks<RequestHeadline, RequestTruth> = {
  running: (_, { now, result }) => ({ hasNoResponse: now <= result.at }),
  failed: (headline, t) => ending(headline, t, 'failed'),
  unknown: (headline, t) => ending(headline, t, 'unknown'),
  written: (headline, t) => {
    // The result also lists acknowledgements that arrived after the quorum was complete.
    const inQuorum = t
      .events('ReplicaAnswered')
      .flatMap(({ request, replica, answered, needed }) =>
        request === t.result.request && answered <= needed ? replica : [],
      );
    const helpers = t.result.replicas.filter(
      ({ node, role, state }) => role === 'fallback' && state === 'acknowledged' && inQuorum.includes(node),
    );
    return { ...ending(headline, t, 'ok'), fallbacks: headline.fallbacks === helpers.length };
  },
  read: (headline, t) => {
    const returned = t.result.siblings ?? [];
    const writes = t.requests.filter(({ op, key }) => op !== 'get' && key === t.key);
    const isMissed = (write: SentRequest | undefined) =>
      write?.result.outcome === 'ok' && !returned.includes(write.value ?? '');
    const last = writes.at(-1);

    return {
      ...ending(headline, t, 'ok'),
      values: headline.values === returned.length,
      missedAWrite: !headline.isStale || writes.some(isMissed),
      namesAMissedWrite: headline.isStale || !t.keepsSiblings || last?.op !== 'put' || !isMissed(last),
    };
  },
};

export interface KeyTruth extends Witness {
  readonly key: string;
  readonly home: readonly NodeId[];
  readonly records: readonly NodeRecords[];
  /** Turns a label, such as `D3`, into its dot. */
  readonly dotOf: (label: string) => Dot | undefined;
}

const replicaOn = (records: readonly NodeRecords[], node: NodeId) =>
  records.find((each) => each.node === node)?.replica;

const dotsOn = (records: readonly NodeRecords[], node: NodeId): string[] =>
  replicaOn(records, node)?.siblings.map(({ dot }) => versionId(dot)) ?? [];

const setsOf = ({ records }: KeyTruth) =>
  records.flatMap(({ replica, hints }) => [...(replica ? [replica] : []), ...hints.map(({ set }) => set)]);

const isStored = (t: KeyTruth, id: string): boolean =>
  setsOf(t).some(({ siblings }) => siblings.some(({ dot }) => versionId(dot) === id));

/** Stored somewhere, and replaced nowhere. */
const isCurrent = (t: KeyTruth, dot: Dot | undefined): boolean =>
  dot !== undefined &&
  isStored(t, versionId(dot)) &&
  setsOf(t).every(
    ({ clock, siblings }) => !covers(clock, dot) || siblings.some((each) => versionId(each.dot) === versionId(dot)),
  );

const writeOf = (t: KeyTruth, id: string): SentRequest | undefined => {
  const minted = t.events('VersionMinted').find(({ key, dot }) => key === t.key && versionId(dot) === id);
  return t.requests.find(({ result }) => result.request === minted?.request);
};

export const VERSIONS_CHECKS: Checks<VersionsHeadline, KeyTruth> = {
  agree: ({ version, replicas }, { home, records }) => ({
    replicas: replicas === home.length,
    allHoldIt: home.every((node) => areSame(dotsOn(records, node), [version.id])),
  }),
  purging: ({ version }, t) => ({
    isStillStored: isStored(t, version.id),
    isGoneFromAReplica: t.home.some((node) => replicaOn(t.records, node) === undefined),
    wasPurged: t
      .events('TombstoneReaped')
      .some(({ key, dots }) => key === t.key && dots.map(versionId).includes(version.id)),
  }),
  'stale-replicas': ({ nodes }, t) => {
    const stored = setsOf(t).flatMap(({ siblings }) => siblings.map(({ dot }) => versionId(dot)));
    const [fresh] = t.home.filter((node) => !nodes.includes(node));
    const newest = fresh === undefined ? stored : dotsOn(t.records, fresh);
    return { lackAVersion: nodes.every((node) => newest.some((id) => !dotsOn(t.records, node).includes(id))) };
  },
  siblings: ({ labels }, t) => {
    const current = setsOf(t).flatMap(({ siblings }) => siblings.filter(({ dot }) => isCurrent(t, dot)));
    return {
      areCurrent: labels.every((label) => isCurrent(t, t.dotOf(label))),
      count: labels.length === new Set(current.map(({ dot }) => versionId(dot))).size,
    };
  },
  'false-siblings': ({ labels }, t) => {
    const stored = t.events('VersionMinted').filter(({ key, dot }) => key === t.key && isStored(t, versionId(dot)));
    const dots = labels.map(t.dotOf);
    return {
      areStored: dots.every((dot) => dot !== undefined && isStored(t, versionId(dot))),
      wereReplaced: dots.every((dot) => dot !== undefined && stored.some(({ context }) => covers(context, dot))),
    };
  },
  discarded: ({ version, isPending }, t) => ({
    keepsNoSiblings: !t.keepsSiblings,
    isStillStored: !isPending || isStored(t, version.id),
    isGone: isPending || t.home.every((node) => !dotsOn(t.records, node).includes(version.id)),
  }),
  lost: ({ version }, t) => ({
    wasAcknowledged: writeOf(t, version.id)?.result.outcome === 'ok',
    isNowhere: !isStored(t, version.id),
  }),
  gone: (_, t) => ({ isNowhere: setsOf(t).every(({ siblings }) => siblings.length === 0) }),
  resurrected: ({ version }, t) => ({
    isStored: isStored(t, version.id),
    wasDeleted: t.requests.some(({ op, key, sentAt }) => op === 'delete' && key === t.key && sentAt > version.mintedAt),
  }),
  // The test gives `missed` as a version's id, and `returned` as the read's.
  'stale-read': ({ returned, missed, wentBack }, t) => {
    const write = writeOf(t, missed);
    const read = t.requests.find(({ result }) => result.request === returned);
    return {
      missesIt: read?.result.siblings?.includes(write?.value ?? '') === false,
      wasAcknowledged: wentBack || (write?.result.outcome === 'ok' && write.result.at <= (read?.sentAt ?? 0)),
    };
  },
};

export interface RangeTruth {
  /** The records of each key in the compared range. */
  readonly range: readonly (readonly NodeRecords[])[];
  /** The differing keys of each bucket, counted from the keys and not from the trees. */
  readonly counts: MerkleComparison['counts'];
}

function countKeys({ pair: [a, b] }: MerkleHeadline, { range }: RangeTruth) {
  const held = range.filter((records) => replicaOn(records, a) ?? replicaOn(records, b));
  const contentOf = (records: readonly NodeRecords[], node: NodeId) => [
    ...dotsOn(records, node),
    ...(replicaOn(records, node)?.clock.map((entry) => `clock ${versionId(entry)}`) ?? []),
  ];
  const different = held.filter((records) => !areSame(contentOf(records, a), contentOf(records, b)));
  return { keys: held.length, differing: different.length };
}

type ComparisonHeadline = MerkleHeadline & { kind: 'agree' | 'differ' | 'differ-uncounted' };

export const COMPARISON_CHECKS: Checks<ComparisonHeadline, RangeTruth> = {
  agree: (headline, t) => {
    const { keys, differing } = countKeys(headline, t);
    return { keys: headline.keys === keys, noneDiffers: differing === 0 };
  },
  'differ-uncounted': (headline, t) => {
    const { keys, differing } = countKeys(headline, t);
    return { keys: headline.keys <= keys, oneDiffers: differing > 0 };
  },
  differ: (headline, t) => {
    const { keys, differing } = countKeys(headline, t);
    const buckets = t.counts?.differing.flatMap((count, i, { length }) => (count > 0 ? length + i : [])) ?? [];
    const ancestors = new Set<number>();
    for (const bucket of buckets) for (let id = bucket >> 1; id > 0; id >>= 1) ancestors.add(id);

    return {
      keys: headline.keys === keys,
      differing: headline.differing === differing,
      buckets: headline.search?.buckets === buckets.length,
      hashes: headline.search?.hashes === 1 + 2 * ancestors.size,
    };
  },
};

type RoundTruth = Witness & { readonly round: string };

function progress({ pair: [node] }: MerkleHeadline, t: RoundTruth, levels: (depth: number) => number): Claims {
  const ofRound = (event: { round: string; node: string }) => event.round === t.round && event.node === node;
  const buckets = t.events('AntiEntropyStarted').find(ofRound)?.buckets ?? 0;
  return {
    levels: t.events('MerkleLevelCompared').filter(ofRound).length === levels(Math.log2(buckets)),
    isRunning: !t.events('AntiEntropyEnded').some(ofRound) && t.states.get(node) !== 'down',
  };
}

export const ROUND_CHECKS: Checks<
  MerkleHeadline & { kind: Exclude<MerkleHeadline['kind'], ComparisonHeadline['kind']> },
  RoundTruth
> = {
  'root-sent': (headline, t) => progress(headline, t, () => 0),
  'roots-compared': (headline, t) => progress(headline, t, () => 1),
  'level-compared': (headline, t) => progress(headline, t, () => headline.level + 1),
  exchanging: (headline, t) => progress(headline, t, (depth) => depth + 1),
  ended: ({ pair: [node], outcome, differing, startedAt }, t) => {
    const end = t.events('AntiEntropyEnded').find(({ round }) => round === t.round);
    const wasKilled = t.events('NodeKilled').some(({ subject, at }) => subject === node && at >= startedAt);
    const repaired = (end?.repairedHere ?? 0) + (end?.repairedThere ?? 0);
    return {
      outcome: outcome === 'cut-short' ? end === undefined && wasKilled : outcome === end?.outcome,
      exchangesWhatItRepairs: outcome !== 'exchanged' || repaired <= 2 * differing,
    };
  },
};

export interface EngineTruth extends Witness {
  readonly contents: StorageContents;
  /** The node's replica of the key that is read, and whether it has one of any key. */
  readonly replica: NodeRecords['replica'];
  readonly hasKeys: boolean;
  readonly memtableLimitBytes: number;
}

export const lastOn = <Kind extends LabEvent['kind']>(t: Witness, kind: Kind, node: NodeId) =>
  t.events(kind).findLast((event) => (event as LabEvent).node === node);

/** Compares a read's cost with the engine's report. */
function cost({ node, blocks, cached }: StorageHeadline & { kind: 'found' | 'not-found' }, t: EngineTruth): Claims {
  const { key, tables = [] } = lastOn(t, 'ReadServed', node) ?? {};
  return {
    wasServed: key === t.contents.key,
    blocks: blocks === tables.filter(({ bloom }) => bloom === 'maybe').length,
    cached: cached === tables.filter(({ cache }) => cache === 'hit').length,
  };
}

export const STORAGE_CHECKS: Checks<StorageHeadline, EngineTruth> = {
  unknown: ({ node }, t) => ({ hasNotStarted: t.events('NodeStarted').every(({ subject }) => subject !== node) }),
  imported: ({ node }, t) => {
    const last = t.events('DiskImported', 'NodeStarted', 'DiskWiped').findLast(({ subject }) => subject === node);
    return { hasNotStartedSince: last?.kind === 'DiskImported' };
  },
  empty: (_, { hasKeys }) => ({ hasNoKey: !hasKeys }),
  down: ({ node, isEmpty }, t) => ({ isDown: t.states.get(node) === 'down', isEmpty: !isEmpty || !t.hasKeys }),
  replayed: ({ node }, t) => ({ replayedRecords: (lastOn(t, 'EngineRecovered', node)?.records ?? 0) > 0 }),
  found: (headline, t) => {
    const { isDeleted, place } = headline;
    const { replica, contents } = t;
    const card = typeof place === 'number' ? contents.tables.find(({ table }) => table === place) : contents[place];
    return {
      ...cost(headline, t),
      isThere:
        card !== undefined && 'entries' in card.listing && card.listing.entries.some(({ key }) => key === contents.key),
      isDeleted: isDeleted === (replica?.siblings ?? []).every(({ value }) => value === undefined),
    };
  },
  'not-found': (headline, t) => ({
    ...cost(headline, t),
    hasNoReplica: t.replica === undefined,
    falsePositives: headline.falsePositives === headline.blocks,
  }),
  put: ({ entry }, { contents: { memtable, immutable } }) => ({
    isInMemory: [memtable, immutable].some((each) =>
      each?.listing.entries.some(({ sequence }) => sequence === entry.sequence),
    ),
  }),
  purged: ({ entry }, { contents, replica }) => ({
    isInMemory: contents.memtable.listing.entries.some(({ sequence }) => sequence === entry.sequence),
    hasNoReplica: entry.key !== contents.key || replica === undefined,
  }),
  flushed: ({ node, table }, t) => ({
    isTheLatest: lastOn(t, 'TableWritten', node)?.table === table,
    exists: t.contents.tables.some((each) => each.table === table),
  }),
  compacting: ({ node, inputs }, t) => {
    const started = lastOn(t, 'CompactionStarted', node);
    return {
      inputs: started?.inputs.length === inputs,
      inputsExist: started?.inputs.every(({ table }) => t.contents.tables.some((each) => each.table === table)),
    };
  },
  compacted: ({ node, inputs, level }, t) => {
    const ended = lastOn(t, 'CompactionEnded', node);
    return {
      counts: ended?.inputs.length === inputs && ended.outputLevel === level,
      inputsAreGone: ended?.inputs.every(({ table }) => t.contents.tables.every((each) => each.table !== table)),
    };
  },
  contents: ({ tables, percentFull }, { contents, memtableLimitBytes }) => ({
    tables: tables === contents.tables.length,
    isThatFull: Math.abs(percentFull - Math.min(100, (100 * contents.memtable.bytes) / memtableLimitBytes)) <= 0.5,
  }),
};
