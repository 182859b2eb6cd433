// Statements about what happens to data after its request has ended: losses, discards, purges and resurrections.
import type { NodeId } from '#base/ids.ts';
import { countText, timeSpanText } from '../../text/units';
import { type KeyName, type Named, type Wording, writeText } from './terms';
import { agree, clientText, nodesText } from './wording';

type Nodes = readonly NodeId[];

/** What became of the tombstone of a deleted value that has come back. */
export type Undone = 'purged' | 'lost';

/** The clock of a write's coordinator, which reversed the order of two writes. */
export interface Skew {
  readonly node: NodeId;
  readonly ms: number;
}

type AcknowledgedWrite = {
  readonly client: string | undefined;
  readonly key: KeyName;
  readonly version: Named;
};

/** An attempt that made a version `lateUs` after its client had given up on it. `isRepeat`: another attempt had made one. */
export type LateAttempt = { readonly version: Named; readonly lateUs: number; readonly isRepeat: boolean };

/** An acknowledged write that no node of the ring stores, or that lost to the timestamp of `by`. */
export type LostWrite = {
  readonly version: Named;
  readonly fate: 'lost' | 'discarded';
  readonly by: Named | undefined;
};

const NO_COPY = 'no node in the ring has a copy';

export const FATE_WORDINGS = {
  'write-lost': (write: AcknowledgedWrite & { isKeyNamed: boolean }) => [
    ...(write.isKeyNamed ? [`${ownText(write)} for ${write.key.text} is lost: ${NO_COPY}.`] : []),
    `${ownText(write)} is lost: ${NO_COPY}.`,
    `An acknowledged write is lost: ${NO_COPY}.`,
  ],
  'write-discarded': (write: AcknowledgedWrite & { by: Named | undefined; isCp: boolean }) => {
    const rule = write.isCp ? 'cp' : 'Last-write-wins';
    return [
      `${rule} discards ${ownText(write)}, because ${winnerText(write.by)} has a later timestamp.`,
      `${rule} discards an acknowledged ${operationText(write)}, because another write has a later timestamp.`,
    ];
  },
  'discard-explained': ({ version, by, skew }: { version: Named; by: Named | undefined; skew: Skew }) => [
    `In fact ${writeText(version)} was written after ${winnerText(by)}, but ${skewText(skew)}.`,
    `In fact the discarded write was the later one, but ${skewText(skew)}.`,
  ],
  'write-recovered': ({ version, holders }: { version: Named; holders: Nodes }) =>
    `A copy on ${nodesText(holders)} brings back ${writeText(version)} after all.`,
  'write-duplicated': (write: { client: string | undefined; op: 'put' | 'delete'; coordinators: Nodes }) =>
    `The retry has duplicated ${clientText(write.client)}’s ${write.op}: ${duplicatesText(write.coordinators)}.`,

  'late-attempt': (attempt: LateAttempt) => `An abandoned attempt to write ${lateAttemptText(attempt, 'takes')}.`,

  'tombstone-purged': purgeText,
  'key-resurrected': (value: { key: KeyName; version: Named; holders: Nodes; tombstone: Undone }) => [
    `The deleted ${value.version.text} returns as the value of ${value.key.text} from ${nodesText(value.holders)}, because ${undoneText(value.tombstone)}.`,
    `The deleted ${value.key.text} returns, because ${undoneText(value.tombstone)}.`,
  ],
  'resurrection-spread': ({ node, version }: { node: NodeId; version: Named }) =>
    `The deleted ${version.text} spreads to ${node}, which had purged its tombstone.`,
  'hint-destroyed': hintDestroyedText,
};

const duplicatesText = (coordinators: Nodes): string =>
  new Set(coordinators).size === 1
    ? `${coordinators[0]} has made another version of it`
    : `${coordinators.join(' and ')} have each made a version of it`;

const operationText = ({ key, version }: AcknowledgedWrite): string =>
  `${version.digest === undefined ? 'delete' : 'put'} of ${key.text}`;

const ownText = (write: AcknowledgedWrite): string =>
  `${clientText(write.client)}’s acknowledged ${write.version.digest === undefined ? operationText(write) : write.version.text}`;

export const lateAttemptText = ({ version, lateUs, isRepeat }: LateAttempt, verb: string): string =>
  `${version.text} ${verb} effect${isRepeat ? ' again' : ''}, ${timeSpanText(lateUs)} after its client gave up`;

const winnerText = (by: Named | undefined): string => (by === undefined ? 'another write' : writeText(by));

export const undoneText = (tombstone: Undone): string => `its tombstone was ${tombstone}`;

export const skewText = ({ node, ms }: Skew): string =>
  `${node}’s clock was ${timeSpanText(Math.round(Math.abs(ms) * 1000))} ${ms > 0 ? 'ahead' : 'behind'}`;

export function lostWriteText({ version, fate, by }: LostWrite): string {
  const name = version.text.replace(/^the /, 'The ');
  if (fate === 'lost') return `${name} is lost: ${NO_COPY}.`;
  return `${name} was discarded: ${by === undefined || by.text === version.text ? 'another write' : by.text} has a later timestamp.`;
}

/** `behind` are the nodes that still hold a value of the key when a tombstone is purged without confirmation. */
function purgeText(purge: { node: NodeId; key: KeyName; isConfirmed: boolean; behind: Nodes }): Wording {
  const { node, key, isConfirmed, behind } = purge;
  const purges = `${node} purges the tombstone of ${key.text}`;
  const risk = behind.length > 0 ? `, although ${nodesText(behind)} still ${agree(behind, 'has', 'have')} a value` : '';
  const why = isConfirmed
    ? ': its grace period is over and every replica has confirmed it'
    : ` after its grace period${risk}`;
  return [`${purges}${why}.`, `${purges}.`];
}

/** `key` is set if there was only one hint. */
function hintDestroyedText(hints: {
  node: NodeId;
  cause: 'wipe' | 'corruption' | 'import';
  count: number;
  key: KeyName | undefined;
  owners: Nodes;
}): Wording {
  const { node, cause, count, key, owners } = hints;
  const what = key === undefined ? countText(count, 'hint') : `hint of ${key.text}`;
  const destroys = `The ${cause} destroys ${node}’s ${what} for ${nodesText(owners)}`;
  return [`${destroys}, so ${node} can never deliver ${count === 1 ? 'it' : 'them'}.`, `${destroys}.`];
}
