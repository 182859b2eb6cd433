// The usual remedies that bring a write to the replicas which lack it.
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import { MAX_NAMED_VERSIONS, type Named } from '../../trace/story/statements/terms';
import { agree } from '../../trace/story/statements/wording';
import { type Clause, type MissReason, subjectOf } from '../../trace/why/answer';
import { type Diagnosis, nodesBehind } from '../../trace/why/diagnosis';
import { act, namedNodes, repairMs, repeatWrite } from './action-remedies';
import { followEach, precede, type Step, wipeBeforeRestart } from './actions';
import { areRepaired, dropsNothing, isAnyRepaired, isRingSettled } from './goals';
import type { Question } from './question';
import { because, type Remedy } from './remedy';
import { largerWriteQuorum, moreCopies } from './setting-remedies';

const REPAIR_PRICE = 'the repair takes time and bandwidth';

/** A round of anti-entropy compares one range with one peer, so it can take many to reach a key. */
const MAX_REPAIR_ROUNDS = 100;

/** Replays the remedy as these commands, and a wait until the nodes are repaired, just before the request. */
function untilRepaired(q: Question, advice: string, commands: readonly Command[], nodes: readonly NodeId[]): Remedy {
  const price = 'reads must go elsewhere until then';
  const maxMs = MAX_REPAIR_ROUNDS * q.run.settings.antiEntropyIntervalMs;
  const action = precede(q.request, [...commands, maxMs]);
  return [{ advice, change: { name: advice, action, repair: { nodes, maxMs }, goal: areRepaired(nodes), price } }];
}

/** Repairs each of the nodes with every other home replica of the key. A repair is two-way, so a pair needs only one. */
function repairsOf({ answer }: Question, nodes: readonly NodeId[]): readonly Step[] {
  const home = answer.rows.flatMap(({ node, isHome }) => (isHome ? node : []));
  return nodes.flatMap((node, i) =>
    home.filter((peer) => !nodes.slice(0, i + 1).includes(peer)).map((peer): Step => ({ repair: [node, peer] })),
  );
}

/** Replays the remedy as these commands, and a repair of the nodes, just before the request. */
const repairFirst = (q: Question, advice: string, commands: readonly Command[], nodes: readonly NodeId[]): Remedy =>
  act(advice, precede(q.request, [...commands, ...repairsOf(q, nodes)]), areRepaired(nodes), REPAIR_PRICE);

/** The key's home replicas differ between the ring changes, so this repairs all nodes that have dealt with it. */
export function repairAfterRingChanges(q: Question): Remedy {
  const nodes = q.answer.rows.map(({ node }) => node);
  const repairs = nodes.flatMap((node, i) => nodes.slice(i + 1).map((peer): Step => ({ repair: [node, peer] })));
  const action = followEach('ring', [repairMs(q), ...repairs]);
  return act('let each ring change and a repair finish before going on', action, isRingSettled, REPAIR_PRICE);
}

const beforeReads = (nodes: readonly NodeId[]): string => `before ${agree(nodes, 'it serves', 'they serve')} reads`;

/** Returns the command that brings back a stopped node with the write, and its advice. */
function revival({ answer }: Question, node: NodeId): { readonly command: Command; readonly advice: string } {
  return nodesBehind(answer, 'paused').includes(node)
    ? { command: { kind: 'ResumeNode', node }, advice: `wait for ${node} to resume` }
    : { command: { kind: 'Start', node }, advice: `restart ${node}` };
}

export function repairLostCopies({ nodes, stoppedHolder }: Diagnosis<'copy-lost'>, q: Question): Remedy {
  const advice = `repair ${namedNodes(nodes)} with anti-entropy ${beforeReads(nodes)}`;
  const afterLoss = act(advice, followEach('disk', repairsOf(q, nodes)), areRepaired(nodes), REPAIR_PRICE);
  if (stoppedHolder === undefined) return afterLoss;

  const first = revival(q, stoppedHolder);
  return [...repairFirst(q, `${first.advice}, and ${advice}`, [first.command], nodes), ...afterLoss];
}

const OUTAGES: readonly MissReason[] = ['down', 'paused', 'stopped', 'skipped', 'cut'];

/** Adds the repair of the replicas that missed a write to the remedies for a stale read. After an outage, it is first. */
export function withCatchUp(q: Question, remedies: readonly Remedy[]): readonly Remedy[] {
  const { lags } = q.answer;
  if (lags.length === 0 || (q.hasCuts && lags.some((lag) => lag.because === 'cut'))) return remedies;

  const isOutage = lags.every((lag) => OUTAGES.includes(lag.because));
  return isOutage ? [catchUp(q), ...remedies] : [...remedies, catchUp(q)];
}

/** Returns the running replicas of the readers' datacenter, if none of that datacenter's has the write. */
function laggingRegion({ answer: { lags, rows }, holders, stopped }: Question) {
  const { dc } = rows.find(({ node }) => node === lags[0]?.node) ?? {};
  const local = rows.flatMap((row) => (row.isHome && row.dc === dc ? row.node : []));
  const isBehind = lags.every(({ node }) => local.includes(node)) && !local.some((node) => holders.includes(node));
  return dc !== undefined && local.length > 1 && isBehind
    ? { dc, nodes: local.filter((node) => !stopped.includes(node)) }
    : undefined;
}

function catchUp(q: Question): Remedy {
  const { lags } = q.answer;
  const region = laggingRegion(q);
  const nodes = region?.nodes ?? lags.map(({ node }) => node);
  const subject = region ? `the replicas in ${region.dc}` : namedNodes(nodes);
  const when = region ? 'before clients return' : beforeReads(nodes);

  const isDelivered = q.run.settings.antiEntropy || lags.every(({ hint }) => hint === 'pending');
  const sources = q.run.settings.antiEntropy || !isDelivered ? q.holders : lags.flatMap(({ holder }) => holder ?? []);
  const [source] = sources.every((node) => q.stopped.includes(node)) ? sources : [];
  const first = source && revival(q, source);
  const prefix = first ? `${first.advice}, and ` : '';
  const commands = first ? [first.command] : [];

  const waiting = `${prefix}let ${subject} catch up ${when}`;
  const repairing = `${prefix}repair ${subject} with anti-entropy ${when}`;
  return [
    ...(isDelivered ? untilRepaired(q, waiting, commands, nodes) : []),
    ...(q.run.settings.antiEntropy ? [] : repairFirst(q, repairing, commands, nodes)),
  ];
}

const valuesText = (values: readonly Named[], many: string): string =>
  values.length > MAX_NAMED_VERSIONS ? many : joinWithAnd(values.map(({ text }) => text));

/** Returns the advice that removes a deleted value which is back, and no other. Undefined if it has gone since. */
export function redeletion({ repeat }: Question): string | undefined {
  if (repeat?.isSafe) return 'delete the key again';

  const { endangered = [], deleted = [] } = repeat ?? {};
  if (endangered.length === 0) return 'read the key, and remove the deleted value if it is still there';
  if (deleted.length === 0) return undefined;

  const kept = valuesText(endangered, 'the other values');
  const write = endangered.length > 1 ? `merge ${kept}, and write the result` : `write ${kept}`;
  return `${write} back with the read’s context, which removes only ${valuesText(deleted, 'the deleted values')}`;
}

/** A lost write can be recovered from a removed node or, if it is a delete, simply be repeated. */
export function recoverLoss(diagnosis: Diagnosis<'all-copies-lost'>, q: Question): readonly Remedy[] {
  const { write } = diagnosis;
  const isRead = q.answer.request?.op === 'get';
  const [node] = write.strandedOn;

  if (node !== undefined) {
    const advice = `restart ${node}, so that it hands its data over`;
    const price = 'the value cannot be read until then';
    const action = precede(q.request, [{ kind: 'Start', node }, repairMs(q)]);
    const restart = isRead ? act(advice, action, isAnyRepaired, price) : [{ advice, price }];
    return [restart, largerWriteQuorum(diagnosis, q)];
  }
  if (write.version.digest !== undefined) return moreCopies(diagnosis, q);

  const advice = redeletion(q);
  const price = 'the value can be read until then';
  const writeBack = advice ? [{ advice, price }] : [];
  const again = advice && q.repeat?.isSafe ? repeatWrite(q, write.request, advice, price) : writeBack;
  const prevention = largerWriteQuorum(diagnosis, q);
  return isRead ? [again, prevention] : [prevention, again];
}

/** Applies to the nodes that kept a deleted value, as a replica or as a hint, while they were down beyond the grace period. */
export function wipeOutdatedNodes({ hintHolders }: Diagnosis<'early-purge'>, { answer }: Question): Remedy {
  const missedDelete = (clause: Clause) =>
    clause.kind === 'missed' && ['down', 'stopped'].includes(clause.because) && clause.version.digest === undefined;

  const outages = answer.rows.flatMap(({ node, clauses }) => {
    const down = clauses.find(
      (each) => missedDelete(each) || (hintHolders.includes(node) && subjectOf(each) === 'down'),
    );
    const restart = down && clauses.find((each) => each.at > down.at && subjectOf(each) === 'restarted');
    const isTooLong = down && restart && restart.at - down.at > 1000 * answer.rules.tombstoneGraceMs;
    return isTooLong ? [[node, down.at] as const] : [];
  });
  const nodes = outages.map(([node]) => node);
  if (nodes.length === 0) return [];

  const advice = `wipe ${namedNodes(nodes)} before ${agree(nodes, 'it restarts', 'they restart')}, because ${agree(nodes, 'it was', 'they were')} down for longer than the grace period`;
  const change = {
    name: advice,
    action: wipeBeforeRestart(new Map(outages)),
    goal: dropsNothing,
    price: 'a wiped node must get its data again, and loses any write that no other node has',
  };
  return because('an empty disk has no deleted value to bring back', 'purging-after-the-grace-period', [
    { advice, change },
  ]);
}
