// The usual remedies that change settings or quorums.
import type { QuorumOptions } from '#store/protocol/quorum-levels.ts';
import type { Diagnosis } from '../../trace/why/diagnosis';
import {
  type AlternativeName,
  alternativeChanges,
  type Change,
  designChange,
  levelChange,
  majorityOf,
  overlapChanges,
  withConfirmedPurge,
} from './changes';
import type { Question } from './question';
import { adding, because, optionOf, type Remedy, USUAL_N } from './remedy';

const use = (changes: readonly Change[], purpose = ''): Remedy =>
  changes.map((change) => ({ advice: `use ${purpose}${change.name}`, change }));

const SETTING_RULES: Partial<Record<AlternativeName, readonly [reason: string, section: string]>> = {
  dotted: ['a dot identifies the write behind each sibling', 'rule-13-ancestors-and-siblings'],
  clockLimit: ['a clock within the limit is not truncated', 'rule-14-clock-limit'],
  siblings: ['a write replaces only what its client has seen', 'rule-9-put-and-its-context'],
  builtInMerge: ['a three-way merge compares both sides with their ancestor', 'what-merge-does'],
  purge: ['a purge waits for every replica and hint', 'purging-after-confirmation'],
  cp: ['in cp, a key’s reads and writes have one order', 'rule-18-cp-linearizable-registers'],
};

function withRuleOf(name: AlternativeName, remedy: Remedy): Remedy {
  const rule = SETTING_RULES[name];
  return rule ? because(...rule, remedy) : remedy;
}

export const setting = (q: Question, name: AlternativeName, advice?: string): Remedy =>
  withRuleOf(name, adding(advice ? { advice } : {}, use(alternativeChanges(q, name))));

const levels = (q: Question, quorums: QuorumOptions): Remedy => use(levelChange(q, quorums));

export const majorities = (q: Question): Remedy =>
  because(
    'two majorities of the same replicas overlap',
    'rule-21-reads',
    use(overlapChanges(q).majorities, 'majorities for reads and writes: '),
  );

export const homeMajorities = (q: Question): Remedy =>
  because(
    'majorities of home replicas overlap',
    'rule-39-pr-and-pw',
    use(overlapChanges(q).home, 'quorums of home replicas: '),
  );

export const readAll = (q: Question): Remedy =>
  because(
    'the read waits for as many responses as there are replicas',
    'rule-21-reads',
    levels(q, { r: q.run.settings.n }),
  );

export const readEverywhere = (q: Question): Remedy =>
  because('the read needs a majority in the writer’s datacenter too', 'rule-45-each_quorum', [
    ...levels(q, { r: 'each_quorum' }),
    ...levels(q, { pr: 'each_quorum', pw: 'local_quorum' }),
  ]);

export const writeEverywhere = (q: Question): Remedy =>
  because(
    'the write needs a majority in the reader’s datacenter too',
    'rule-45-each_quorum',
    levels(q, { w: 'each_quorum' }),
  );

const needingFewer = (remedy: Remedy): Remedy =>
  because('the request can do without more of the replicas', 'rule-46-a-reachable-quorum-serves-the-request', remedy);

/** Applies if the read and the writes were coordinated in one datacenter. */
export function localMajorities(q: Question): Remedy {
  const { rows, writes } = q.answer;
  const coordinators = rows.filter(
    (row) => row.isCoordinator || writes.some((write) => write.coordinator === row.node),
  );
  const isLocal = coordinators.length > 0 && new Set(coordinators.map(({ dc }) => dc)).size === 1;
  const local = isLocal ? levels(q, { r: 'local_quorum', w: 'local_quorum' }) : [];
  return because('two majorities of one datacenter’s replicas overlap', 'rule-44-local_quorum', local);
}

/** Applies if an unsuccessful request needed more than a majority, or one in a particular datacenter. */
export function lowerToMajority(q: Question): Remedy {
  const { consistency, n, r, w } = q.run.settings;
  const { needed = 0, level } = q.answer.request?.quorum ?? {};
  const majority = majorityOf(n);
  if (q.hasSucceeded) return [];
  if (consistency === 'ca')
    return needingFewer(
      use(designChange(q, { consistency: 'cp', r: majority, w: majority }, 'a replica can lag behind'), 'majorities: '),
    );

  const [other, reason] =
    level === 'local_quorum'
      ? ['quorum', 'the replicas of every datacenter then count']
      : ['local_quorum', 'the request needs only a majority in its own datacenter'];
  const local = because(reason, 'rule-44-local_quorum', levels(q, { [optionOf(q)]: other }));
  if (needed <= majority) return local;

  // Lowering only one of "one" and "all" would give up their overlap.
  const changes =
    Math.min(r, w) < majority
      ? designChange(q, { r: majority, w: majority }, `reads and writes both wait for ${majority} replicas`)
      : levelChange(q, { [optionOf(q)]: majority });
  return [...local, ...needingFewer(use(changes, 'majorities: '))];
}

/** The quorums below a majority, the largest first. */
export function reachableQuorum(q: Question): Remedy {
  const { consistency, n, replicasPerDc } = q.run.settings;
  const option = optionOf(q);
  const sizes = replicasPerDc ? [1] : Array.from({ length: majorityOf(n) - 1 }, (_, i) => i + 1).reverse();
  const lowered = sizes.flatMap((size) =>
    consistency === 'ap'
      ? levelChange(q, { [option]: size })
      : designChange(q, { consistency: 'ap', [option]: size }, 'reads can be stale, and writes can conflict'),
  );

  const sloppy = q.answer.request?.quorum?.homeLevel ? levelChange(q, { [`p${option}`]: 0 }) : [];
  return needingFewer(
    [...sloppy, ...lowered].map((change) => ({ advice: `use ${change.name}, if stale reads are acceptable`, change })),
  );
}

function withReplicas(q: Question, n: number): Remedy {
  const price = `each key is stored ${n} times instead of ${q.run.settings.n}`;
  return use(designChange(q, { n, r: majorityOf(n), w: majorityOf(n) }, price));
}

export function threeReplicas(q: Question): Remedy {
  const { n, nodes } = q.run.settings;
  if (n >= USUAL_N) return [];
  return nodes.length < USUAL_N
    ? [{ advice: 'grow to three nodes, with N=3, R=2 and W=2', price: 'more nodes and disk space' }]
    : withReplicas(q, USUAL_N);
}

/** Applies if a lost write had reached only some replicas, and needed fewer than a majority. */
export function largerWriteQuorum({ write, nodes }: Diagnosis<'all-copies-lost'>, q: Question): Remedy {
  const { n } = q.run.settings;
  const applies = nodes.length < n && (write.quorum?.needed ?? n) < majorityOf(n);
  const larger = applies ? levels(q, { w: majorityOf(n) }) : [];
  return because('a write waits for more copies', 'rule-38-per-request-r-and-w', larger);
}

export function moreCopies(diagnosis: Diagnosis<'all-copies-lost'>, q: Question): readonly Remedy[] {
  const { n } = q.run.settings;
  const advice = q.repeat?.isSafe
    ? 'restore a backup, or write the value again'
    : 'take the value from a backup, and merge it with what a read returns now';
  const backup = [{ advice, price: 'a backup lacks the writes made after it' }];
  if (diagnosis.nodes.length < n) return [largerWriteQuorum(diagnosis, q), backup];

  const larger = n < USUAL_N ? threeReplicas(q) : withReplicas(q, 2 * majorityOf(n) + 1);
  const note = 'No quorum helps once every copy is gone: only more copies or a backup do.';
  return [adding({ note }, larger), adding({ note }, backup)];
}

export function confirmedPurges({ hintHolders }: Diagnosis<'early-purge'>, q: Question): Remedy {
  const hints = hintHolders.length > 0 ? ' and no hint is left' : '';
  const advice = `purge tombstones only after every replica confirms them${hints}`;
  const { majorities, home } = overlapChanges(q);
  const withOverlap = [...majorities, ...home].flatMap((quorums) =>
    withConfirmedPurge(quorums).map((change) => ({ advice: `${advice}, and use ${quorums.name}`, change })),
  );
  return [...setting(q, 'purge', advice), ...withRuleOf('purge', withOverlap)];
}
