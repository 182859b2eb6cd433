// The lessons of the core course, in order. Separate from their descriptions, because routing needs it at start-up.

export const CHAPTER_NAMES = [
  'key-value-model',
  'modulo-partitioning',
  'consistent-hashing',
  'replication',
  'quorum-overlap',
  'cap-theorem',
  'hinted-handoff',
  'vector-clocks',
  'merging-carts',
  'failure-detection',
  'merkle-trees',
  'write-path',
  'whole-design',
] as const;

/** Lessons that a chapter covers. Their addresses and assignments work, but the course does not offer them. */
export const UNLISTED_LESSONS: readonly string[] = [
  'virtual-nodes',
  'weighted-nodes',
  'timed-out-write',
  'sloppy-quorums',
  'read-repair',
  'read-path',
];
