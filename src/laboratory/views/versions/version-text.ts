// Text for a version's vector clock, value and origin.

import { joinWithAnd } from '#base/text/format-list.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import { byLabel, fateText } from '#simulator/trace/story/fate-text.ts';
import { valueLabel } from '#simulator/trace/text/value-label.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import { routeText } from '#simulator/trace/text/version-names.ts';
import type { KeyView, VersionNode } from '#simulator/trace/views/views.ts';
import { clockText } from '../../format/numbers';
import { valuePreviewText, vectorClockText } from '../../format/values';
import { versionLabelsText } from '../../selectors/key-summary';
import { countersText } from '../common/clock-counters';
import type { KeyModel } from './key-model';
import type { VersionStatus } from './version-status';

type Clock = VersionNode['clock'];

/** Returns the pointwise maximum of the clocks: the context of a put that has read them all. */
export function mergedClock(clocks: readonly Clock[]): Clock {
  const merged = new Map<string, Clock[number]>();
  for (const pair of clocks.flat()) {
    const known = merged.get(pair.actor);
    if (known === undefined || pair.counter > known.counter) merged.set(pair.actor, pair);
  }
  return [...merged.values()].sort((a, b) => (a.actor < b.actor ? -1 : 1));
}

export interface ShownClock {
  readonly clock: Clock;
  /** Set if the version is drawn as its context plus its dot. `clock` is then the context. */
  readonly dot?: VersionNode['dot'];
  /** The actors whose entries were dropped when the vector clock was truncated. */
  readonly dropped?: readonly string[];
  /** Set if this is the one plain clock of several siblings. */
  readonly isShared?: true;
}

/** Returns a version's clock as the replicas store it or, with `splitsDot`, its context and its dot. */
export function shownClock(
  { id, clock, dot, context, mintedAt }: VersionNode,
  { key, settings }: Pick<KeyModel, 'key' | 'settings'>,
  splitsDot: boolean,
): ShownClock {
  if (settings.versioning === 'plain') {
    const holder = [...key.holders.values()].find(({ holds }) => holds.length > 1 && holds.includes(id));
    if (holder !== undefined) return { clock: holder.clock, isShared: true };
  }
  const isOwnDot = ({ actor, counter }: Clock[number]) => actor === dot.actor && counter === dot.counter;
  const truncation = key.notes.find(
    (note) => note.kind === 'truncated' && note.at >= mintedAt && note.kept.some(isOwnDot),
  );
  const lost = truncation?.kind === 'truncated' ? truncation.dropped.map(({ actor }) => actor) : [];
  const dropped = lost.filter((actor) => clock.some((entry) => entry.actor === actor));
  const shown = splitsDot ? { clock: context, dot } : { clock };
  return dropped.length > 0 ? { ...shown, dropped } : shown;
}

const MAX_LABELS = 3;

/** Returns labels such as `D3 D4`, or a count if there are more than three. */
export const shortLabels = (key: KeyView, ids: readonly string[]): string =>
  ids.length > MAX_LABELS ? `${ids.length} siblings` : versionLabelsText(key, ids);

const valuesOf = ({ versions }: KeyView) => Array.from(versions.values(), ({ value }) => value);

/** Like `shortLabels`, but adds the value of a single version if it is a very short scalar: `D2 (12)`. */
export function labelsWithValue(key: KeyView, ids: readonly string[]): string {
  const version = ids.length === 1 ? key.versions.get(ids[0] ?? '') : undefined;
  const text = version && valuePreviewText(version.value);
  if (version === undefined || text === undefined || text.length > 7 || /^[[{]/.test(text))
    return shortLabels(key, ids);
  const value = versionLabel(key, version).text;
  return value === version.label ? value : `${version.label} (${value})`;
}

/** Returns CSS variables that scale an element's spacing and text sizes by `unit`. */
export const scaledTextVariables = (unit: number) => ({
  '--spacing': `${4 * unit}px`,
  '--text-xs': `${12 * unit}px`,
  '--text-sm': `${14 * unit}px`,
  fontSize: 13 * unit,
});

const STATUS_LABELS: Readonly<Record<VersionStatus, string>> = {
  current: 'current',
  sibling: 'one of several concurrent versions',
  'false-sibling': 'a false sibling (superseded, but the stored clock no longer shows that)',
  superseded: 'superseded',
  losing: 'still stored, but losing to another write',
  overruled: 'discarded in favour of another write',
  lost: 'lost',
  reaped: 'purged',
  unheld: 'held by no node',
};

/** A clock's cells in words. `actors` are the graph's columns, which show zeros too. */
export function describeClock({ clock, dot, isShared, dropped = [] }: ShownClock, actors: readonly string[]): string {
  const counters = countersText({ nodes: [...new Set([...actors, ...clock.map(({ actor }) => actor)])], clock });
  const truncation = dropped.length === 0 ? '' : ` Truncation dropped ${joinWithAnd(dropped)}.`;
  if (dot !== undefined) return `Context ${counters}, dot ${versionId(dot)}.${truncation}`;
  return `${isShared ? 'Shared' : 'Vector'} clock ${counters}.${truncation}`;
}

const SPOKEN_CHARACTERS = 80;

interface VersionHeading {
  readonly label: string | undefined;
  readonly parents: readonly VersionNode[];
  readonly writer: string;
  readonly tag: string | undefined;
}

/** The heading and value of a version's box, and the arrows that lead to it. Without labels, a value names its version. */
export function describeVersion(
  version: VersionNode,
  key: KeyView,
  { label, parents, writer, tag }: VersionHeading,
): string {
  const valueText = ({ value }: VersionNode) =>
    value === undefined ? 'deleted' : `“${valueLabel(value, valuesOf(key), SPOKEN_CHARACTERS)}”`;
  const heading = [label, valueText(version), writer && `written ${writer}`, tag];
  const names = parents.map((parent) => (label ? parent.label : valueText(parent)));

  return `${heading.filter(Boolean).join(', ')}.${names.length === 0 ? '' : ` Replaces ${joinWithAnd(names)}.`}`;
}

const MAX_SPOKEN_FIELDS = 6;

export function describeChangedFields(names: readonly string[]): string | undefined {
  if (names.length === 0) return undefined;
  return `Changes ${names.length > MAX_SPOKEN_FIELDS ? `${names.length} fields` : joinWithAnd(names)}.`;
}

export const isOrderedByTimestamp = ({ conflicts, consistency }: KeyModel['settings']): boolean =>
  conflicts === 'last-write-wins' && consistency !== 'cp';

/** "Via" always names the node that received a request. If that forwarded the write, the coordinator explains the clock. */
export const originOf = ({ via, coordinator }: VersionNode): string =>
  via === coordinator ? `via ${via}` : `coord. ${coordinator}`;

/** Says who wrote a version. Gives its timestamp if that decides, or else its clock and the versions that it replaced. */
export function originText(version: VersionNode, { key, settings }: KeyModel): string {
  const { request, client, clock, parents, writtenMs } = version;
  if (request === undefined) return '';

  const written = `Written${client === undefined ? '' : ` by ${client}`} ${routeText(version)}`;
  if (isOrderedByTimestamp(settings) && writtenMs !== undefined)
    return `${written} with the timestamp ${clockText(Math.round(writtenMs * 1000))}. The highest timestamp wins.`;

  const replaced = parents.flatMap((id) => key.versions.get(id) ?? []);
  const names = replaced.map((parent) => `${parent.label} [${vectorClockText(parent.clock)}]`);
  const replacing =
    names.length === 0 ? '' : `, replacing ${names.length > 2 ? `${names.length} siblings` : names.join(' and ')}`;
  return `${written} with the clock [${vectorClockText(clock)}]${replacing}.`;
}

/** Says what became of a version, in a sentence that starts with its label. */
export function describeFate(version: VersionNode, { fates, statusOf }: KeyModel): string {
  const fate = fates.get(version.id);
  const status = statusOf(version);
  if (fate === undefined || status === 'false-sibling') return `${version.label} is ${STATUS_LABELS[status]}.`;
  return fateText(fate, byLabel);
}
