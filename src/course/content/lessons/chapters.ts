// The core course: the failure that each chapter starts with, and the exercises and further topics that follow it.
import { CHAPTER_NAMES } from './chapter-names';

export type ChapterName = (typeof CHAPTER_NAMES)[number];

export interface Chapter {
  /** The name of its lesson. */
  readonly name: ChapterName;
  /** Counted from 1. */
  readonly number: number;
  /** The chapter's heading. The lesson's title names the solution, so it appears only at the end. */
  readonly problem: string;
  /** Names of exercises, including coding exercises. */
  readonly exercises: readonly string[];
  /** Names of lessons. */
  readonly topics: readonly string[];
  /** The name of a ready comparison. */
  readonly experiment?: string;
}

const CONTENTS: Readonly<Record<ChapterName, Omit<Chapter, 'name' | 'number'>>> = {
  'key-value-model': { problem: 'The only server dies', exercises: [], topics: [] },
  'modulo-partitioning': { problem: 'One server cannot keep up', exercises: [], topics: [], experiment: 'overload' },
  'consistent-hashing': {
    problem: 'The load is uneven',
    exercises: ['even-load'],
    topics: [],
  },
  replication: {
    problem: 'A dead server takes its keys with it',
    exercises: ['preference-list'],
    topics: ['primary-secondary', 'leaderless-replication', 'adding-and-removing-nodes'],
  },
  'quorum-overlap': {
    problem: 'A customer sees an old price',
    exercises: ['stale-reads', 'any-one-may-die'],
    topics: ['eventual-consistency', 'tail-latency'],
    experiment: 'slow-disk',
  },
  'cap-theorem': {
    problem: 'The network splits',
    exercises: ['refused', 'read-quorums'],
    topics: ['linearizability', 'per-request-quorums', 'datacenters'],
    experiment: 'backward-reads',
  },
  'hinted-handoff': {
    problem: 'A write fails while a replica is down',
    exercises: ['bring-it-home', 'strict-and-stale', 'read-your-own', 'sloppy-targets'],
    topics: ['session-guarantees', 'hint-expiry'],
    experiment: 'partition',
  },
  'vector-clocks': {
    problem: 'The last write wins, and an item is lost',
    exercises: ['two-truths', 'lost-by-the-clock', 'find-the-liar', 'explosion', 'false-alarm', 'compare-clocks'],
    topics: ['siblings-and-context', 'last-write-wins', 'clock-truncation', 'dotted-version-vectors', 'actor-ids'],
    experiment: 'concurrent-updates',
  },
  'merging-carts': {
    problem: 'One cart has two versions',
    exercises: [
      'back-to-one',
      'keep-writing',
      'save-the-cart',
      'isolated-datacenters',
      'reconcile-siblings',
      'merge-carts',
    ],
    topics: ['three-way-merge', 'crdt-counter', 'jepsen-riak'],
  },
  'failure-detection': {
    problem: 'Is it dead, or only cut off?',
    exercises: ['living-dead'],
    topics: ['asymmetric-failures', 'thousand-nodes'],
  },
  'merkle-trees': {
    problem: 'A replica has missed some writes',
    exercises: ['cheap-rescue', 'zombie', 'read-repair-targets', 'merkle-diff'],
    topics: ['disk-loss', 'tombstones'],
    experiment: 'repair',
  },
  'write-path': {
    problem: 'A crash empties memory',
    exercises: ['crash-recovery'],
    topics: ['compaction'],
  },
  'whole-design': { problem: 'The shop’s busiest day', exercises: [], topics: [], experiment: 'regions' },
};

export const CHAPTERS: readonly Chapter[] = CHAPTER_NAMES.map((name, i) => ({
  name,
  number: i + 1,
  ...CONTENTS[name],
}));
