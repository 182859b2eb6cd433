// What a response contains. With `conflicts: 'merge'`, the client receives one merged value in place of the siblings.
import type { ValueSummary } from './event';

/** The value of a tombstone is undefined. */
interface Version {
  readonly value: ValueSummary | undefined;
}

interface Response {
  readonly siblings?: readonly Version[] | undefined;
  readonly merged?: Version | undefined;
}

const withoutTombstones = (versions: readonly Version[]): readonly ValueSummary[] =>
  versions.flatMap(({ value }) => value ?? []);

/** Returns the versions that the client received, including tombstones. */
export const returnedVersions = ({ siblings = [], merged }: Response): readonly Version[] =>
  merged === undefined ? siblings : [merged];

/** Returns the values that the client received. There are none if the key was not found. */
export const returnedValues = (response: Response): readonly ValueSummary[] =>
  withoutTombstones(returnedVersions(response));

/** Returns the values that the coordinator found, before any merge. */
export const siblingValues = ({ siblings = [] }: Response): readonly ValueSummary[] => withoutTombstones(siblings);
