// The textbook's rule for each anomaly. Why? prints only its reason, and links to its conditions in docs/semantics.md.
import { joinWithAnd } from '../../base/text/format-list';
import { isSloppy } from '../../protocol/quorum-kind';
import { countsOnlyHomeReplicas, type QuorumOptions, resolveQuorum } from '../../protocol/quorum-levels';
import type { Settings } from '../../protocol/settings';
import { mustOverlap, type QuorumSize } from '../../trace/facts/stale-reads';
import { countText } from '../../trace/text/units';
import { type KeyHazards, keyHazards } from '../../trace/why/key-hazards';
import type { Anomaly, RequestResult } from '../../trace/why/request-results';
import { isSame } from '../comparison/designs';
import { COMMAND_KINDS } from './command-kinds';
import type { Replay, Variation } from './experimenter';

/** What a rule assumes. The sweep looks for a run within these conditions that refutes it. */
export interface Conditions {
  /** At most this many of the key's disks are lost. */
  readonly lostDisks?: number;
  /** The kind of quorums whose overlap it rests on. */
  readonly quorums?: 'strict' | 'home' | 'local' | 'each' | 'all';
  /** The reads and writes enter the cluster in this datacenter. */
  readonly dc?: string | undefined;
  readonly clocksAgree?: boolean;
  /** Last-write-wins does not discard the write in favour of a concurrent one. */
  readonly isNotDiscarded?: boolean;
  readonly noEarlyPurge?: boolean;
  readonly noTruncation?: boolean;
  readonly noOverload?: boolean;
  /** Both sides of a merge read the same JSON value, and neither edits what the other removes. */
  readonly editsAreDisjoint?: boolean;
  /** The coordinator reaches this many replicas, of all or of one datacenter. Fallbacks need room for hints. */
  readonly reaches?: readonly {
    readonly needed: number;
    readonly dc: string | undefined;
    readonly orFallbacks: boolean;
  }[];
  /** The number of replicas that `reaches` chooses from. */
  readonly replicas?: number;
  /** The key's primary is that coordinator. */
  readonly needsPrimary?: boolean;
  readonly hasCurrentContext?: boolean;
}

/** With `section`, the anchor of a rule in docs/semantics.md. Without it, arithmetic that shows what is lacking. */
export interface Reason {
  /** One clause, which promises nothing. */
  readonly reason: string;
  readonly section?: string;
  readonly conditions?: Conditions;
}

/** Whether both are the same rule under the same conditions. */
export const isSameRule = (one: Reason, other: Reason | undefined): boolean =>
  one.section === other?.section && isSame(one.conditions, other?.conditions);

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

/** Includes the exceptions to a rule about reads that the cluster's own settings open. */
const readConditions = ({ settings, lostDisks }: Case): Conditions => ({
  lostDisks,
  clocksAgree: settings.conflicts === 'last-write-wins',
  noEarlyPurge: settings.tombstoneReap === 'grace-only',
});

function overlap(changed: Case): Reason | undefined {
  const { settings, asked, writes, lostDisks, canFallBack } = changed;
  const read = quorumOf(settings, asked, canFallBack);
  const written = writes.map((write) => quorumOf(settings, write, canFallBack));
  const w = Math.min(settings.n, ...written.map(({ needed }) => needed));
  const sum = canFallBack ? 'PR + PW' : 'R + W';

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
  const rule = (reason: string, conditions: Conditions): Reason => ({
    reason,
    section: 'rule-21-reads',
    conditions: { ...readConditions(changed), ...conditions },
  });
  if (isLocal) return rule(`majorities in ${read.dc} overlap`, { quorums: 'local', dc: read.dc });
  if (!exceedsN) {
    const [wide, narrow] = read.level === 'each_quorum' ? ['read', 'writer'] : ['write', 'reader'];
    return rule(`the ${wide} has a majority in the ${narrow}’s datacenter too`, { quorums: 'each' });
  }

  const areMajorities = read.needed === w && w === Math.floor(settings.n / 2) + 1;
  const quorums = `${areMajorities ? 'majorities' : 'the quorums'}${canFallBack ? ' of home replicas' : ''}`;
  const shared = lostDisks > 0 ? ` in ${read.needed + w - settings.n} replicas` : '';
  return rule(`${quorums} overlap${shared}`, { quorums: canFallBack ? 'home' : 'strict' });
}

function linearizability(changed: Case): Reason | undefined {
  const { consistency, r, w } = changed.settings;
  if (consistency !== 'cp' || canMissWrites(changed) || changed.lostDisks >= Math.min(r, w)) return undefined;
  return {
    reason: 'in cp, a key’s reads and writes have one order',
    section: 'rule-18-cp-linearizable-registers',
    conditions: readConditions(changed),
  };
}

function readOfAll(changed: Case): Reason | undefined {
  const { settings, asked, canFallBack, lostDisks } = changed;
  const readsAll = !canFallBack && quorumOf(settings, asked, false).needed === settings.n;
  if (!readsAll || lostDisks > 0 || canMissWrites(changed)) return undefined;
  return {
    reason: 'the read hears from every replica',
    section: 'rule-21-reads',
    conditions: { ...readConditions(changed), quorums: 'all' },
  };
}

/** A hint that expires leaves only as many copies as the cluster's W. */
function durability({ settings, writes, lostDisks, canFallBack, hasRingChange, hasSkew }: Case): Reason | undefined {
  const sizes = writes.map((write) => quorumOf(settings, write, false).needed);
  const w = Math.min(canFallBack ? settings.w : settings.n, ...sizes);
  if (w <= lostDisks) return { reason: `W=${w} need not survive ${countText(lostDisks, 'lost disk')}` };

  const isLastWriteWins = settings.conflicts === 'last-write-wins';
  if (hasRingChange || (isLastWriteWins && hasSkew)) return undefined;
  return {
    reason: `a write waits for ${countText(w, 'copy', 'copies')}`,
    section: 'rule-38-per-request-r-and-w',
    conditions: { lostDisks: w - 1, clocksAgree: isLastWriteWins, isNotDiscarded: isLastWriteWins },
  };
}

function keptSiblings({ settings }: Case): Reason | undefined {
  if (settings.consistency === 'cp' || settings.conflicts === 'last-write-wins') return undefined;
  return {
    reason: 'a write replaces only what its client has seen',
    section: 'rule-9-put-and-its-context',
    conditions: { lostDisks: 0 },
  };
}

function confirmedPurge(changed: Case): Reason | undefined {
  const { settings, asked, lostDisks, isTruncated } = changed;
  if (settings.tombstoneReap !== 'confirmed' || canMissWrites(changed) || lostDisks > 0 || isTruncated)
    return undefined;

  const reads = asked.op === 'get' ? overlap(changed)?.conditions : undefined;
  return {
    reason: 'a purge waits for every replica and hint',
    section: 'purging-after-confirmation',
    conditions: { ...reads, lostDisks: 0, clocksAgree: settings.conflicts === 'last-write-wins', noTruncation: true },
  };
}

function trueSiblings({ settings, isTruncated }: Case): Reason | undefined {
  const { versioning, conflicts, consistency } = settings;
  if (versioning === 'plain' || conflicts === 'last-write-wins' || consistency === 'cp' || isTruncated)
    return undefined;
  return {
    reason: 'a dot identifies the write behind each sibling',
    section: 'rule-13-ancestors-and-siblings',
    conditions: { noTruncation: true },
  };
}

function threeWayMerge({ settings, result }: Case): Reason | undefined {
  if (settings.conflicts !== 'merge' || settings.mergeFunction || !result.response?.merged) return undefined;
  return {
    reason: 'a three-way merge compares both sides with their ancestor',
    section: 'what-merge-does',
    conditions: { editsAreDisjoint: true },
  };
}

function reachableQuorum({ settings, asked: { op, quorum = {}, dc }, result, canFallBack }: Case): Reason | undefined {
  if (!result.isRingSettled) return undefined;

  const reaches = resolveQuorum(settings, op, quorum, dc)
    .conditions.filter(({ needed }) => needed > 0)
    .map(({ option, dc, needed }) => ({ needed, dc, orFallbacks: canFallBack && !countsOnlyHomeReplicas(option) }));
  const needs = reaches.map(({ needed, dc, orFallbacks }) => {
    const replicas = dc ? `${dc}’s ${settings.replicasPerDc?.[dc]}` : `the ${settings.n}`;
    return `${needed} of ${replicas} replicas${orFallbacks ? ' or their fallbacks' : ''}`;
  });
  return {
    reason: `the ${op} needs ${joinWithAnd(needs)}`,
    section: 'rule-46-a-reachable-quorum-serves-the-request',
    conditions: {
      reaches,
      replicas: settings.n,
      noOverload: true,
      needsPrimary: op !== 'get' && settings.replication === 'primary-secondary',
      hasCurrentContext: op !== 'get' && settings.consistency === 'cp',
    },
  };
}
