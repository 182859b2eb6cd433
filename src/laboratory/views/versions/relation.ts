// Compares two versions' clocks entry by entry, and explains what decides their order: the clocks, their dots, clock
// truncation, timestamps (last-write-wins) or, in `cp` mode, version counters.
import { joinWithAnd } from '#base/text/format-list.ts';
import { counterOf, covers } from '#simulator/trace/events/causality.ts';
import { hasOverwritten } from '#simulator/trace/facts/overwrite.ts';
import { outranks } from '#simulator/trace/facts/replicas.ts';
import { latestWriteLostTo } from '#simulator/trace/headlines/versions-headline.ts';
import { findFalseSiblings } from '#simulator/trace/projections/version-graph.ts';
import type { KeyView, VersionNode } from '#simulator/trace/views/views.ts';
import { falseSiblingsIn } from '../../selectors/key-notes';
import { compareCpVersions, isWrittenLater } from '../../selectors/key-summary';
import type { KeyModel } from './key-model';

export type Pair = readonly [older: VersionNode, newer: VersionNode];

export interface Relation {
  readonly kind: 'descends' | 'concurrent' | 'dots' | 'truncated' | 'timestamps' | 'counters' | 'shared';
  readonly title: string;
  readonly explanation: string;
  /** Each actor's counter in the two clocks or, if `kind` is `dots`, in the two contexts. */
  readonly rows: readonly { readonly actor: string; readonly left: number; readonly right: number }[];
}

export interface Comparison {
  readonly pair: Pair;
  readonly relation: Relation;
}

export function compareVersions([a, b]: Pair, { key, settings }: Pick<KeyModel, 'key' | 'settings'>): Relation {
  const actors = [...new Set([...a.clock, ...b.clock].map(({ actor }) => actor))].sort(byNumber.compare);
  const rowsOf = (part: 'clock' | 'context') =>
    actors.map((actor) => ({ actor, left: counterOf(a[part], actor), right: counterOf(b[part], actor) }));
  const rows = rowsOf('clock');
  if (hasOverwritten(key.versions, b, a)) {
    const explanation = `${b.label} was written later and without a context, so last-write-wins replaces ${a.label} with it.`;
    return { kind: 'descends', rows, title: `${b.label} replaces ${a.label}`, explanation };
  }
  if (
    a.purge !== undefined &&
    settings.conflicts === 'last-write-wins' &&
    a.purge.at < b.mintedAt &&
    outranks(b, a, settings)
  ) {
    const explanation = `${a.label} was purged before ${b.label} was written, so the two do not conflict.`;
    return { kind: 'descends', rows, title: `${b.label} follows ${a.label}`, explanation };
  }

  const [early, late] = covers(a.context, b.dot) ? [b, a] : [a, b];
  const descends = covers(late.context, early.dot);
  const hasTimes = a.writtenMs !== undefined && b.writtenMs !== undefined;
  if (settings.consistency !== 'cp' && settings.conflicts === 'last-write-wins' && hasTimes) {
    const [loser, winner] = isWrittenLater(a, b) ? [b, a] : [a, b];
    if (!descends || loser === late) return { rows, ...explainTimestampOrder(winner, loser, descends) };
  }
  if (looksConcurrentAfterTruncation(early, late, descends, key)) {
    const title = `${a.label} and ${b.label} only look concurrent`;
    if (settings.versioning === 'plain' && !key.notes.some(({ kind }) => kind === 'truncated')) {
      const explanation = `${late.label} descends from ${early.label}, but with plain clocks all siblings share one clock, so the replica cannot tell.`;
      return { kind: 'truncated', rows, title, explanation };
    }
    const { actor } = early.dot;
    const lost = late === b ? { right: 0 } : { left: 0 };
    const explanation = `${late.label} descends from ${early.label}, but truncation dropped ${actor}’s entry from its clock. They now look concurrent, so replicas keep both as siblings.`;
    const stored = rows.map((row) => (row.actor === actor ? { ...row, ...lost } : row));
    return { kind: 'truncated', rows: stored, title, explanation };
  }
  if (descends) {
    const explanation = `${late.label}’s context includes ${early.label}’s write ${early.id}, so ${late.label} replaces it.`;
    return { kind: 'descends', rows, title: `${late.label} descends from ${early.label}`, explanation };
  }
  if (settings.consistency === 'cp') {
    const [loser, winner] = compareCpVersions(a.dot, b.dot) > 0 ? [b, a] : [a, b];
    const explanation = `The writes were concurrent. A linearizable store keeps no siblings: it orders ${loser.id} before ${winner.id} by counter, then by node name.`;
    return { kind: 'counters', rows, title: `${winner.label} wins by its counter`, explanation };
  }
  const isShared = [...key.holders.values()].some(({ holds }) => holds.includes(a.id) && holds.includes(b.id));
  if (settings.versioning === 'plain' && isShared) {
    const explanation = `Neither writer had seen the other’s write. With plain clocks, a replica stores all siblings under one clock, so the two no longer show that.`;
    return { kind: 'shared', rows, title: `${a.label} and ${b.label} share one clock`, explanation };
  }

  const reason = explainConcurrency(a, b, rows);
  const title = `${a.label} and ${b.label} are concurrent`;
  return { rows: reason.kind === 'dots' ? rowsOf('context') : rows, title, ...reason };
}

/** True if `late` descends from `early`, but truncated or plain vector clocks make the two look concurrent. */
function looksConcurrentAfterTruncation(
  early: VersionNode,
  late: VersionNode,
  isCovered: boolean,
  key: KeyView,
): boolean {
  const ids = [early.id, late.id];
  if (isCovered) return [...key.holders.values()].some(({ holds }) => ids.every((id) => holds.includes(id)));
  return findFalseSiblings(ids, key.versions).includes(early.id);
}

/** Returns what a compared version has that the other lacks: its higher counters, or else its dot. */
export function decidingEntries(version: VersionNode, comparison: Comparison | undefined) {
  const side = comparison?.pair.indexOf(version) ?? -1;
  if (comparison === undefined || side < 0) return {};

  const { kind, rows } = comparison.relation;
  const ahead = rows.filter(({ left, right }) => (side === 0 ? left > right : right > left));
  const isByCounters = kind === 'concurrent' || kind === 'descends' || kind === 'truncated';
  return { deciding: isByCounters ? ahead.map(({ actor }) => actor) : [], isDotDeciding: kind === 'dots' };
}

export const byNumber = new Intl.Collator('en', { numeric: true });

function explainTimestampOrder(winner: VersionNode, loser: VersionNode, descends: boolean) {
  const order = descends ? `${loser.label} descends from ${winner.label}` : 'The writes are concurrent';
  const rule = winner.writtenMs === loser.writtenMs ? 'breaks the tie by node name' : 'keeps the later timestamp';
  const explanation = `${order}, but last-write-wins ignores the clocks and ${rule}. ${loser.label} is discarded.`;
  return { kind: 'timestamps', title: `${winner.label} wins by its timestamp`, explanation } as const;
}

function explainConcurrency(a: VersionNode, b: VersionNode, rows: Relation['rows']) {
  const actorsAhead = (sign: number) =>
    rows.flatMap(({ actor, left, right }) => (Math.sign(left - right) === sign ? actor : []));
  const left = actorsAhead(1);
  const right = actorsAhead(-1);
  if (left.length > 0 && right.length > 0) {
    const actorsText = (actors: readonly string[]) =>
      actors.length > 3 ? `${actors.length} nodes` : joinWithAnd(actors);
    const explanation = `${a.label} has a higher counter for ${actorsText(left)}, and ${b.label} for ${actorsText(right)}, so neither descends from the other.`;
    return { kind: 'concurrent', explanation } as const;
  }
  const [small, large] = left.length > 0 ? [b, a] : [a, b];
  const seen = counterOf(large.context, small.dot.actor);
  const context = seen === 0 ? `has no entry for ${small.dot.actor}` : `ends at ${small.dot.actor}:${seen}`;
  const explanation = `Neither context includes the other version’s dot. ${large.label}’s context ${context}, so its writer had not seen ${small.label} (${small.id}).`;
  return { kind: 'dots', explanation } as const;
}

export const orderByCreation = (a: VersionNode, b: VersionNode): Pair =>
  a.mintedAt < b.mintedAt || (a.mintedAt === b.mintedAt && byNumber.compare(a.label, b.label) < 0) ? [a, b] : [b, a];

/** Picks two versions to compare: siblings, or those involved in a stale read, a lost write or the last change. */
export function pickPairToCompare(model: KeyModel): Pair | undefined {
  const { key, summary, staleRead } = model;
  const findVersion = (id: string | undefined) => (id === undefined ? undefined : key.versions.get(id));
  const missed = findVersion(staleRead?.missed?.id);
  const returned = findVersion(staleRead?.returned[0]);
  const isCandidate = (one: VersionNode | undefined): one is VersionNode =>
    one !== undefined && (summary.siblings.length < 2 || summary.siblings.includes(one));
  if (isCandidate(missed)) {
    const rival = isCandidate(returned) ? returned : summary.siblings.length > 1 && pickVersionToCompare(missed, model);
    if (rival) return orderByCreation(missed, rival);
  }
  const falseSibling = findVersion([...falseSiblingsIn(key)][0]);
  const newest = newestOf(summary.siblings) ?? [...key.versions.values()].at(-1);
  const other = falseSibling === newest ? undefined : falseSibling;
  const partner = newest === undefined ? undefined : (other ?? pickVersionToCompare(newest, model));
  return newest === undefined || partner === undefined ? undefined : orderByCreation(newest, partner);
}

/** Picks the version that is most useful to compare with the given one. */
export function pickVersionToCompare(version: VersionNode, model: KeyModel): VersionNode | undefined {
  const { key, summary } = model;
  const rivals = summary.siblings.filter((one) => one !== version);
  const rival = newestOf(rivals.filter(({ dot }) => dot.actor !== version.dot.actor)) ?? newestOf(rivals);
  return rival ?? latestWriteLostTo(version, model) ?? key.versions.get(version.parents.at(-1) ?? '');
}

const newestOf = (versions: readonly VersionNode[]): VersionNode | undefined =>
  versions.reduce<VersionNode | undefined>((a, b) => (a === undefined ? b : orderByCreation(a, b)[1]), undefined);
