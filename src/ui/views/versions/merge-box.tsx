// The box after a key's siblings. Shows the coordinator's merge result, or the context that a put needs to replace them.
import type { CSSProperties } from 'react';
import type { KeyNote, VersionNode } from '../../../trace/views/views';
import { summaryText } from '../../format/values';
import { ClockText } from './clock-text';
import { breakAtCommas, mergedClock } from './version-text';

type MergeNote = Extract<KeyNote, { readonly kind: 'merged' }>;

interface MergeBoxProps {
  readonly place: CSSProperties;
  /** How many characters fit on a line. */
  readonly characters: number;
  /** Whether the merged value has two lines. */
  readonly wraps: boolean;
  readonly siblings: readonly VersionNode[];
  /** The automatic merge of exactly these siblings, if any. */
  readonly merge: MergeNote | undefined;
}

export function MergeBox({ place, characters, wraps, siblings, merge }: MergeBoxProps) {
  const frame = 'absolute flex flex-col justify-center rounded-lg border border-dashed px-1 text-center text-xs';
  if (merge === undefined)
    return (
      <div data-merge="open" data-part="next-put" style={place} className={`${frame} border-line-strong text-ink-2`}>
        <p>To replace {siblings.length === 2 ? 'both' : 'all'},</p>
        <p>put with context</p>
        <ClockText clock={mergedClock(siblings.map(({ clock }) => clock))} characters={characters} />
      </div>
    );
  const isMerged = merge.outcome === 'merged';
  const result = resultOf(merge);
  return (
    <div
      data-merge={merge.outcome}
      data-part="merge"
      title={result}
      style={place}
      className={`${frame} ${isMerged ? 'border-accent' : 'border-line-strong'}`}
    >
      <p className="truncate font-semibold">{isMerged ? `merged by ${merge.node}` : 'not merged'}</p>
      <p className={`${wraps ? 'line-clamp-2' : 'truncate'} ${isMerged ? 'font-mono' : 'text-warn'}`}>
        {wraps ? breakAtCommas(result) : result}
      </p>
    </div>
  );
}

function resultOf(merge: MergeNote): string {
  switch (merge.outcome) {
    case 'merged':
      return summaryText(merge.value);
    case 'conflict':
      return conflictText(merge);
    case 'no-ancestor':
      return 'no common ancestor';
    case 'failed':
      return 'the merge function failed';
    case 'too-many':
      return 'too many siblings';
  }
}

const conflictText = ({ conflicts }: MergeNote): string => {
  const [first] = conflicts;
  const path = first === undefined || first.path === '' ? 'the value' : first.path;
  return `${path} differs${conflicts.length > 1 ? ` +${conflicts.length - 1}` : ''}`;
};
