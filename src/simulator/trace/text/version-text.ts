// Describes version and hinted handoff events.
import { assertUnreachable } from '#base/assert.ts';
import type { HandoffEvent } from '#store/protocol/handoff/hint-events.ts';
import type { TimedDot, VersionEvent } from '#store/protocol/versions/version-events.ts';
import { versionId } from '../events/causality';
import type { EventOf, StoreCause } from '../events/event';
import { clockText, type Descriptions, dotsText, siblingsText, valueText } from './shared-text';
import { countText, timeSpanText } from './units';

const CAUSE_TEXT: { readonly [Cause in StoreCause]: string } = {
  coordinated: 'as its coordinator',
  replicated: 'as a replica',
  'read-repair': 'by read repair',
  'hint-delivery': 'from a hint',
  'anti-entropy': 'by anti-entropy',
  reaping: 'before a tombstone purge',
  recovered: 'recovered from its disk',
  streamed: 'streamed for its new ranges',
  rebuilt: 'rebuilt from another home replica',
  'handed-off': 'handed off by a node that no longer owns it',
};

export const VERSION_DESCRIPTIONS: Descriptions<VersionEvent> = {
  VersionMinted: (event, who) => {
    const effect = event.replaced.length === 0 ? 'replaces nothing' : `replaces ${dotsText(event.replaced)}`;
    return `${who} created ${versionId(event.dot)} of ${event.key} for ${event.request}: ${valueText(event.value)}, clock ${clockText(event.clock)}, ${effect}`;
  },
  VersionStored: (event, who) =>
    `${who} holds ${siblingsText(event.siblings)} of ${event.key} ${CAUSE_TEXT[event.cause]}, clock ${clockText(event.clock)}`,
  WriteOverruled: (event, who) => {
    const losers = event.losers.map(timedDotText).join(', ');
    return `${who} dropped ${losers} of ${event.key}: ${timedDotText(event.winner)} has the later timestamp (last write wins)`;
  },
  ClockTruncated: (event, who) =>
    `${who} truncated its ${event.kept.length + event.dropped.length}-entry vector clock of ${event.key}: dropped ${clockText(event.dropped)}, kept ${clockText(event.kept)}`,
  SiblingsMerged: describeMerge,
  ReadRepairSent: (event, who) => {
    if (event.had === undefined)
      return `${who} → ${event.to}: read repair of ${event.key}, chosen by the custom function`;
    return `${who} → ${event.to}: read repair of ${event.key}, because it had ${event.had === 'nothing' ? 'nothing' : 'an older version'}`;
  },
  RecordUnreadable: (event, who) => `${who} cannot read ${unreadableRecordText(event)}: ${event.reason}`,
  CopiesForgotten: (event, who) =>
    `${who} has lost data (${DATA_LOSS_TEXT[event.because]}): it serves no reads and creates no versions until it is rebuilt`,
  CopiesRebuilt: (event, who) =>
    `${who} has rebuilt its data: ${countText(event.keys, 'version set')} came from ${event.sources.join(', ')}`,
  DiskFull: (event, who) => `${who} has a full disk and is read-only until space is freed: ${event.reason}`,
  DiskHasRoom: (event, who) =>
    `${who} has disk space again after ${countText(event.attempts, 'failed attempt')}: it accepts writes`,
  KeyOverloaded: (event, who) =>
    `${who} has ${event.limit} updates of ${event.key} waiting for its disk: further updates are rejected`,
  KeyOverloadEnded: (event, who) =>
    `${who} has cleared its update backlog for ${event.key}: ${countText(event.refused, 'change')} ${event.refused === 1 ? 'was' : 'were'} rejected`,
};

function unreadableRecordText({ what, key }: EventOf<'RecordUnreadable'>): string {
  if (what === 'copy-behind') return key === '' ? 'its first record' : `the record after ${key}`;
  return `${what === 'copy' ? 'its replica' : 'a hint'} of ${key}`;
}

const DATA_LOSS_TEXT: Readonly<Record<EventOf<'CopiesForgotten'>['because'], string>> = {
  'disk-lost': 'its previous disk was lost',
  'log-cut': 'its log was truncated',
  unreadable: 'a record is unreadable',
};

const timedDotText = ({ dot, writtenMs }: TimedDot): string => `${versionId(dot)} (written at ${writtenMs} ms)`;

function describeMerge(event: EventOf<'SiblingsMerged'>, who: string): string {
  const { request, key, outcome, ancestor, merged, value, conflicts, problem } = event;
  const what = `${dotsText(merged)} of ${key} for ${request}`;
  const base = ancestor.length === 0 ? 'with no common ancestor' : `from their common ancestor ${dotsText(ancestor)}`;
  switch (outcome) {
    case 'merged':
      return `${who} merged ${what} ${base}: ${valueText(value)}`;
    case 'conflict': {
      const places = conflicts.map(({ path, ours, theirs }) => {
        const where = path === '' ? 'the value' : path;
        return `${where} is ${ours ?? 'gone'} in one sibling and ${theirs ?? 'gone'} in the other`;
      });
      return `${who} cannot merge ${what} ${base}: ${places.join('; ')}; the siblings stay`;
    }
    case 'no-ancestor':
      return `${who} cannot merge ${what}: their common ancestor is not available on this node; the siblings stay`;
    case 'too-many':
      return `${who} does not merge ${merged.length} siblings of ${key} for ${request}: they exceed the merge limit and are kept`;
    case 'failed':
      return `${who} cannot merge ${what} ${base}: the merge function failed (${problem ?? ''}); the siblings stay`;
    default:
      return assertUnreachable(outcome);
  }
}

export const HANDOFF_DESCRIPTIONS: Descriptions<HandoffEvent> = {
  HintStored: (event, who) =>
    `${who} stored a hint for ${event.owner}: ${siblingsText(event.siblings)} of ${event.key} (hints held: ${event.held})`,
  HintSent: (event, who) => {
    const attempt = event.attempt > 1 ? `, attempt ${event.attempt}` : '';
    return `${who} → ${event.owner}: hint for ${event.key} sent${attempt}`;
  },
  HintDeleted: (event, who) =>
    `${who} → ${event.owner}: hint for ${event.key} delivered and deleted (hints held: ${event.held})`,
  HintExpired: (event, who) =>
    `${who} dropped its hint of ${event.key} for ${event.owner}: it is ${timeSpanText(event.ageMs * 1000)} old, and ${event.heldBy.join(', ')} ${event.heldBy.length === 1 ? 'has' : 'have'} its versions (hints held: ${event.held})`,
  HintKept: (event, who) => {
    const primaries = event.primaries.length === 0 ? 'none' : `only ${event.primaries.join(', ')}`;
    return `${who} keeps its hint of ${event.key} for ${event.owner}, though it is ${timeSpanText(event.ageMs * 1000)} old: ${primaries} of the key's home replicas confirmed having its versions, and ${event.needed} must confirm (hints held: ${event.held})`;
  },
  HintLost: (event, who) =>
    `${who} has lost its hint of ${event.key} for ${event.owner}: the record is unreadable (hints held: ${event.held})`,
  HintRefused: (event, who) =>
    `${who} rejected a hint of ${event.key} for ${event.owner}: it holds ${event.held} of at most ${event.limit} hints`,
  HintsRecovered: (event, who) => {
    const owners = [...new Set(event.hints.map((hint) => hint.owner))].join(', ');
    return `${who} found ${countText(event.hints.length, 'hint')} on its disk${owners === '' ? '' : ` for ${owners}`}`;
  },
};
