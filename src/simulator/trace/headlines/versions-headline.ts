// The Versions view's headline: the most surprising fact about one key. Versions are named by their labels.

import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import type { Settings } from '../events/event';
import { descendsFrom } from '../facts/overwrite';
import { type KeyState, replicaStatus } from '../facts/replicas';
import type { WriteFate } from '../facts/write-fate';
import type { KeyView, VersionNode } from '../views/views';

/** What a read returned and what it missed, as they are shown. */
interface StaleRead {
  readonly returned: string;
  readonly missed: string;
  /** Set if it missed no acknowledged write, but a version that an earlier read had returned. */
  readonly wentBack: boolean;
}

export type VersionsHeadline =
  | ({ readonly kind: 'stale-read' } & StaleRead)
  | { readonly kind: 'lost' | 'resurrected' | 'purging'; readonly version: VersionNode }
  | { readonly kind: 'gone'; readonly version: VersionNode | undefined }
  | { readonly kind: 'siblings' | 'false-siblings'; readonly labels: readonly string[]; readonly shareClock?: true }
  | {
      readonly kind: 'discarded';
      readonly version: VersionNode;
      readonly byCounter: boolean;
      readonly isPending: boolean;
    }
  | { readonly kind: 'agree'; readonly version: VersionNode; readonly replicas: number }
  /** With `isDeleted`, what they lack is a deleted value whose tombstone has been purged. */
  | {
      readonly kind: 'stale-replicas';
      readonly nodes: readonly NodeId[];
      readonly replicas: number;
      readonly isDeleted: boolean;
    };

export interface KeyFacts {
  readonly key: KeyView;
  readonly summary: KeyState;
  /** By version id. */
  readonly fates: ReadonlyMap<string, WriteFate>;
  /** The preference list. */
  readonly home: readonly NodeId[];
  readonly settings: Settings;
}

export function versionsHeadline(facts: KeyFacts, staleRead?: StaleRead): VersionsHeadline {
  const { key, summary, fates, home, settings } = facts;
  if (staleRead !== undefined) return { kind: 'stale-read', ...staleRead };

  const newest = [...key.versions.values()].findLast(
    (one) => one.acknowledged !== undefined || summary.siblings.includes(one),
  );
  // The loss of an earlier write stays the headline until the key is written again.
  const lost = [...key.versions.values()].findLast((one) => {
    const fate = one.acknowledged && fates.get(one.id);
    return fate?.kind === 'lost' && (one === newest || (fate.loss?.at ?? 0) >= (newest?.mintedAt ?? 0));
  });
  if (lost !== undefined) return { kind: 'lost', version: lost };

  const [current] = summary.siblings;
  if (current === undefined) return { kind: 'gone', version: newest };
  const resurrected = summary.siblings.find(({ id }) => {
    const fate = fates.get(id);
    return fate?.kind === 'sibling' ? fate.undoes?.purge : fate?.kind === 'current' && fate.undoes;
  });
  if (resurrected !== undefined) return { kind: 'resurrected', version: resurrected };

  const falseSiblings = new Set([...key.holders.values()].flatMap((holder) => holder.falseSiblings));
  if (falseSiblings.size > 0)
    return { kind: 'false-siblings', labels: [...falseSiblings].map((id) => key.versions.get(id)?.label ?? id) };
  if (summary.siblings.length > 1) {
    const shareClock =
      settings.versioning === 'plain' && [...key.holders.values()].some(({ holds }) => holds.length > 1);
    return { kind: 'siblings', labels: summary.siblings.map(({ label }) => label), ...(shareClock && { shareClock }) };
  }

  const behind = home.filter((node) => replicaStatus(summary, node).lacks.length > 0);
  const version = latestWriteLostTo(current, facts);
  if (version !== undefined) {
    // A hint may still hold a write that all replicas have discarded.
    const isPending = summary.losing.includes(version) && behind.length > 0;
    return { kind: 'discarded', version, byCounter: settings.consistency === 'cp', isPending };
  }

  if (behind.length > 0) {
    const isDeleted =
      current.value !== undefined && [...key.versions.values()].some((one) => one.purge && descendsFrom(one, current));
    return { kind: 'stale-replicas', nodes: behind, replicas: home.length, isDeleted };
  }
  // A replica that has purged the tombstone is not stale, but it no longer holds the tombstone either.
  return home.some((node) => replicaStatus(summary, node).status === 'empty')
    ? { kind: 'purging', version: current }
    : { kind: 'agree', version: current, replicas: home.length };
}

/** Returns the latest concurrent write that was discarded, or will be, in favour of `winner`. */
export function latestWriteLostTo(winner: VersionNode, { fates, summary }: KeyFacts): VersionNode | undefined {
  const discarded = [...fates.values()].flatMap((fate) =>
    fate.kind === 'discarded' && fate.by === winner ? fate.version : [],
  );
  return [...summary.losing, ...discarded]
    .filter((one) => one !== winner)
    .sort((a, b) => a.mintedAt - b.mintedAt || a.label.localeCompare(b.label, 'en', { numeric: true }))
    .at(-1);
}

/** Returns the versions that the headline is about, oldest first: the current ones, and any that lose to them. */
export function featuredVersions(headline: VersionsHeadline, { key, summary }: KeyFacts): readonly VersionNode[] {
  const named = 'version' in headline ? headline.version : undefined;
  const falseSiblings = [...key.holders.values()].flatMap((holder) => holder.falseSiblings);
  const ids = new Set([...[...summary.siblings, ...summary.losing, named].map((one) => one?.id), ...falseSiblings]);

  const all = [...key.versions.values()];
  const featured = all.filter(({ id }) => ids.has(id));
  return featured.length > 0 ? featured : all.slice(-1);
}

/** Whether a write or a delete has been undone, or will be. In `cp`, ordering two overlapping writes loses neither. */
export const reportsLoss = (headline: VersionsHeadline): boolean =>
  headline.kind === 'lost' || headline.kind === 'resurrected' || (headline.kind === 'discarded' && !headline.byCounter);

/** Returns the nodes that store every sibling, as a replica or in hints. */
export function nodesWithAllSiblings({ key, siblings, nodes, hints }: KeyState): readonly NodeId[] {
  const stores = (node: NodeId, id: string) =>
    key?.holders.get(node)?.holds.includes(id) ||
    hints.some(({ holder, holds }) => holder === node && holds.includes(id));

  return [...new Set([...nodes, ...hints.map(({ holder }) => holder)])].filter((node) =>
    siblings.every(({ id }) => stores(node, id)),
  );
}

export function discardText({
  byCounter,
  isPending,
  version,
}: Extract<VersionsHeadline, { kind: 'discarded' }>): string {
  const rule = byCounter ? 'The higher counter' : 'Last-write-wins';
  return `${rule} ${isPending ? 'will discard' : 'discarded'} ${version.label}`;
}

/** Stands for the key's name, where the view puts its key chooser. */
export const KEY = '{key}';
const MAX_NAMED_NODES = 3;

export function versionsHeadlineText(headline: VersionsHeadline): string {
  switch (headline.kind) {
    case 'stale-read': {
      const read = headline.wentBack ? `read of ${KEY} went backwards: it` : `stale read of ${KEY}`;
      return `A ${read} returned ${headline.returned} and missed ${headline.missed}`;
    }
    case 'lost':
      return `An acknowledged write of ${KEY} is lost`;
    case 'gone':
      return `No node holds a version of ${KEY} any more`;
    case 'resurrected':
      return `A deleted value of ${KEY} is back`;
    case 'purging':
      return `The tombstone ${headline.version.label} of ${KEY} is being purged`;

    case 'false-siblings': {
      const { labels } = headline;
      return `${labels.length === 1 ? `${labels[0]} is a false sibling` : `${labels.length} versions are false siblings`} of ${KEY}`;
    }
    case 'siblings':
      return `${KEY} has ${headline.labels.length} siblings${headline.shareClock ? ', stored under one shared clock' : ': their writes were concurrent'}`;
    case 'discarded':
      return `${discardText(headline)} of ${KEY}`;

    case 'agree': {
      const { replicas, version } = headline;
      const held = `${version.value === undefined ? 'the tombstone ' : ''}${version.label}`;
      if (replicas === 1) return `The only replica of ${KEY} holds ${held}`;
      return `${replicas === 2 ? 'Both' : `All ${replicas}`} replicas of ${KEY} hold ${held}`;
    }
    case 'stale-replicas': {
      const { nodes, replicas, isDeleted } = headline;
      if (isDeleted) return `A deleted value of ${KEY} has outlived its tombstone`;

      const who = nodes.length > MAX_NAMED_NODES ? `${nodes.length} of ${replicas} nodes` : joinWithAnd(nodes);
      return `${who} ${nodes.length === 1 ? 'has a stale replica' : 'have stale replicas'} of ${KEY}`;
    }
    default:
      return assertUnreachable(headline);
  }
}
