// All lessons as unvalidated JSON, in course order. To add one, put its file in this folder and list it here.

import actorIds from './actor-ids.json';
import addingAndRemovingNodes from './adding-and-removing-nodes.json';
import asymmetricFailures from './asymmetric-failures.json';
import capTheorem from './cap-theorem.json';
import clockTruncation from './clock-truncation.json';
import compaction from './compaction.json';
import consistentHashing from './consistent-hashing.json';
import crdtCounter from './crdt-counter.json';
import datacenters from './datacenters.json';
import demo from './demo.json';
import diskLoss from './disk-loss.json';
import dottedVersionVectors from './dotted-version-vectors.json';
import eventualConsistency from './eventual-consistency.json';
import failureDetection from './failure-detection.json';
import hintExpiry from './hint-expiry.json';
import hintedHandoff from './hinted-handoff.json';
import jepsenRiak from './jepsen-riak.json';
import keyValueModel from './key-value-model.json';
import lastWriteWins from './last-write-wins.json';
import leaderlessReplication from './leaderless-replication.json';
import linearizability from './linearizability.json';
import mergingCarts from './merging-carts.json';
import merkleTrees from './merkle-trees.json';
import moduloPartitioning from './modulo-partitioning.json';
import perRequestQuorums from './per-request-quorums.json';
import primarySecondary from './primary-secondary.json';
import quorumOverlap from './quorum-overlap.json';
import readPath from './read-path.json';
import readRepair from './read-repair.json';
import replication from './replication.json';
import sessionGuarantees from './session-guarantees.json';
import siblingsAndContext from './siblings-and-context.json';
import sloppyQuorums from './sloppy-quorums.json';
import tailLatency from './tail-latency.json';
import thousandNodes from './thousand-nodes.json';
import threeWayMerge from './three-way-merge.json';
import timedOutWrite from './timed-out-write.json';
import tombstones from './tombstones.json';
import vectorClocks from './vector-clocks.json';
import virtualNodes from './virtual-nodes.json';
import weightedNodes from './weighted-nodes.json';
import wholeDesign from './whole-design.json';
import writePath from './write-path.json';

/** The demo that plays on the start page. It is a lesson, but not part of the course. */
export const DEMO: unknown = demo;

export const LESSONS: readonly unknown[] = [
  keyValueModel,
  moduloPartitioning,
  consistentHashing,
  virtualNodes,
  weightedNodes,
  replication,
  primarySecondary,
  leaderlessReplication,
  eventualConsistency,
  quorumOverlap,
  tailLatency,
  timedOutWrite,
  capTheorem,
  sloppyQuorums,
  linearizability,
  sessionGuarantees,
  perRequestQuorums,
  datacenters,
  vectorClocks,
  siblingsAndContext,
  threeWayMerge,
  lastWriteWins,
  clockTruncation,
  mergingCarts,
  crdtCounter,
  jepsenRiak,
  dottedVersionVectors,
  failureDetection,
  asymmetricFailures,
  thousandNodes,
  hintedHandoff,
  hintExpiry,
  readRepair,
  merkleTrees,
  diskLoss,
  tombstones,
  addingAndRemovingNodes,
  actorIds,
  writePath,
  readPath,
  compaction,
  wholeDesign,
];
