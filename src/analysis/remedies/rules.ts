// The textbook's rule for each anomaly, with its condition. docs/semantics.md has the rarer exceptions.
import { joinWithAnd } from '../../base/text/format-list';
import { isSloppy } from '../../protocol/quorum-kind';
import { countsOnlyHomeReplicas, type QuorumOptions, resolveQuorum } from '../../protocol/quorum-levels';
import type { Settings } from '../../protocol/settings';
import { mustOverlap, type QuorumSize } from '../../trace/facts/stale-reads';
import { countText } from '../../trace/text/units';
import { type KeyHazards, keyHazards } from '../../trace/why/key-hazards';
import type { Anomaly, RequestResult } from '../../trace/why/request-results';
import { COMMAND_KINDS } from './command-kinds';
import type { Replay, Variation } from './experimenter';

/** With `section`, a rule and its anchor in docs/semantics.md. Without it, arithmetic that shows what is lacking. */
export interface Reason {
  readonly reason: string;
  readonly section?: string;
}

interface Sent {
  readonly op: RequestResult['op'];
  readonly quorum?: QuorumOptions | undefined;
  /** The datacenter of its entry node. */
  readonly dc: string | undefined;
}

/** A changed run, up to where the anomaly is decided. */
interface Case extends KeyHazards {
  readonly settings: Settings;
  readonly result: RequestResult;
  readonly asked: Sent;
  readonly writes: readonly Sent[];
  readonly canFallBack: boolean;
  /** These two count from the key's first write. */
  readonly lostDisks: number;
  readonly hasRingChange: boolean;
}

const RULES: Readonly<Record<Anomaly, (changed: Case) => Reason | undefined>> = {
  stale: (changed) => linearizability(changed) ?? overlap(changed),
  backward: (changed) => linearizability(changed) ?? readOfAll(changed),
  lost: (changed) => (changed.settings.consistency === 'cp' ? linearizability(changed) : durability(changed)),
  discarded: (changed) => (changed.hasSkew ? linearizability(changed) : undefined) ?? keptSiblings(changed),
  resurrected: confirmedPurge,
  siblings: trueSiblings,
  'restored-item': threeWayMerge,
  unsuccessful: reachableQuorum,
};

/** Ignores what follows the time `until`. With `variation`, predicts the reason for a change that is not replayed yet. */
export function reasonFor(
  anomaly: Anomaly,
  { run, view, results }: Replay,
  result: RequestResult,
  until: number,
  { settings = run.settings, edit = (command) => command }: Variation = {},
): Reason | undefined {
  const commands = run.commands.flatMap(({ at, command }, i) => (at <= until && edit(command, i)) || []);
  const sent = commands.flatMap((command, index): (Sent & { index: number; own?: RequestResult }) | [] => {
    if (command.kind === 'Load' && result.key.startsWith(command.plan.prefix))
      return { op: 'put', quorum: command.plan.quorum, dc: undefined, index };

    const own = command.kind === 'Request' ? results.get(command.request.request) : undefined;
    return command.kind === 'Request' && own?.key === result.key ? { ...command.request, dc: own.dc, index, own } : [];
  });
  const asked = sent.find(({ own }) => own === result);
  if (asked === undefined || settings.customFunction !== undefined) return undefined;

  const writes = sent.filter(({ op }) => op !== 'get');
  const first = run.sessions ? undefined : writes[0];
  const since = (index: number | undefined, risk: 'disk' | 'ring') =>
    commands.slice(index).filter(({ kind }) => COMMAND_KINDS[kind].risk === risk);
  const hazards = keyHazards(view, result.key, until);

  return RULES[anomaly]({
    ...{ ...hazards, settings, result, asked, writes },
    hasEarlyPurge: hazards.hasEarlyPurge && settings.tombstoneReap === 'grace-only',
    canFallBack: hasFallbacks(settings, view.nodes.size),
    lostDisks: since(first?.index, 'disk').filter((each) => !('node' in each) || hazards.nodes.has(each.node)).length,
    hasRingChange: since(first?.own?.isRingSettled ? first.index : 0, 'ring').length > 0,
  });
}

export const hasFallbacks = (settings: Settings, nodes = settings.nodes.length): boolean =>
  isSloppy(settings) && nodes > settings.n;

/** With `isHomeOnly`, the part of the quorum that only home replicas can fill. */
function quorumOf(settings: Settings, { op, quorum = {}, dc }: Sent, isHomeOnly: boolean): QuorumSize {
  const given = isHomeOnly ? { r: quorum.pr ?? 0, w: quorum.pw ?? 0 } : quorum;
  const { needed } = resolveQuorum(settings, op, given, dc ?? settings.nodes[0]?.dc);
  return { needed, dc, level: op === 'get' ? given.r : given.w };
}

const canMissWrites = ({ settings, hasRingChange, hasEarlyPurge, hasSkew }: Case): boolean =>
  hasRingChange || hasEarlyPurge || (hasSkew && settings.conflicts === 'last-write-wins');

const diskCondition = (lostDisks: number): string =>
  lostDisks === 0 ? 'replicas keep their data' : `at most ${countText(lostDisks, 'disk is', 'disks are')} lost`;

/** The exceptions to a rule about reads that the cluster's own settings open. */
const settingConditions = ({ conflicts, tombstoneReap }: Settings): readonly string[] => [
  ...(conflicts === 'last-write-wins' ? ['the clocks agree'] : []),
  ...(tombstoneReap === 'grace-only' ? ['no tombstone is purged early'] : []),
];

const readConditions = ({ settings, lostDisks }: Case, ...others: string[]): string =>
  joinWithAnd([...others, diskCondition(lostDisks), ...settingConditions(settings)]);

function overlap(changed: Case): Reason | undefined {
  const { settings, asked, writes, lostDisks, canFallBack } = changed;
  const read = quorumOf(settings, asked, canFallBack);
  const written = writes.map((write) => quorumOf(settings, write, canFallBack));
  const w = Math.min(settings.n, ...written.map(({ needed }) => needed));
  const sum = canFallBack ? 'PR + PW' : 'R + W';
  const lost = lostDisks > 0 ? ` + ${lostDisks}` : '';

  const exceedsN = read.needed + w > settings.n + lostDisks;
  const overlaps = written.every((write) => mustOverlap(settings.n, read, write));
  if (!exceedsN && (lostDisks > 0 || !overlaps)) {
    if (canFallBack && Math.min(read.needed, w) === 0)
      return { reason: 'fallbacks can count unless both PR and PW are set' };
    if (overlaps) return { reason: 'a replica that has lost its disk still counts' };
    return { reason: `${sum} ≤ N (${read.needed} + ${w} ≤ ${settings.n})` };
  }
  if (canMissWrites(changed)) return undefined;

  const isLocal = !exceedsN && read.level === 'local_quorum' && written.some(({ level }) => level === read.level);
  const sizes = exceedsN ? `quorums with ${sum} > N${lost}` : 'local majorities';
  const strict = isSloppy(settings) ? 'without fallbacks,' : 'strict';
  const quorums = canFallBack ? `${sizes}${exceedsN ? '' : ' of home replicas'}` : `${strict} ${sizes}`;
  const conditions = readConditions(changed, ...(isLocal ? [`both go through ${read.dc}`] : []));
  const [wide, narrow] = read.level === 'each_quorum' ? ['read', 'writer'] : ['write', 'reader'];
  const premise =
    exceedsN || isLocal ? `${quorums} overlap` : `the ${wide} has a majority in the ${narrow}’s datacenter too`;
  return {
    reason: `${premise}, so reads see earlier acknowledged writes, as long as ${conditions}`,
    section: 'rule-21-reads',
  };
}

function linearizability(changed: Case): Reason | undefined {
  const { consistency, r, w } = changed.settings;
  if (consistency !== 'cp' || canMissWrites(changed) || changed.lostDisks >= Math.min(r, w)) return undefined;
  return {
    reason: `in cp, each key behaves like a single copy, as long as ${readConditions(changed)}`,
    section: 'rule-18-cp-linearizable-registers',
  };
}

function readOfAll(changed: Case): Reason | undefined {
  const { settings, asked, canFallBack, lostDisks } = changed;
  const readsAll = !canFallBack && quorumOf(settings, asked, false).needed === settings.n;
  if (!readsAll || lostDisks > 0 || canMissWrites(changed)) return undefined;
  return {
    reason: `reads of all replicas cannot go backwards, as long as ${readConditions(changed)}`,
    section: 'rule-21-reads',
  };
}

/** A hint that expires leaves only as many copies as the cluster's W. */
function durability({ settings, writes, lostDisks, canFallBack, hasRingChange }: Case): Reason | undefined {
  const sizes = writes.map((write) => quorumOf(settings, write, false).needed);
  const w = Math.min(canFallBack ? settings.w : settings.n, ...sizes);
  if (w <= lostDisks) return { reason: `W=${w} need not survive ${countText(lostDisks, 'lost disk')}` };
  if (hasRingChange) return undefined;
  return {
    reason: `a write acknowledged with W=${w} survives, as long as ${diskCondition(w - 1)}`,
    section: 'rule-38-per-request-r-and-w',
  };
}

function keptSiblings({ settings }: Case): Reason | undefined {
  if (settings.consistency === 'cp' || settings.conflicts === 'last-write-wins') return undefined;
  return {
    reason: `a value stays until a client that has seen it replaces it, as long as ${diskCondition(0)}`,
    section: 'rule-9-put-and-its-context',
  };
}

function confirmedPurge(changed: Case): Reason | undefined {
  const { settings, asked, lostDisks, isTruncated } = changed;
  if (settings.tombstoneReap !== 'confirmed' || canMissWrites(changed) || lostDisks > 0 || isTruncated)
    return undefined;

  const clocks = settings.conflicts === 'last-write-wins' ? 'the clocks agree' : 'no clock is truncated';
  const reads = asked.op === 'get' && overlap(changed)?.section ? '' : '; reads also need overlapping quorums';
  return {
    reason: `tombstones stay until every replica has them, so a delete lasts, as long as no disk is lost and ${clocks}${reads}`,
    section: 'purging-after-confirmation',
  };
}

function trueSiblings({ settings, isTruncated }: Case): Reason | undefined {
  const { versioning, conflicts, consistency } = settings;
  if (versioning === 'plain' || conflicts === 'last-write-wins' || consistency === 'cp' || isTruncated)
    return undefined;
  return {
    reason: 'dotted version vectors keep only concurrent writes as siblings, as long as no clock is truncated',
    section: 'rule-13-ancestors-and-siblings',
  };
}

function threeWayMerge({ settings, result }: Case): Reason | undefined {
  if (settings.conflicts !== 'merge' || settings.mergeFunction || !result.response?.merged) return undefined;
  return {
    reason:
      'a three-way merge applies both sides’ removals, as long as the values are JSON arrays or objects and both sides read the same version',
    section: 'what-merge-does',
  };
}

function reachableQuorum({ settings, asked: { op, quorum = {}, dc }, result, canFallBack }: Case): Reason | undefined {
  if (!result.isRingSettled) return undefined;

  const resolved = resolveQuorum(settings, op, quorum, dc);
  const itself = op !== 'get' && resolved.needed === 1 && !quorum.pw ? ', counting itself' : '';
  const needs = resolved.conditions.flatMap(({ option, dc, needed }) => {
    const replicas = dc ? `${dc}’s ${settings.replicasPerDc?.[dc]}` : `the ${settings.n}`;
    const fallbacks = canFallBack && !countsOnlyHomeReplicas(option) ? ' or their fallbacks' : '';
    return needed > 0 ? `${needed} of ${replicas} replicas${fallbacks}` : [];
  });
  const coordinator = op !== 'get' && settings.replication === 'primary-secondary' ? 'key’s primary' : 'coordinator';
  const context = op !== 'get' && settings.consistency === 'cp' ? ' with a current context' : '';
  const conditions = [
    ...(canFallBack && op !== 'get' ? ['fallbacks have room for hints'] : []),
    ...(settings.serviceRate ? ['no node is overloaded'] : []),
  ];
  const condition = conditions.length > 0 ? `, as long as ${joinWithAnd(conditions)}` : '';
  return {
    reason: `a ${op}${context} succeeds while the ${coordinator} reaches ${joinWithAnd(needs)} in time${itself}${condition}`,
    section: 'rule-46-a-reachable-quorum-serves-the-request',
  };
}
