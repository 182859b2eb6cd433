// One version in the graph: its label and writer, its vector clock, and its value.

import type { CSSProperties } from 'react';
import { itemChangesOf } from '../../../trace/facts/item-changes';
import type { ShortText } from '../../../trace/text/short-value';
import type { VersionNode } from '../../../trace/views/views';
import { MarkedText } from '../../components/marked-text';
import { useViewSelector } from '../../context/lab-context';
import { clockText } from '../../format/numbers';
import { valuePreviewText } from '../../format/values';
import { VERSION_LOOK, versionColourIndex, versionVariables } from '../../format/version-colours';
import { graceLeftUs, graceText } from '../../selectors/tombstones';
import { useHiddenParts } from '../../session/use-screen';
import { ClockText } from './clock-text';
import type { KeyModel } from './key-model';
import { describeFaultyMerge, isFaultyMerge, MarkedItems } from './marked-items';
import type { VersionStatus } from './version-status';
import { describeFate, describeVersion, type ShownClock } from './version-text';

export interface VersionBoxProps {
  readonly version: VersionNode;
  readonly model: KeyModel;
  readonly clock: ShownClock | undefined;
  readonly value: ShortText;
  readonly hasTimestamp: boolean;
  /** Whether to mark what the version did to its list of items. */
  readonly hasItems: boolean;
  /** Whether this version is the common ancestor of the last merge. */
  readonly isAncestor: boolean;
  readonly isCompared: boolean;
  readonly isPicked: boolean;
  readonly place: CSSProperties;
  readonly characters: number;
  readonly onPick: (version: VersionNode) => void;
}

const LOOKS: Readonly<Record<VersionStatus, string>> = {
  current: VERSION_LOOK,
  sibling: VERSION_LOOK,
  'false-sibling': `border-dashed ${VERSION_LOOK}`,
  superseded: 'border-line bg-panel',
  losing: 'border-dashed border-(--version) bg-panel',
  overruled: 'border-dashed border-bad bg-panel',
  lost: 'border-bad bg-bad-soft',
  reaped: 'border-dotted border-line-strong bg-panel',
  unheld: 'border-dotted border-line-strong bg-panel',
};
const TAGS: Partial<Readonly<Record<VersionStatus, string>>> = {
  'false-sibling': 'false sibling',
  losing: 'losing',
  overruled: 'lost',
  lost: 'lost',
};
const SHORT_TAGS: typeof TAGS = { ...TAGS, 'false-sibling': 'false' };

export function VersionBox({
  version,
  model,
  clock,
  value,
  hasTimestamp,
  hasItems,
  isAncestor,
  isCompared,
  isPicked,
  place,
  characters,
  onPick,
}: VersionBoxProps) {
  const hidden = useHiddenParts();
  const isNeutral = hidden.includes('status');
  const isPlain = hidden.includes('label') && hidden.includes('clock');
  const hasValue = version.value !== undefined && (value.text !== version.label || hidden.includes('label'));
  const status = model.statusOf(version);
  const changes = hasItems && hasValue ? itemChangesOf(model.key, version) : undefined;
  const look = changes && isFaultyMerge(changes) ? LOOKS.lost : LOOKS[isNeutral ? 'superseded' : status];

  const description = [
    isPlain
      ? `${valuePreviewText(version.value)}, written by ${version.client ?? 'a client'}.`
      : describeVersion(version, status, model.key),
    (status === 'losing' || status === 'overruled' || status === 'lost') && describeFate(version, model),
    changes && describeFaultyMerge(changes),
  ]
    .filter(Boolean)
    .join(' ');
  const tag = isAncestor ? 'ancestor' : (characters < 16 ? SHORT_TAGS : TAGS)[status];
  const isSibling = status === 'sibling' || status === 'false-sibling';

  return (
    <button
      type="button"
      aria-label={description}
      aria-pressed={isPicked}
      title={description}
      data-version={version.id}
      data-status={status}
      data-part={`version ${isSibling ? 'sibling' : status}${version.value === undefined ? ' tombstone' : ''}`}
      style={{ ...place, ...versionVariables(versionColourIndex(version.label)) }}
      className={`absolute flex flex-col justify-center rounded-lg border-2 px-1.5 text-left text-xs hover:border-ink-2 ${look} ${isPicked ? 'ring-3 ring-accent' : ''}`}
      onClick={() => onPick(version)}
    >
      <span className="flex w-full items-baseline justify-between gap-2">
        <span
          data-part="label"
          className={`shrink-0 rounded-sm font-semibold ${isCompared ? 'bg-(--version) px-1 text-bg' : 'text-(--version)'}`}
        >
          {version.label}
        </span>
        <span className={`truncate ${tag === undefined ? 'text-ink-2' : 'font-semibold'}`}>
          {tag ?? version.client}
        </span>
      </span>
      {clock !== undefined && <ClockText {...clock} characters={characters} />}
      {hasTimestamp && version.writtenMs !== undefined && (
        <span data-part="timestamp" className="w-full truncate font-mono">
          {characters >= 18 && <span className="font-sans text-ink-2">timestamp </span>}
          {clockText(Math.round(version.writtenMs * 1000))}
        </span>
      )}
      {changes ? (
        <MarkedItems text={value.text} changes={changes} />
      ) : (
        <span className={`w-full truncate font-mono text-(--version) ${status === 'overruled' ? 'line-through' : ''}`}>
          {version.value === undefined && <Tombstone version={version} model={model} status={status} />}
          {hasValue && (hidden.includes('change') ? value.text : <MarkedText short={value} />)}
        </span>
      )}
    </button>
  );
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
