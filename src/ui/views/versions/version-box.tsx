// One version in the graph: its label and writer, its vector clock, and its value or what it changed.
import { type CSSProperties, useContext } from 'react';
import type { VersionNode } from '../../../trace/views/views';
import { useViewSelector } from '../../context/lab-context';
import { clockText } from '../../format/numbers';
import { valuePreviewText } from '../../format/values';
import { lostWritesIn } from '../../selectors/key-notes';
import { graceLeftUs, graceText } from '../../selectors/tombstones';
import { HiddenParts } from '../common/view-frame';
import { ClockText } from './clock-text';
import type { KeyModel } from './key-model';
import type { Change } from './value-change';
import { CURRENT_LOOKS, type VersionStatus } from './version-status';
import { breakAtCommas, describeVersion, type ShownClock } from './version-text';

export interface VersionBoxProps {
  readonly version: VersionNode;
  readonly model: KeyModel;
  readonly clock: ShownClock | undefined;
  /** The full value, shown on its own line above the changes. Undefined if the box has no such line. */
  readonly value: string | undefined;
  readonly hasTimestamp: boolean;
  /** Whether the value wraps onto a second line. */
  readonly wraps: boolean;
  /** How the value differs from the version's parents. Undefined for a tombstone. */
  readonly changes: readonly Change[] | undefined;
  /** Whether this version is the common ancestor of the last merge. */
  readonly isAncestor: boolean;
  readonly isCompared: boolean;
  readonly isPicked: boolean;
  readonly place: CSSProperties;
  readonly characters: number;
  readonly onPick: (version: VersionNode) => void;
}

const LOOKS: Readonly<Record<VersionStatus, string>> = {
  ...CURRENT_LOOKS,
  'false-sibling': `border-dashed ${CURRENT_LOOKS.sibling}`,
  superseded: 'border-line bg-panel',
  overruled: 'border-dashed border-bad bg-panel',
  reaped: 'border-dotted border-line-strong bg-panel',
  unheld: 'border-dotted border-line-strong bg-panel',
};
const TAGS: Partial<Readonly<Record<VersionStatus, string>>> = { 'false-sibling': 'false sibling', overruled: 'lost' };
const TONES: Readonly<Record<Change['kind'], string>> = {
  added: 'text-ok',
  removed: 'text-bad',
  changed: '',
  value: '',
  note: 'font-sans text-ink-2',
};
const MAX_CHANGES = 8;

export function VersionBox({
  version,
  model,
  clock,
  value,
  hasTimestamp,
  wraps,
  changes,
  isAncestor,
  isCompared,
  isPicked,
  place,
  characters,
  onPick,
}: VersionBoxProps) {
  const hidden = useContext(HiddenParts) ?? [];
  const isNeutral = hidden.includes('status');
  const isPlain = hidden.includes('label') && hidden.includes('clock');
  const status = model.statusOf(version);
  const listed = changes?.slice(0, MAX_CHANGES) ?? [];
  const changed = listed.flatMap(({ kind, text }) => (kind === 'value' ? [] : text.slice(0, 80))).join(', ');
  const description = [
    isPlain
      ? `${valuePreviewText(version.value)}, written by ${version.client ?? 'a client'}.`
      : describeVersion(version, status),
    changed && `Change: ${changed}.`,
    lostWriteText(version, model),
  ]
    .filter(Boolean)
    .join(' ');
  const tag = isAncestor ? 'ancestor' : TAGS[status];
  const line = `w-full font-mono ${wraps ? 'line-clamp-2' : 'truncate'} ${status === 'overruled' ? 'line-through' : ''}`;
  const isSibling = status === 'sibling' || status === 'false-sibling';
  return (
    <button
      type="button"
      aria-label={description}
      aria-pressed={isPicked}
      title={description}
      data-version={version.id}
      data-status={status}
      data-part={`version ${isSibling ? 'sibling' : status}${changes === undefined ? ' tombstone' : ''}`}
      style={place}
      className={`absolute flex flex-col justify-center rounded-lg border-2 px-1.5 text-left text-xs hover:border-ink-2 ${LOOKS[isNeutral ? 'superseded' : status]} ${isPicked ? 'ring-3 ring-accent' : ''}`}
      onClick={() => onPick(version)}
    >
      <span className="flex w-full items-baseline justify-between gap-2">
        <span
          data-part="label"
          className={`shrink-0 rounded-sm font-semibold ${isCompared ? 'bg-accent px-1 text-accent-ink' : ''}`}
        >
          {version.label}
        </span>
        <span className={`truncate ${tag === undefined ? 'text-ink-2' : 'font-semibold'}`}>
          {(characters < 16 ? tag?.replace(' sibling', '') : tag) ?? version.client}
        </span>
      </span>
      {clock !== undefined && <ClockText {...clock} characters={characters} />}
      {hasTimestamp && version.writtenMs !== undefined && (
        <span data-part="timestamp" className="w-full truncate font-mono">
          {characters >= 18 && <span className="font-sans text-ink-2">timestamp </span>}
          {clockText(Math.round(version.writtenMs * 1000))}
        </span>
      )}
      {value !== undefined && <span className={line}>{wraps ? breakAtCommas(value) : value}</span>}
      <span className={line}>
        {changes === undefined && <Tombstone version={version} model={model} status={status} />}
        {listed.map(({ kind, text, part }, i) => (
          <span key={part ?? kind} className={TONES[kind]}>
            {i > 0 && ' '}
            {wraps ? breakAtCommas(text) : text.slice(0, 80)}
          </span>
        ))}
      </span>
    </button>
  );
}

function lostWriteText(version: VersionNode, { key, summary }: KeyModel): string | undefined {
  if (summary.losing.includes(version)) return `Loses to ${summary.siblings[0]?.label} once the replicas sync.`;
  return lostWritesIn(key).get(version.id);
}

/** Shows a tombstone's remaining grace period. Only this part of the graph re-renders as lab time passes. */
function Tombstone({
  version,
  model,
  status,
}: Pick<VersionBoxProps, 'version' | 'model'> & { readonly status: VersionStatus }) {
  const note = useViewSelector(({ at }) => {
    if (status !== 'current' && status !== 'sibling') return status === 'reaped' ? ' · purged' : '';
    const left = graceLeftUs(version, at, model.settings);
    return left > 0 ? ` · ${graceText(left)} left` : ' · grace expired';
  });
  return <span className="font-sans">✝ deleted{note}</span>;
}
