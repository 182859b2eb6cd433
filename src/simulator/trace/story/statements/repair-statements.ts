// Statements about the ways in which replicas catch up: hinted handoff, read repair and anti-entropy.
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { countText, sizeText } from '../../text/units';
import { type KeyName, type Named, versionsText, type Wording, writeText } from './terms';
import { agree, nodesText } from './wording';

type Nodes = readonly NodeId[];
type Versions = readonly Named[];
type Hint = { readonly node: NodeId; readonly owner: NodeId };
type Pair = { readonly node: NodeId; readonly peer: NodeId };

export type Obstacle = 'down' | 'cut' | 'paused';

/** What a read found about the replicas that it repairs, for one replica and for several. */
const FINDINGS = {
  stale: ['is stale', 'are stale'],
  losing: ['has a losing version', 'have losing versions'],
  sibling: ['lacks a sibling', 'each lack a sibling'],
  differs: ['differs from the merged result', 'differ from the merged result'],
  unknown: ['may be stale', 'may be stale'],
} as const;

export type Finding = keyof typeof FINDINGS;

const SOURCES = { 'hint-delivery': 'the hint', 'read-repair': 'read repair', 'anti-entropy': 'the exchange' };

export const REPAIR_WORDINGS = {
  'hint-stored': hintStoredText,
  'hint-retried': ({ node, owner, obstacle }: Hint & { obstacle: Obstacle | 'full' }) => {
    const why = {
      cut: 'the link is cut',
      full: `${owner}’s disk is full`,
      down: `${owner} is down`,
      paused: `${owner} is paused`,
    };
    return `${node} tries to deliver its hint to ${owner}, but ${why[obstacle]}, so it keeps the hint.`;
  },
  'hint-sent': (hint: Hint & { key: KeyName; versions: Versions | undefined; isOutdated: boolean }) => {
    const { node, owner, key, versions, isOutdated } = hint;
    const kept = isOutdated ? 'an old hint, which a later write has replaced' : 'the hint that it kept';
    return [...(versions === undefined ? [] : [`${kept}: ${versionsText(versions)}`]), `its hint for ${key.text}`].map(
      (what) => `${node} can reach ${owner}, so it hands over ${what}.`,
    );
  },
  'hint-deleted': ({ node, owner }: Hint) => `${owner} has acknowledged the hint, so ${node} deletes it.`,
  'hint-dropped': ({ node, owner, key, because }: Hint & { key: KeyName; because: 'unreadable' | 'expired' }) =>
    `${node} drops its hint of ${key.text} for ${owner}, because it ${because === 'expired' ? 'has expired' : 'is unreadable'}.`,

  'read-repair-sent': readRepairText,
  'replica-repaired': replicaRepairedText,
  'siblings-stored': ({ node, versions }: { node: NodeId; versions: Versions }) =>
    [versionsText(versions), `${versions.length} versions`].map(
      (what) => `${node} now has ${what}. It keeps ${versions.length > 2 ? 'them all' : 'both as siblings'}.`,
    ),
  'outdated-stored': ({ node, version, by, isNew }: { node: NodeId; version: Named; by: Named; isNew: boolean }) => {
    const has = `${node} ${isNew ? 'receives' : 'still has'} an outdated`;
    return [
      `${has} copy, ${version.text}: ${writeText(by)} replaced it, but ${node} lacks that write.`,
      `${has} value, and lacks the write that replaced it.`,
    ];
  },

  'merkle-roots-agree': (pair: Pair) =>
    `${pairText(pair)} have equal root hashes for one range, so it needs no repair.`,
  'merkle-roots-differ': (pair: Pair) =>
    `${pairText(pair)} compare Merkle root hashes, which summarise the keys they share. The hashes differ, so some key differs.`,
  'merkle-all-agree': (repair: Pair & { ranges: number }) =>
    `${pairText(repair)} compare the root hashes of ${countText(repair.ranges, 'shared range')}. They match, so no key is sent.`,
  'merkle-level': levelText,
  'merkle-keys-found': keysFoundText,
  'merkle-repaired': (round: Pair & { repairs: number; hashes: number; sentBytes: number; fullCopyBytes: number }) => {
    const { repairs, hashes, sentBytes, fullCopyBytes } = round;
    const saving =
      sentBytes < fullCopyBytes ? `: ${sizeText(sentBytes)} sent, instead of all ${sizeText(fullCopyBytes)}` : '';
    return `${pairText(round)} made ${countText(repairs, 'repair')} by comparing ${countText(hashes, 'hash', 'hashes')}${saving}.`;
  },
  'merkle-overtaken': (round: Pair & { holder: NodeId | undefined; owner: NodeId }) =>
    `${round.holder === undefined ? 'A' : `${round.holder}’s`} hint reached ${round.owner} first, so ${pairText(round)} found nothing left to repair.`,
  'merkle-abandoned': ({ node, peer }: Pair) => `${peer} stops responding, so ${node} abandons the comparison.`,

  'datacenter-behind': ({
    regions,
  }: {
    regions: readonly { readonly dc: string; readonly keys: readonly string[] }[];
  }) => {
    const clauses = regions.map(({ dc, keys }, i) =>
      i === 0
        ? `${dc} lacks acknowledged writes to ${countText(keys.length, 'key')}`
        : `${dc} lacks writes to ${countText(keys.length, 'key')}`,
    );
    return [`${joinWithAnd(clauses)}.`, `${clauses[0]}.`];
  },
  'datacenter-caught-up': ({ dc }: { dc: string }) => `${dc} has the surviving writes that it missed.`,
};

/** `cause` is set if the picture does not show why there is a hint: the owner has the write, or its fault is over. */
function hintStoredText(hint: Hint & { versions: Versions; cause: 'unacknowledged' | 'healed' | undefined }): Wording {
  const { node, owner, cause } = hint;
  const what = versionsText(hint.versions);
  const explained = {
    unacknowledged: `${owner} has ${what}, but the coordinator got no acknowledgement in time, so ${node} keeps a hint.`,
    healed: `${owner} was unreachable earlier, so ${node} keeps ${what} as a hint for it.`,
  };
  const plain = [what, 'the write'].map((each) => `${node} keeps ${each} as a hint, to deliver it to ${owner} later.`);
  return cause === undefined ? plain : [explained[cause], ...plain];
}

/** `held` is what a single stale replica responded with, and `sent` is the merged result, if the trace shows it. */
function readRepairText(repair: {
  node: NodeId;
  to: Nodes;
  finding: Finding;
  areEmpty: boolean;
  held: Versions | undefined;
  sent: Versions | undefined;
}): Wording {
  const { node, to, finding, areEmpty, held, sent } = repair;
  const action = (what: string) =>
    `so ${node} ${to.length === 1 && to[0] === node ? 'updates itself' : `sends ${agree(to, 'it', 'them')} ${what}`} (read repair).`;
  const found = `${nodesText(to)} ${areEmpty ? `${agree(to, 'has', 'have')} no value` : FINDINGS[finding][to.length === 1 ? 0 : 1]}`;
  const heldText = (versions: Versions) =>
    `${finding === 'sibling' ? `${to[0]} has` : `${found}, with`} only ${versionsText(versions)}`;

  return [...(sent === undefined ? [] : [versionsText(sent)]), 'what it read'].flatMap((what) => [
    ...(held === undefined ? [] : [`The read found that ${heldText(held)}, ${action(what)}`]),
    `The read found that ${found}, ${action(what)}`,
    `${nodesText(to)} ${finding === 'unknown' ? 'may have been' : agree(to, 'was', 'were')} behind, ${action(what)}`,
  ]);
}

/**
 * `replaced` is set if one version took the place of others. `missed` is set if it descends from them, and gives what
 * kept its write from the node, if a fault did.
 */
function replicaRepairedText(repair: {
  node: NodeId;
  key: KeyName;
  by: keyof typeof SOURCES;
  versions: Versions;
  isUnchanged: boolean;
  replaced: Versions | undefined;
  missed: Obstacle | 'unknown' | undefined;
}): Wording {
  const { node, key, by, isUnchanged, replaced, missed } = repair;
  const versions = versionsText(repair.versions);
  if (isUnchanged)
    return [versions, 'what it has'].map((what) => `${node} keeps ${what}: nothing from ${SOURCES[by]} replaces it.`);

  const now = `From ${SOURCES[by]}, ${node} now has ${versions}`;
  const plain = [`${now}.`, `From ${SOURCES[by]}, ${node} updates ${key.text}.`];
  if (replaced === undefined) return plain;

  const write = `write of ${versions}, which now replaces ${versionsText(replaced)}.`;
  const fault = missed === 'cut' ? 'cut off' : missed;
  return [
    ...(missed === undefined || missed === 'unknown' ? [] : [`${node} was ${fault} and missed the ${write}`]),
    ...(missed === undefined ? [] : [`${node} had missed the later ${write}`]),
    `${now} in place of ${versionsText(replaced)}.`,
    ...plain,
  ];
}

const pairText = ({ node, peer }: Pair): string =>
  nodesText([node, peer].sort((a, b) => a.localeCompare(b, 'en', { numeric: true })));

function levelText(comparison: {
  level: number;
  differing: number;
  compared: number;
  empty: number;
  isLast: boolean;
}): string {
  const { level, differing, compared, empty, isLast } = comparison;
  if (differing !== 1 || compared !== 2)
    return `Level ${level}: ${differing} of ${compared} hashes ${differing === 1 ? 'differs' : 'differ'}.`;
  if (isLast) return `Level ${level}: one bucket, the smallest group, differs, so they compare its keys.`;
  if (empty === 1)
    return `Level ${level}: one half is empty on both replicas, so they follow the other, which differs.`;
  return level === 1
    ? 'Level 1: they split the keys into two groups, and skip the group whose hashes match.'
    : `Level ${level}: they split the differing group, and skip the matching half.`;
}

/** `count` is undefined while the keys of other buckets are still being compared. */
function keysFoundText(found: Pair & { example: KeyName; count: number | undefined }): string {
  const { example, count } = found;
  const what =
    count === undefined
      ? `several keys differ, such as ${example.text}, so they exchange just those`
      : count === 1
        ? `only ${example.text} differs, so they exchange just that key`
        : `${count} keys differ, so they exchange just those`;
  return `${pairText(found)} find that ${what}.`;
}
