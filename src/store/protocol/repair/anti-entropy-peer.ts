// The responder side of anti-entropy (rule 30). It is stateless: each request is served from the node's current data.
import type { NodeId } from '#base/ids.ts';
import { type Core, send } from '../core';
import { isDiskFull } from '../full-disk';
import { mergeIntoReplica } from '../replica/replica';
import { rangesOf } from '../ring/ranges';
import { sameSets } from '../versions/version-set';
import { MAX_KEYS_PER_LISTING } from './anti-entropy';
import type { DifferingKey } from './comparison';
import { type MerkleTree, sameHash } from './merkle-tree';
import { purgeRecordOf } from './purged-keys';
import type { CompareMerkle, ExchangeCopies, ListBucket, ReplicaEntry } from './repair-messages';
import { readReplicaBatch, splitBatch } from './replica-batch';

export function onCompareMerkle(core: Core, from: NodeId, request: CompareMerkle): void {
  const { round, step, level, nodes } = request;
  const found = treeIfLayoutMatches(core, request);
  const differing = found?.tree.differingFrom(level, nodes);
  send(core, from, {
    kind: 'AnswerMerkle',
    round,
    step,
    differing: differing?.map(({ index }) => ({ index, hash: found?.tree.hash(level, index) })),
    rangeBytes: found?.sizeBytes ?? 0,
  });
}

export function onListBucket(core: Core, from: NodeId, request: ListBucket): void {
  const { round, step, bucket, after, entries } = request;
  const tree = treeIfLayoutMatches(core, request)?.tree;
  if (tree === undefined) {
    send(core, from, { kind: 'AnswerBucket', round, step, upTo: undefined, differing: undefined, listed: 0 });
    return;
  }
  const isInPage = (key: string, upTo: string | undefined): boolean =>
    key > after && (upTo === undefined || key <= upTo);
  const all = tree.listBucket(bucket).filter(({ key }) => isInPage(key, request.upTo));
  const own = all.slice(0, MAX_KEYS_PER_LISTING);
  const upTo = own.length < all.length ? own.at(-1)?.key : request.upTo;
  const theirs = entries.filter(({ key }) => isInPage(key, upTo));
  send(core, from, {
    kind: 'AnswerBucket',
    round,
    step,
    upTo,
    differing: findDifferingKeys(theirs, own),
    listed: own.length,
  });
}

type KeyDigests = readonly { readonly key: string; readonly digest: Uint8Array }[];

/** `theirs` are the initiator's digests. In the result, 'me' means the initiator and 'peer' means this node. */
function findDifferingKeys(theirs: KeyDigests, own: KeyDigests): readonly DifferingKey[] {
  const ownDigests = new Map(own.map(({ key, digest }) => [key, digest]));
  const initiatorKeys = new Set(theirs.map(({ key }) => key));
  const differing: DifferingKey[] = [];
  for (const { key, digest } of theirs) {
    const here = ownDigests.get(key);
    if (here === undefined) differing.push({ key, heldBy: 'me' });
    else if (!sameHash(here, digest)) differing.push({ key, heldBy: 'both' });
  }
  for (const { key } of own) if (!initiatorKeys.has(key)) differing.push({ key, heldBy: 'peer' });
  return differing;
}

// Returns this node's Merkle tree for the range, or undefined if this node has no range with the same boundaries.
function treeIfLayoutMatches(
  core: Core,
  { range: name, layout }: CompareMerkle | ListBucket,
): { readonly tree: MerkleTree; readonly sizeBytes: number } | undefined {
  const range = rangesOf(core.ring, core.settings.n)
    .ofNode(core.self)
    .find((one) => one.name === name && one.layout === layout);
  return range === undefined ? undefined : core.merkleIndex.treeFor(core.ring, range);
}

/** Merges the received versions and, once they are durable, responds with those that the initiator lacks. */
export function onExchangeCopies(core: Core, from: NodeId, { round, step, entries }: ExchangeCopies): void {
  const responses = new Map<string, ReplicaEntry>();
  let repaired = 0;
  let outstanding = entries.length;
  const onKeyDone = (): void => {
    outstanding -= 1;
    if (outstanding > 0) return;
    const { fitting, rest } = splitBatch(entries.flatMap(({ key }) => responses.get(key) ?? []));
    const left = rest.map(({ key }) => key);
    send(core, from, { kind: 'ReturnCopies', round, step, entries: fitting, repaired, left });
  };
  for (const { key, set, purged } of entries) {
    if (set === undefined) {
      readReplicaBatch(core, [{ key, read: true }], ([entry]) => {
        if (entry?.set !== undefined) responses.set(key, entry);
        onKeyDone();
      });
      continue;
    }
    mergeIntoReplica(core, { key, set, purged }, 'anti-entropy', {
      onDurable(merged, changed) {
        if (changed) repaired += 1;
        if (!sameSets(merged, set)) responses.set(key, { key, set: merged, purged: purgeRecordOf(core, key) });
        onKeyDone();
      },
      // A node with a full disk can still return its own versions.
      onNotStored(own) {
        if (!isDiskFull(core)) return;
        if (own !== undefined) responses.set(key, { key, set: own, purged: purgeRecordOf(core, key) });
        onKeyDone();
      },
    });
  }
}
