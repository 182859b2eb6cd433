// Maps former lessons, questions and exercises to the current ones. Old URLs, progress and assignments still use them.

export const RENAMED_LESSONS: ReadonlyMap<string, string> = new Map([
  ['a-bigger-machine', 'weighted-nodes'],
  ['a-clock-cut-short', 'clock-truncation'],
  ['a-counter-used-twice', 'actor-ids'],
  ['a-key-a-value', 'key-value-model'],
  ['a-neighbour-takes-the-parcel', 'hinted-handoff'],
  ['a-rumour-of-death', 'failure-detection'],
  ['an-empty-disk', 'disk-loss'],
  ['any-coordinator', 'leaderless-replication'],
  ['come-and-go', 'adding-and-removing-nodes'],
  ['copies', 'replication'],
  ['four-nodes-then-five', 'modulo-partitioning'],
  ['hot-spots', 'virtual-nodes'],
  ['merging-as-git-does', 'three-way-merge'],
  ['not-dead-only-unheard', 'asymmetric-failures'],
  ['one-primary', 'primary-secondary'],
  ['r-plus-w', 'quorum-overlap'],
  ['repaired-by-reading', 'read-repair'],
  ['siblings-that-explode', 'dotted-version-vectors'],
  ['sloppy-is-not-strict', 'sloppy-quorums'],
  ['the-cart', 'merging-carts'],
  ['the-deleted-key-returns', 'tombstones'],
  ['the-last-one-wins', 'last-write-wins'],
  ['the-parcel-grows-old', 'hint-expiry'],
  ['the-ring', 'consistent-hashing'],
  ['the-way-in', 'write-path'],
  ['the-way-out', 'read-path'],
  ['tidying-up', 'compaction'],
  ['twelve-keys-four-buckets', 'merkle-trees'],
  ['two-of-three', 'cap-theorem'],
  ['who-saw-what', 'vector-clocks'],
]);

/** Returns the current name of a built-in lesson. Any other name is returned unchanged. */
export const currentLessonName = (name: string): string => RENAMED_LESSONS.get(name) ?? name;

/** By `lesson/step`, from 0. A step that is a key here must never get another question. */
const MOVED_QUESTIONS = new Map([
  ['modulo-partitioning/1', 'modulo-partitioning/2'],
  ['merkle-trees/3', 'merkle-trees/4'],
  ['vector-clocks/3', 'vector-clocks/4'],
  ['vector-clocks/5', 'dotted-version-vectors/0'],
]);

/** Returns the current place of a question that stored progress names. */
export const currentQuestionId = (id: string): string => MOVED_QUESTIONS.get(id) ?? id;

/** Exercises that the course offers in a new form. The earlier form still opens, and either counts as solved. */
const REPLACED_EXERCISES = new Map([['read-the-past', 'stale-reads']]);

/** Returns the name under which the course offers an exercise. */
export const offeredExerciseName = (name: string): string => REPLACED_EXERCISES.get(name) ?? name;
