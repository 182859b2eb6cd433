// The initiator side of anti-entropy (rule 30; Dynamo §4.7; similar to Cassandra and Riak). Every interval a node
// compares one range's Merkle root with a peer's, descends into differing subtrees, lists the differing buckets and
// exchanges the differing keys. The peer is stateless (anti-entropy-peer.ts) and versions are only ever merged, so
// lost, duplicated or reordered messages, crashes and overlapping rounds are harmless.
//
// This is also safe for `cp` registers: merging a version from another replica is equivalent to receiving a delayed
// write message, which the algorithm tolerates (Attiya, Bar-Noy and Dolev 1995).
import { assertUnreachable } from '#base/assert.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';
import { type Core, send, setTimer, trace } from '../core';
import { isDiskFull } from '../full-disk';
import type { RepairRequest } from '../operator/operation';
import { mergeIntoReplica } from '../replica/replica';
import { nextPair, repeatLastPair, scheduleRetryTick, scheduleTickAfterRound } from './anti-entropy-cycle';
import type { RangePeerPair, Round, RoundOutcome, RoundRequest } from './anti-entropy-state';
import type { DifferingKey, MerkleNode } from './comparison';
import { formatHash, type MerkleTree } from './merkle-tree';
import { sizeOfMessage } from './message-size';
import type { RoundFields } from './repair-events';
import type { AnswerBucket, AnswerMerkle, ReturnCopies } from './repair-messages';
import { readReplicaBatch, splitBatch } from './replica-batch';
import { nextRequestedPair, queueRepair, recordRequestedRound } from './requested-repairs';

export const MAX_KEYS_PER_LISTING = 256;

const MAX_KEYS_PER_EXCHANGE = 32;

/** How many times a request is sent before the round is abandoned. */
const MAX_ATTEMPTS = 3;

/**
 * Begins a round with the next (range, peer) pair whose peer is healthy. If there is none, or an operator's repair is
 * running, waits for the next tick.
 */
export function onAntiEntropyTick(core: Core, number: number): void {
  const { tick, round } = core.antiEntropy;
  if (number !== tick || round?.isRequested === false) return;
  const mustWait = round !== undefined || isDiskFull(core); // with a full disk, only respond to other nodes' rounds
  const pair = mustWait ? undefined : nextPair(core);
  if (pair === undefined) scheduleRetryTick(core);
  else beginRound(core, pair);
}

/**
 * Starts an operator's repair now, unless an earlier one is running. A scheduled round gives way, because it could
 * repair the keys that the operator wants to watch. REQUIRES: the disk is not full.
 */
export function requestRepair(core: Core, request: RepairRequest): void {
  queueRepair(core, request);

  const { round } = core.antiEntropy;
  if (round === undefined) beginRequestedRound(core);
  else if (!round.isRequested) {
    repeatLastPair(core);
    endRound(core, round, 'preempted');
  }
}

function beginRequestedRound(core: Core): void {
  const pair = nextRequestedPair(core);
  if (pair !== undefined) beginRound(core, pair);
}

function beginRound(core: Core, { range, peer }: RangePeerPair): void {
  const { tree, sizeBytes } = core.merkleIndex.treeFor(core.ring, range);
  core.antiEntropy.rounds += 1;
  const round: Round = {
    range,
    peer,
    round: `${core.self}.${core.incarnation}.${core.antiEntropy.rounds}`,
    ring: core.ring,
    beganAt: core.now,
    isRequested: core.antiEntropy.repair !== undefined,
    step: 0,
    pendingRequest: undefined,
    attempts: 0,
    nodes: [],
    buckets: [],
    after: '',
    upTo: undefined,
    differing: [],
    hashes: 0,
    keys: 0,
    repairedHere: 0,
    repairedThere: 0,
    sentBytes: 0,
    fullCopyBytes: sizeBytes,
  };
  core.antiEntropy.round = round;
  const buckets = core.settings.merkleBuckets;
  trace(core, { kind: 'AntiEntropyStarted', ...roundEventFields(round), keys: tree.keys, buckets });
  requestHashComparison(core, round, 0, [{ index: 0, hash: tree.hash(0, 0) }]);
}

const roundEventFields = ({ round, peer, range, isRequested }: Round): RoundFields => ({
  round,
  peer,
  range: range.name,
  ...(isRequested && { requested: true }),
});

const treeOf = (core: Core, round: Round): MerkleTree => core.merkleIndex.treeFor(round.ring, round.range).tree;

function requestHashComparison(core: Core, round: Round, level: number, nodes: readonly MerkleNode[]): void {
  round.nodes = nodes;
  round.hashes += nodes.length;
  const { name, layout } = round.range;
  startRequest(core, round, {
    kind: 'CompareMerkle',
    round: round.round,
    step: round.step + 1,
    range: name,
    layout,
    level,
    nodes,
  });
}

function startRequest(core: Core, round: Round, request: RoundRequest): void {
  round.step = request.step;
  round.pendingRequest = request;
  round.attempts = 0;
  sendRequest(core, round, request);
}

function sendRequest(core: Core, round: Round, request: RoundRequest): void {
  round.attempts += 1;
  round.sentBytes += sizeOfMessage(request);
  send(core, round.peer, request);
  const { round: name, step } = request;
  setTimer(core, usFromMs(core.settings.replicaTimeoutMs), { kind: 'RoundTimeout', round: name, step });
}

/** Retries a timed-out request. After the last attempt, skips the peer until the next cycle. */
export function onRoundTimeout(core: Core, name: string, step: number): void {
  const { round } = core.antiEntropy;
  if (round?.pendingRequest === undefined || round.round !== name || round.step !== step) return;
  if (round.attempts < MAX_ATTEMPTS) sendRequest(core, round, round.pendingRequest);
  else endRound(core, round, 'silent');
}

export function onRoundResponse(core: Core, from: NodeId, response: AnswerMerkle | AnswerBucket | ReturnCopies): void {
  const { round } = core.antiEntropy;
  if (round?.pendingRequest === undefined || round.peer !== from) return;
  if (round.round !== response.round || round.step !== response.step) return;
  const { pendingRequest } = round;
  round.pendingRequest = undefined;
  round.sentBytes += sizeOfMessage(response);
  if (round.ring !== core.ring) {
    endRound(core, round, 'other-ring');
    return;
  }
  switch (response.kind) {
    case 'AnswerMerkle':
      if (pendingRequest.kind === 'CompareMerkle') onMerkleResponse(core, round, pendingRequest.level, response);
      return;
    case 'AnswerBucket':
      if (pendingRequest.kind === 'ListBucket') onBucketResponse(core, round, pendingRequest.entries, response);
      return;
    case 'ReturnCopies':
      onReturnedVersions(core, round, response);
      return;
    default:
      assertUnreachable(response);
  }
}

function onMerkleResponse(core: Core, round: Round, level: number, { differing, rangeBytes }: AnswerMerkle): void {
  round.fullCopyBytes = Math.max(round.fullCopyBytes, rangeBytes);
  const tree = treeOf(core, round);
  if (differing === undefined) {
    endRound(core, round, 'other-ring');
    return;
  }
  const theirs = new Map(differing.map(({ index, hash }) => [index, hash]));
  const nodes = round.nodes.map(({ index, hash }) => {
    const mine = formatHash(hash);
    return { index, mine, theirs: theirs.has(index) ? formatHash(theirs.get(index)) : mine };
  });
  trace(core, { kind: 'MerkleLevelCompared', ...roundEventFields(round), level, nodes });
  const next = core.overrides?.merkleDiff?.(nodes, level) ?? tree.descend(level, differing);
  if (next.length === 0) {
    endRound(core, round, level === 0 && differing.length === 0 ? 'agreed' : 'exchanged');
    return;
  }
  if (level === tree.depth) {
    round.buckets = next;
    listNextBucket(core, round);
    return;
  }
  requestHashComparison(
    core,
    round,
    level + 1,
    next.map((index) => ({ index, hash: tree.hash(level + 1, index) })),
  );
}

function listNextBucket(core: Core, round: Round): void {
  const [bucket] = round.buckets;
  const tree = treeOf(core, round);
  if (bucket === undefined) {
    endRound(core, round, 'exchanged');
    return;
  }
  const all = tree.listBucket(bucket).filter(({ key }) => key > round.after);
  const entries = all.slice(0, MAX_KEYS_PER_LISTING);
  const upTo = entries.length < all.length ? entries.at(-1)?.key : undefined;
  const { name, layout } = round.range;
  startRequest(core, round, {
    kind: 'ListBucket',
    round: round.round,
    step: round.step + 1,
    range: name,
    layout,
    bucket,
    after: round.after,
    upTo,
    entries,
  });
}

function onBucketResponse(
  core: Core,
  round: Round,
  mine: readonly { readonly key: string }[],
  { differing, upTo, listed }: AnswerBucket,
): void {
  if (differing === undefined) {
    endRound(core, round, 'other-ring');
    return;
  }
  const keys = mine.filter(({ key }) => upTo === undefined || key <= upTo).length + listed;
  round.keys += keys;
  round.upTo = upTo;
  round.differing = differing;
  trace(core, {
    kind: 'BucketsExchanged',
    ...roundEventFields(round),
    buckets: round.buckets.slice(0, 1),
    keys,
    differing,
  });
  exchangeNextBatch(core, round);
}

/** Sends the local versions of the next differing keys, or requests the next listing if none are left. */
function exchangeNextBatch(core: Core, round: Round): void {
  if (round.differing.length === 0) {
    if (round.upTo === undefined) round.buckets = round.buckets.slice(1);
    round.after = round.upTo ?? '';
    listNextBucket(core, round);
    return;
  }
  const next = round.differing.slice(0, MAX_KEYS_PER_EXCHANGE);
  const wanted = next.map(({ key, heldBy }) => ({ key, read: heldBy !== 'peer' }));
  readReplicaBatch(core, wanted, (read) => {
    if (core.antiEntropy.round !== round) return;
    const entries = splitBatch(read).fitting;
    round.differing = round.differing.slice(entries.length);
    startRequest(core, round, { kind: 'ExchangeCopies', round: round.round, step: round.step + 1, entries });
  });
}

function onReturnedVersions(core: Core, round: Round, { entries, repaired, left }: ReturnCopies): void {
  round.repairedThere += repaired;
  round.differing = [...left.map((key): DifferingKey => ({ key, heldBy: 'peer' })), ...round.differing];
  const theirs = entries.flatMap(({ key, set, purged }) => (set === undefined ? [] : [{ key, set, purged }]));
  let outstanding = theirs.length;
  if (outstanding === 0) {
    exchangeNextBatch(core, round);
    return;
  }
  const onKeyDone = (): void => {
    outstanding -= 1;
    if (outstanding === 0 && core.antiEntropy.round === round) exchangeNextBatch(core, round);
  };
  for (const entry of theirs) {
    mergeIntoReplica(core, entry, 'anti-entropy', {
      onDurable(_, changed) {
        if (changed) round.repairedHere += 1;
        onKeyDone();
      },
      onNotStored: onKeyDone, // a later round retries the key
    });
  }
}

function endRound(core: Core, round: Round, outcome: RoundOutcome): void {
  const { hashes, keys, repairedHere, repairedThere, sentBytes, fullCopyBytes } = round;
  trace(core, {
    kind: 'AntiEntropyEnded',
    ...roundEventFields(round),
    outcome,
    repairedHere,
    repairedThere,
    hashes,
    keys,
    sentBytes,
    fullCopyBytes,
  });
  core.antiEntropy.round = undefined;

  const isCompared = outcome === 'agreed' || outcome === 'exchanged';
  if (round.isRequested) recordRequestedRound(core, round, outcome);
  else scheduleTickAfterRound(core, round, isCompared, repairedHere + repairedThere > 0);
  beginRequestedRound(core);
}
