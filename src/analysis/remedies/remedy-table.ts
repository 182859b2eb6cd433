// The usual remedies for each diagnosis, in a textbook's order. A replay decides which of them is shown.
import type { NodeId, RequestId } from '../../base/ids';
import type { Command } from '../../cluster/conductor/commands/command';
import type { QuorumOptions } from '../../protocol/quorum-levels';
import { agree, nodesText } from '../../trace/story/statements/wording';
import { timeSpanText } from '../../trace/text/units';
import { type Diagnosis, type DiagnosisTable, lookUp, nodesBehind } from '../../trace/why/diagnosis';
import { needText } from '../../trace/why/diagnosis-text';
import { badlyLinkedNode } from '../../trace/why/obstacles';
import {
  type Action,
  isRequest,
  leaveOut,
  precede,
  readBefore,
  repeatBefore,
  retryAfter,
  sendThrough,
  waitAfter,
} from './actions';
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

export interface Advice {
  /** An imperative, without its capital and full stop. */
  readonly advice: string;
  /** A sentence that is shown in place of a rule. */
  readonly note?: string;
  /** A sentence about what remains to be done, which is not replayed. */
  readonly followUp?: string;
  /** The usual price of advice that is not replayed. */
  readonly price?: string;
  /** Whether the Resolve dialog deals with the siblings that exist now. */
  readonly canResolve?: boolean;
}

/** Without `change`, it is no simple edit of the run, and is not replayed. */
type Variant = Advice & { readonly change?: Change };

/** The variants of one remedy, the mildest first. Empty if it does not apply to this run. */
export type Remedy = readonly Variant[];

const REMEDIES: DiagnosisTable<Question, readonly Remedy[]> = {
  'no-context': (_, q) => [
    adding({ canResolve: true }, readFirst(blindWrites(q))),
    adding({ note: READ_ANYWAY }, mergeSiblings(q)),
  ],
  'outdated-context': (_, q) => [readFirst([q.request], 'again')],
  'concurrent-writes': ({ loser }, q) => [
    loser ? setting(q, 'siblings', 'keep siblings, and merge them in the application') : mergeSiblings(q),
  ],
  'wrong-clock': ({ node }, q) => [
    act(`correct ${node}’s clock, and keep all clocks in step`, leaveOut('SetClock'), 'clocks need NTP and monitoring'),
    setting(q, 'siblings', 'keep siblings, which needs no timestamps'),
  ],
  'plain-clocks': (_, q) => [setting(q, 'dotted'), mergeSiblings(q)],
  'truncated-clock': (_, q) => [setting(q, 'clockLimit'), mergeSiblings(q)],
  'duplicate-write': (_, q) => [q.answer.request?.hasSiblings ? mergeSiblings(q) : [], setting(q, 'timeouts')],
  'merge-kept-removal': (_, q) => [
    setting(q, 'builtInMerge', 'use a merge that applies removals, such as the built-in merge'),
    [{ advice: 'record removals in the value, as an observed-remove set does', price: 'values grow' }],
  ],

  'small-quorums': (_, q) => [
    [...localMajorities(q), ...majorities(q), ...homeMajorities(q), ...levels(q, { r: q.run.settings.n })],
  ],
  'fallback-counted': (_, q) => [homeMajorities(q), heal(q)],
  'local-quorums': (_, q) => [
    [...levels(q, { r: 'each_quorum' }), ...levels(q, { pr: 'each_quorum', pw: 'local_quorum' })],
    heal(q),
    levels(q, { w: 'each_quorum' }),
  ],
  'unfinished-write': ({ write }, q) => [
    write.reported ? retryWrite(q, write.request) : [],
    setting(q, 'cp', 'use cp, whose reads copy their result to a majority'),
  ],
  'copy-lost': ({ nodes }, q) => [
    repair(
      q,
      'disk',
      `repair ${nodesText(nodes)} with anti-entropy before ${agree(nodes, 'it serves', 'they serve')} reads`,
    ),
    [...majorities(q), ...levels(q, { r: q.run.settings.n })],
  ],
  'all-copies-lost': moreCopies,
  'replicas-moved': (_, q) => [
    repair(q, 'ring', 'let each ring change and a repair finish before going on'),
    majorities(q),
  ],
  'early-purge': (_, q) =>
    [confirmedPurges(q), setting(q, 'grace', 'lengthen the grace period, and repair within it')].map((remedy) =>
      adding({ followUp: 'Also delete this key again.' }, remedy),
    ),
  'old-backup': () => [
    [
      {
        advice: 'delete the key again, and rebuild a node from its peers if its backup is older than the grace period',
      },
    ],
  ],

  partition: (_, q) =>
    [otherSide(q), [...lowerToMajority(q), ...reachableQuorum(q)], restore(q)].map((remedy) =>
      adding({ note: CAP }, remedy),
    ),
  'replicas-down': ({ nodes }, q) =>
    isDatacenterOutage(nodes, q)
      ? [lowerToMajority(q), restart(q)]
      : [restart(q), threeReplicas(q), lowerToMajority(q), setting(q, 'peerToPeer', 'let any replica coordinate')],
  'entry-down': (_, q) => [otherNode(q), restartEntry(q)],
  'coordinator-lost': (_, q) => [retry(q, 2 * q.run.settings.suspectAfterMs, 'the failure is detected'), restore(q)],
  'disk-full': ({ nodes }) => [[{ advice: `free disk space on ${nodesText(nodes)}, or add nodes` }]],
  'hint-limit': (_, q) => [restore(q, ', so that the hints drain'), setting(q, 'hintLimit', 'raise the hint limit')],
  overloaded: (_, q) => [
    [
      ...setting(q, 'serviceRate', 'add capacity, or reduce the load'),
      { advice: 'reduce the load, and retry with backoff', price: 'clients wait longer' },
    ],
  ],
  rebuilding: (_, q) => [
    restore(q, ', so that the rebuild can finish'),
    retry(q, repairMs(q), 'the rebuild has finished'),
  ],
  'slow-replicas': (_, q) => [
    replaceSlowDisks(q),
    longerTimeouts(q),
    avoidBadLinks(q),
    lowerToMajority(q),
    nodesBehind(q.answer, 'slow-link').length > 0 ? act('repair the slow links', leaveOut('SetLink'), UNTIL_THEN) : [],
  ],
  'false-suspicion': (_, q) => [
    retry(q, gossipMs(q), 'gossip has caught up'),
    setting(q, 'suspicion', 'wait longer before suspecting a node'),
  ],
  'lost-messages': (_, q) => [
    act('repair the lossy links', leaveOut('SetLink'), UNTIL_THEN),
    avoidBadLinks(q),
    lowerToMajority(q),
    [{ advice: 'retry the request', price: RETRY_PRICE }],
  ],
  'outdated-ring': (_, q) => [retry(q, gossipMs(q), 'the new ring has spread'), otherNode(q)],
};

export const remediesFor = (question: Question): readonly Remedy[] =>
  question.diagnosis ? lookUp(REMEDIES, question.diagnosis, question).filter(({ length }) => length > 0) : [];

const CAP = 'This is CAP’s choice between consistency and availability.';
const READ_ANYWAY = 'Also read before each write, although the replay did not show that this is enough.';
const UNTIL_THEN = 'such requests can fail until then';
const RETRY_PRICE = 'the client waits longer, and a write can take effect twice';
const USUAL_N = 3;
/** News reaches every node of a small cluster, and anti-entropy every pair of replicas, within this many rounds. */
const ROUNDS = 3;

const gossipMs = ({ run }: Question): number => ROUNDS * run.settings.gossipIntervalMs;
const repairMs = ({ run }: Question): number => ROUNDS * run.settings.antiEntropyIntervalMs;

const adding = (fields: Partial<Advice>, remedy: Remedy): Remedy => remedy.map((each) => ({ ...each, ...fields }));

const namedNodes = (nodes: readonly NodeId[]): string => nodesText(nodes).replace(/^\d+ /, 'those $&');

function isDatacenterOutage(stopped: readonly NodeId[], { answer }: Question): boolean {
  const home = answer.rows.filter(({ isHome }) => isHome);
  return home.some(({ dc }) => dc && home.every((row) => row.dc !== dc || stopped.includes(row.node)));
}

// Changes of settings.

const use = (changes: readonly Change[], purpose = ''): Remedy =>
  changes.map((change) => ({ advice: `use ${purpose}${change.name}`, change }));

const setting = (q: Question, name: AlternativeName, advice?: string): Remedy =>
  adding(advice ? { advice } : {}, use(alternativeChanges(q, name)));

const levels = (q: Question, quorums: QuorumOptions): Remedy => use(levelChange(q, quorums));

const majorities = (q: Question): Remedy => use(overlapChanges(q).majorities, 'majorities for reads and writes: ');

const homeMajorities = (q: Question): Remedy => use(overlapChanges(q).home, 'quorums of home replicas: ');

/** Applies if the read and the writes were coordinated in one datacenter. */
function localMajorities(q: Question): Remedy {
  const { rows, writes } = q.answer;
  const coordinators = rows.filter(
    (row) => row.isCoordinator || writes.some((write) => write.coordinator === row.node),
  );
  const isLocal = coordinators.length > 0 && new Set(coordinators.map(({ dc }) => dc)).size === 1;
  return isLocal ? levels(q, { r: 'local_quorum', w: 'local_quorum' }) : [];
}

const optionOf = ({ answer }: Question) => (answer.request?.op === 'get' ? 'r' : 'w');

/** Applies if an unsuccessful request needed more than a majority, or one in a particular datacenter. */
function lowerToMajority(q: Question): Remedy {
  const { consistency, n, r, w } = q.run.settings;
  const { needed = 0, level } = q.answer.request?.quorum ?? {};
  const majority = majorityOf(n);
  if (q.hasSucceeded) return [];
  if (consistency === 'ca')
    return use(
      designChange(q, { consistency: 'cp', r: majority, w: majority }, 'a replica can lag behind'),
      'majorities: ',
    );

  const local = levels(q, { [optionOf(q)]: level === 'local_quorum' ? 'quorum' : 'local_quorum' });
  if (needed <= majority) return local;

  // Lowering only one of "one" and "all" would give up their overlap.
  const changes =
    Math.min(r, w) < majority
      ? designChange(q, { r: majority, w: majority }, `reads and writes both wait for ${majority} replicas`)
      : levelChange(q, { [optionOf(q)]: majority });
  return [...local, ...use(changes, 'majorities: ')];
}

/** The quorums below a majority, the largest first. */
function reachableQuorum(q: Question): Remedy {
  const { consistency, n, replicasPerDc } = q.run.settings;
  const option = optionOf(q);
  const sizes = replicasPerDc ? [1] : Array.from({ length: majorityOf(n) - 1 }, (_, i) => i + 1).reverse();
  const lowered = sizes.flatMap((size) =>
    consistency === 'ap'
      ? levelChange(q, { [option]: size })
      : designChange(q, { consistency: 'ap', [option]: size }, 'reads can be stale, and writes can conflict'),
  );

  const sloppy = q.answer.request?.quorum?.homeLevel ? levelChange(q, { [`p${option}`]: 0 }) : [];
  return [...sloppy, ...lowered].map((change) => ({
    advice: `use ${change.name}, if stale reads are acceptable`,
    change,
  }));
}

function withReplicas(q: Question, n: number): Remedy {
  const price = `each key is stored ${n} times instead of ${q.run.settings.n}`;
  return use(designChange(q, { n, r: majorityOf(n), w: majorityOf(n) }, price));
}

function threeReplicas(q: Question): Remedy {
  const { n, nodes } = q.run.settings;
  if (n >= USUAL_N) return [];
  return nodes.length < USUAL_N
    ? [{ advice: 'grow to three nodes, with N=3, R=2 and W=2', price: 'more nodes and disk space' }]
    : withReplicas(q, USUAL_N);
}

function moreCopies({ write, nodes }: Diagnosis<'all-copies-lost'>, q: Question): readonly Remedy[] {
  const { n } = q.run.settings;
  const majority = majorityOf(n);
  const backup = [
    { advice: 'restore a backup, or write the value again', price: 'a backup lacks the writes made after it' },
  ];
  if (nodes.length < n) return [(write.quorum?.needed ?? n) < majority ? levels(q, { w: majority }) : [], backup];

  const larger = n < USUAL_N ? threeReplicas(q) : withReplicas(q, 2 * majority + 1);
  const note = 'No quorum helps once every copy is gone: only more copies or a backup do.';
  return [adding({ note }, larger), adding({ note }, backup)];
}

function confirmedPurges(q: Question): Remedy {
  const advice = 'purge tombstones only after every replica confirms them';
  const { majorities, home } = overlapChanges(q);
  const withOverlap = [...majorities, ...home].flatMap((quorums) =>
    withConfirmedPurge(quorums).map((change) => ({ advice: `${advice}, and use ${quorums.name}`, change })),
  );
  return [...setting(q, 'purge', advice), ...withOverlap];
}

// What a client or an operator does.

const act = (advice: string, action: Action, price: string): Remedy => [
  { advice, change: { name: advice, action, price } },
];

/** For an action that lets the request reach its quorum. `cp` may then still reject the context of a write. */
function unblock(q: Question, advice: string, action: Action, price: string): Remedy {
  const mayConflict = q.run.settings.consistency === 'cp' && optionOf(q) === 'w';
  const withRead: Action = (order) => readBefore([q.request])(action(order));
  return [
    ...act(advice, action, price),
    ...(mayConflict ? act(`${advice}, and read before writing`, withRead, price) : []),
  ];
}

function mergeSiblings({ answer: { request } }: Question): Remedy {
  const isDelete = request?.op === 'delete' || Boolean(request?.undeleted.length);
  const advice = `read the siblings, ${isDelete ? 'and delete again or' : 'merge them, and'} write back with the read’s context`;
  return [{ advice, price: 'the application must decide what to keep', canResolve: true }];
}

/** Includes those that the answer has no room for, but not the key's first write. */
function blindWrites({ run, answer }: Question): readonly RequestId[] {
  const writes = run.commands.flatMap(({ command }) =>
    command.kind === 'Request' && command.request.op !== 'get' && command.request.key === answer.key
      ? command.request
      : [],
  );
  const listed = answer.writes.flatMap(({ isBlind, unseen, request }) => (isBlind && unseen.length > 0 ? request : []));
  return [...listed, ...writes.slice(1).flatMap(({ request, context }) => (context === undefined ? request : []))];
}

function readFirst(writes: readonly RequestId[], when: 'first' | 'again' = 'first'): Remedy {
  const advice = `read ${when}, apply the change to what was read, and write with that context`;
  const change = { name: 'read before writing', action: readBefore(writes), price: 'each update needs a read' };
  return [{ advice, change, note: 'The replay adds the read, but writes the same value.' }];
}

const retry = (q: Question, waitMs: number, until: string): Remedy =>
  unblock(
    q,
    `retry after ${timeSpanText(1000 * waitMs)}, when ${until}`,
    retryAfter(q.request, waitMs),
    q.answer.request?.outcome === 'unknown' ? RETRY_PRICE : 'the client waits longer',
  );

/** Longer timeouts only tolerate a link fault or a stopped replica, so the operator should still remove those. */
function longerTimeouts(q: Question): Remedy {
  const down = nodesBehind(q.answer, 'down');
  const hasLinkFault =
    nodesBehind(q.answer, 'slow-link').length > 0 && q.run.commands.some(({ command }) => command.kind === 'SetLink');
  const tasks = [hasLinkFault && 'repair the slow links', down.length > 0 && `restart ${namedNodes(down)}`].filter(
    Boolean,
  );
  return adding(tasks.length > 0 ? { followUp: `Also ${tasks.join(', and ')}.` } : {}, setting(q, 'timeouts'));
}

function replaceSlowDisks({ answer }: Question): Remedy {
  const nodes = nodesBehind(answer, 'slow-disk');
  const advice = `repair or replace the slow ${agree(nodes, 'disk', 'disks')} on ${nodesText(nodes)}`;
  return nodes.length > 0 ? act(advice, leaveOut('SetDisk'), UNTIL_THEN) : [];
}

function retryWrite({ run, request }: Question, write: RequestId): Remedy {
  const sent = run.commands.map(({ command }) => command).find((command) => isRequest(command, write));
  return sent ? act('retry the write until it succeeds', repeatBefore(request, sent), RETRY_PRICE) : [];
}

function through(q: Question, place: string, price: string): Remedy {
  const node = q.otherEntry?.node;
  return node ? unblock(q, `send the request to ${place}, such as ${node}`, sendThrough(q.request, node), price) : [];
}

const otherNode = (q: Question): Remedy =>
  through(q, 'another node', 'clients need several addresses, or a load balancer');

const avoidBadLinks = (q: Question): Remedy => (badlyLinkedNode(q.answer) ? otherNode(q) : []);

/** The note is shown only if this comes first, and so only if another entry node did not help. */
function restartEntry(q: Question): Remedy {
  const note = `Another entry node was not enough${q.hasCuts ? ': the network was partitioned too' : ''}${needText(q.answer)}.`;
  return adding(q.otherEntry ? { note } : {}, restart(q));
}

const otherSide = (q: Question): Remedy =>
  through(
    q,
    `the ${q.otherEntry?.reachesMajority && q.run.settings.n >= USUAL_N ? 'majority’s' : 'other'} side`,
    'clients that cannot reach that side must wait',
  );

/** Brings the stopped nodes back before the request and, with `heals`, the cut links. */
function bringBack(q: Question, heals: boolean, purpose = ''): Remedy {
  const entry = q.diagnosis?.kind === 'entry-down' ? q.diagnosis.nodes : [];
  const paused = nodesBehind(q.answer, 'paused');
  const down = [...new Set([...entry, ...nodesBehind(q.answer, 'down')])]
    .filter((node) => !paused.includes(node))
    .sort();
  const cuts = heals ? q.run.commands.filter(({ at }) => at <= q.at) : [];
  const commands: readonly Command[] = [
    ...cuts.flatMap(({ command }): Command | [] => (command.kind === 'Cut' ? { ...command, kind: 'Heal' } : [])),
    ...down.map((node): Command => ({ kind: 'Start', node })),
    ...paused.map((node): Command => ({ kind: 'ResumeNode', node })),
  ];
  if (commands.length === 0) return [];

  const task = (verb: string, nodes: readonly NodeId[]) => nodes.length > 0 && `${verb} ${namedNodes(nodes)}`;
  const advice = [heals && 'heal the partition', task('restart', down), task('resume', paused)]
    .filter(Boolean)
    .join(', and ');
  const after = (waitMs: number) => precede(q.request, [...commands, waitMs]);
  const price = q.hasSucceeded ? 'the value cannot be read until then' : UNTIL_THEN;
  return [
    ...unblock(q, advice + purpose, after(gossipMs(q)), price),
    ...act(`${advice}, and wait for repair`, after(repairMs(q)), price),
  ];
}

const heal = (q: Question): Remedy => (q.hasCuts ? bringBack(q, true) : []);

const restart = (q: Question): Remedy => [...bringBack(q, false), ...heal(q)];

const restore = (q: Question, purpose = ''): Remedy => bringBack(q, nodesBehind(q.answer, 'cut').length > 0, purpose);

function repair(q: Question, risk: 'disk' | 'ring', advice: string): Remedy {
  const settings = { ...q.run.settings, antiEntropy: true };
  const price = 'the repair takes time and bandwidth';
  return [{ advice, change: { name: advice, settings, action: waitAfter(risk, repairMs(q)), price } }];
}
