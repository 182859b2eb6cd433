// Answers inspection queries for one node, from its running engine or from its disk while it is stopped.
import { assertUnreachable } from '#base/assert.ts';
import { textOf, utf8 } from '#base/bytes.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError, tryIgnoringLabError } from '#base/lab-error.ts';
import { type Steps, wait } from '#base/maybe-promise.ts';
import { dataKey, decodeHint, decodeSet, hintKey, keyOfDataRecord, parseRecordKey } from '#store/protocol/records.ts';
import { MerkleIndex } from '#store/protocol/repair/merkle-index.ts';
import { formatHash, type MerkleTree } from '#store/protocol/repair/merkle-tree.ts';
import type { RingChange } from '#store/protocol/ring/configuration.ts';
import { rangesOf } from '#store/protocol/ring/ranges.ts';
import { sharedRing } from '#store/protocol/ring/shared-ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { type Sibling, summariseSiblings, type VersionSet } from '#store/protocol/versions/version-set.ts';
import { type Disk, withSession } from '#store/storage/disk/disk.ts';
import type { Engine } from '#store/storage/engine/engine.ts';
import { readContents } from '#store/storage/engine/engine-contents.ts';
import { prefixBounds } from '#store/storage/format/key-range.ts';
import {
  MAX_INSPECTED_KEYS,
  type NodeQuery,
  type NodeRecords,
  type NodeResultOf,
  type NodeTree,
  type RecordSummary,
  type ReplicaSummary,
} from '../wire/inspection';
import { openNodeEngine } from './node-engine';

const MAX_LISTED_SIBLINGS = 4;
/** The limit on data read to build Merkle trees that are not in memory. */
const MAX_SCANNED_MIB = 16;
const SCAN_BATCH = 64;

export interface InspectedNode {
  readonly node: NodeId;
  readonly settings: Settings;
  readonly engine: Engine;
  /** The running node's Merkle trees; undefined if it is stopped or anti-entropy is off. */
  readonly index: MerkleIndex | undefined;
}

/** Answers a query about one node. Fails with a LabError if the data is corrupt or exceeds a limit. */
export const inspectNode = <Q extends NodeQuery>(node: InspectedNode, query: Q): Steps<NodeResultOf<Q>> =>
  runNodeQuery(node, query) as Steps<NodeResultOf<Q>>;

/** Recovers the engine in memory only, so the disk is unchanged. REQUIRES: the node is stopped. */
export function inspectStoppedNode<Q extends NodeQuery>(
  node: NodeId,
  settings: Settings,
  disk: Disk,
  query: Q,
): Steps<NodeResultOf<Q>> {
  return withSession(disk, function* (session) {
    const opened: Disk = { open: () => session, destroy: () => undefined };
    const engine = yield* wait(openNodeEngine(opened, settings, () => undefined));
    return yield* inspectNode({ node, settings, engine, index: undefined }, query);
  });
}

function* runNodeQuery(node: InspectedNode, query: NodeQuery): Steps<NodeResultOf<NodeQuery>> {
  const { engine } = node;
  switch (query.kind) {
    case 'Records':
      return { replica: yield* readReplica(engine, query.key), hints: yield* readHints(engine, query.key) };
    case 'Engine': {
      const asked = { key: utf8(query.key), pinned: query.pinned?.map(utf8), describe: summariseRecord };
      return yield* wait(engine.inspect((state) => readContents(state, asked)));
    }
    case 'Summaries': {
      const summaries: (ReplicaSummary | undefined)[] = [];
      for (const key of query.keys) {
        const set = yield* readReplica(engine, key);
        summaries.push(set && { clock: set.clock, siblings: summariseSiblings(set.siblings) });
      }
      return summaries;
    }
    case 'Roots':
      return (yield* merkleTreesOf(node, query.changes))
        .filter(({ tree }) => tree.keys > 0)
        .map(({ range, tree }) => ({ range, hash: formatHash(tree.hash(0, 0)), keys: tree.keys }));
    case 'Tree': {
      const found = (yield* merkleTreesOf(node, query.changes)).find(({ range }) => range === query.range);
      if (found === undefined) throw new LabError('bad-arguments', `${node.node} is not a replica of ${query.range}.`);
      return describeTree(found.tree);
    }
    default:
      return assertUnreachable(query);
  }
}

function* readRecord(engine: Engine, name: string): Steps<Uint8Array | undefined> {
  const [entry] = yield* wait(engine.peek({ gte: utf8(name), lte: utf8(name) }, 1));
  return entry?.[1].slice(); // copy; a subarray would send its whole buffer to the page
}

function* readReplica(engine: Engine, key: string): Steps<VersionSet | undefined> {
  const record = yield* readRecord(engine, dataKey(key));
  return record && decodeSet(record);
}

// Hint records are sorted by owner, so this does one lookup per owner instead of scanning them all.
function* readHints(engine: Engine, key: string): Steps<NodeRecords['hints']> {
  const hints: NodeRecords['hints'][number][] = [];
  const all = prefixBounds(utf8('h/'));
  for (let { gte } = all; ;) {
    const [entry] = yield* wait(engine.peek({ ...all, gte }, 1));
    const name = entry && parseRecordKey(textOf(entry[0]));
    if (name?.kind !== 'hint') return hints;
    const record = yield* readRecord(engine, hintKey(name.owner, key));
    if (record !== undefined) hints.push({ owner: name.owner, ...decodeHint(record) });
    gte = prefixBounds(utf8(hintKey(name.owner, ''))).lt;
  }
}

function* merkleTreesOf(inspected: InspectedNode, changes: readonly RingChange[]) {
  const { node, settings } = inspected;
  const index = inspected.index ?? (yield* scannedMerkleIndex(inspected));
  const ring = sharedRing(settings, changes);
  return rangesOf(ring, settings.n)
    .ofNode(node)
    .map((range) => ({ range: range.name, ...index.treeFor(ring, range) }));
}

const scanned = new WeakMap<Engine, { readonly lastSequence: number; readonly index: MerkleIndex }>();

/** Scans the disk again only if the node has written to it. */
function* scannedMerkleIndex(inspected: InspectedNode): Steps<MerkleIndex> {
  const { engine } = inspected;
  const { lastSequence } = engine.stats();
  const known = scanned.get(engine);
  if (known?.lastSequence === lastSequence) return known.index;

  const index = yield* buildMerkleIndex(inspected);
  scanned.set(engine, { lastSequence, index });
  return index;
}

function* buildMerkleIndex({ settings, engine }: InspectedNode): Steps<MerkleIndex> {
  const index = new MerkleIndex(settings);
  const all = prefixBounds(utf8(dataKey('')));
  let keys = 0;
  let bytes = 0;
  for (let gt: Uint8Array | undefined; ;) {
    const entries = yield* wait(engine.peek({ ...all, gt }, SCAN_BATCH));
    for (const [name, value] of entries) {
      index.put(keyOfDataRecord(textOf(name)), decodeSet(value), value.length);
      keys += 1;
      bytes += value.length;
      gt = name;
    }
    if (keys > MAX_INSPECTED_KEYS || bytes > MAX_SCANNED_MIB * 2 ** 20) {
      const limit = `${MAX_INSPECTED_KEYS.toLocaleString('en')} keys or ${MAX_SCANNED_MIB} MiB`;
      throw new LabError(
        'range-too-large',
        `It has no Merkle trees in memory and stores too much to build them now (more than ${limit}).`,
      );
    }
    if (entries.length < SCAN_BATCH) return index;
  }
}

function describeTree(tree: MerkleTree): NodeTree {
  const hashes = [''];
  for (let level = 0; level <= tree.depth; level++) {
    for (let index = 0; index < 2 ** level; index++) hashes.push(formatHash(tree.hash(level, index)));
  }
  const listBucket = (_: unknown, bucket: number) =>
    tree.listBucket(bucket).map(({ key, digest }) => [key, formatHash(digest)] as const);
  const buckets = tree.keys > MAX_INSPECTED_KEYS ? undefined : Array.from({ length: 2 ** tree.depth }, listBucket);
  return { hashes, keys: tree.keys, buckets };
}

function summariseRecord(key: Uint8Array, value: Uint8Array): RecordSummary {
  const siblings = siblingsOf(String.fromCharCode(...key.subarray(0, 2)), value);
  return {
    bytes: value.length,
    versions: siblings.length,
    siblings: summariseSiblings(siblings.slice(0, MAX_LISTED_SIBLINGS)),
  };
}

// Decodes a data or hint record. A corrupt one has no siblings; the node reports it on its next read (rule 37).
function siblingsOf(prefix: string, value: Uint8Array): readonly Sibling[] {
  if (prefix !== 'd/' && prefix !== 'h/') return [];
  return tryIgnoringLabError(() => (prefix === 'd/' ? decodeSet(value) : decodeHint(value).set))?.siblings ?? [];
}
