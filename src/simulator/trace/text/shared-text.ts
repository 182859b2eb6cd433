// Formatting helpers shared by the event descriptions.

import { versionId } from '../events/causality';
import type {
  Clock,
  Dot,
  EventOf,
  LabEvent,
  QuorumOptions,
  Settings,
  SiblingSummary,
  ValueSummary,
} from '../events/event';

/** A sentence for each kind of these events. `who` names the event's source: its node, or the lab. */
export type Descriptions<Event extends Pick<LabEvent, 'kind'>> = {
  readonly [Kind in Event['kind']]: (event: EventOf<Kind>, who: string) => string;
};

const MAX_VALUE_CHARACTERS = 40;

/**
 * Formats a value, quoting strings. An undefined value is a tombstone. An event is described without its key's other
 * values, so a truncated value ends in the start of its digest, as in `valueLabel`.
 */
export function valueText(value: ValueSummary | undefined): string {
  if (value === undefined) return 'a tombstone';
  const isLong = value.preview.length > MAX_VALUE_CHARACTERS;
  const text = isLong ? `${value.preview.slice(0, MAX_VALUE_CHARACTERS - 1)}…` : value.preview;
  return `${value.type === 'string' ? `“${text}”` : text}${isLong ? ` #${value.digest.slice(0, 4)}` : ''}`;
}

/** Formats a clock as `[n1:2 n4:1]`. */
export const clockText = (clock: Clock): string => `[${clock.map((pair) => versionId(pair)).join(' ')}]`;

export const dotsText = (dots: readonly Dot[]): string => dots.map((dot) => versionId(dot)).join(', ');

export function siblingsText(siblings: readonly SiblingSummary[]): string {
  const ids = siblings.map((sibling) => versionId(sibling.dot)).join(', ');
  if (siblings.length === 0) return 'nothing';
  return siblings.length === 1 ? ids : `${siblings.length} siblings (${ids})`;
}

/** Returns a suffix such as ` (W=quorum, PW=2)`, or '' if the request does not override the cluster's quorums. */
export function quorumOptionsText(quorum: QuorumOptions = {}): string {
  const levels = Object.entries(quorum).map(([option, level]) => `${option.toUpperCase()}=${level}`);
  return levels.length === 0 ? '' : ` (${levels.join(', ')})`;
}

/** Names a design by what its quorums do. Without hinted handoff, `ap` uses no fallbacks, so its quorums are strict. */
export function designName({ consistency, hintedHandoff }: Pick<Settings, 'consistency' | 'hintedHandoff'>): string {
  if (consistency === 'cp') return 'linearizable';
  if (consistency === 'ca') return 'all replicas';
  return hintedHandoff ? 'sloppy quorum' : 'strict quorum';
}

/** Explains why a corrupt disk was not replaced automatically and what the user can do. */
export function explainDiskKept({ damage, lost }: Pick<EventOf<'DiskKept'>, 'damage' | 'lost'>): string {
  const why =
    lost.length === 0
      ? 'a write needs only one replica'
      : `${lost.join(', ')} lost data too, and anti-entropy has not completed since`;
  return `${damage}. Its disk may hold the only copy of some data, because ${why}: wipe it to accept the loss`;
}

/** Why a node writes under another actor ID, by the last mark in that ID. */
const ACTOR_REASONS: Readonly<Record<string, string>> = {
  '~': 'after it lost data on its disk',
  "'": 'after a stored record was unreadable',
  '@': 'after it handed keys to new owners',
  '+': 'acting as a fallback',
};

/** Explains each actor of a clock that is not a plain node name, such as `n1@1`. */
export function actorNotes(actors: readonly string[]): readonly string[] {
  return actors.flatMap((actor) => {
    const [, node, mark = ''] = /^([^~'@+]+).*([~'@+])/.exec(actor) ?? [];
    return node === undefined ? [] : `${actor} is ${node} ${ACTOR_REASONS[mark]}, with a new counter.`;
  });
}
