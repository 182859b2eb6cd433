// A conflict's version graph as a three-way diff: the base, each sibling's edits with their outcomes, and the result.
import type { ReactNode } from 'react';
import { siblingName } from '../../../analysis/merging/checker/report';
import { excerptAroundDifference, locationText } from '../../../analysis/merging/model/diff';
import {
  type EditedPlace,
  type EditOutcome,
  limitPreferringDropped,
} from '../../../analysis/merging/model/edit-outcomes';
import { type Conflict, textOf } from '../../../analysis/merging/model/field';
import { countOf } from '../../../base/text/count-of';
import { CURRENT_LOOKS } from '../../views/versions/version-status';

const MAX_PLACES = 12;

const OUTCOMES: Readonly<
  Record<EditOutcome, { readonly symbol: string; readonly colour: string; readonly mark: string }>
> = {
  kept: { symbol: '✓', colour: 'text-ok', mark: 'bg-ok/20' },
  combined: { symbol: '+', colour: 'text-ok', mark: 'bg-ok/20' },
  dropped: { symbol: '✗', colour: 'text-bad', mark: 'bg-bad/20' },
};
const NEUTRAL_MARK = 'bg-ink/10';

interface ConflictGraphProps {
  readonly label: string;
  readonly conflict: Conflict;
  readonly places: readonly EditedPlace[];
  readonly signature: string | undefined;
  /** The text to show when the merge gave no result. */
  readonly noResult: string | undefined;
}

export function ConflictGraph({
  label,
  conflict: { base, siblings },
  places,
  signature,
  noResult,
}: ConflictGraphProps) {
  const shown = limitPreferringDropped(places, MAX_PLACES);
  const edits = places.flatMap((place) => place.edits);
  const countOutcome = (outcome: EditOutcome) => edits.filter((edit) => edit.outcome === outcome).length;
  const losers = siblings.map((_, i) => edits.some(({ sibling, outcome }) => sibling === i && outcome === 'dropped'));
  const names = siblings.map((_, i) => siblingName(i, signature));
  const renderEdges = (isFork: boolean) => (
    <svg aria-hidden="true" className="block h-6 w-full">
      {names.map((name, i) => (
        <line
          key={name}
          x1="50%"
          x2={`${(100 * (i + 0.5)) / names.length}%`}
          y1={isFork ? 0 : '100%'}
          y2={isFork ? '100%' : 0}
          stroke={!isFork && losers[i] ? 'var(--bad)' : 'var(--ink-2)'}
          strokeWidth={1.5}
          strokeDasharray={!isFork && losers[i] ? '4 4' : undefined}
        />
      ))}
    </svg>
  );
  return (
    <figure aria-label={label} className="overflow-x-auto text-xs">
      <figcaption className="mb-2 text-sm font-medium">
        {countOf(edits.length, 'edit')}
        {noResult === undefined && edits.length > 0 && (
          <>
            : {countOutcome('kept')} kept, {countOutcome('combined')} combined,{' '}
            <span className={countOutcome('dropped') > 0 ? 'text-bad' : ''}>{countOutcome('dropped')} dropped</span>
          </>
        )}
      </figcaption>
      <div style={{ minWidth: `${8 * names.length}rem` }}>
        <div className="mx-auto w-3/4">
          <VersionBox name="base">
            {base === undefined
              ? 'Unknown. Every difference between the siblings counts as an edit.'
              : shown.map(({ at, base: value, edits: [edit], merged }) => (
                  <FieldValueDiff
                    key={at}
                    at={at}
                    value={value}
                    other={edit ? edit.value : merged}
                    absent="absent"
                    mark={NEUTRAL_MARK}
                  />
                ))}
          </VersionBox>
        </div>
        {renderEdges(true)}
        <div className="grid auto-cols-fr grid-flow-col gap-2">
          {names.map((name, i) => {
            const own = shown.flatMap((place) =>
              place.edits.filter(({ sibling }) => sibling === i).map((edit) => ({ ...place, ...edit })),
            );
            return (
              <VersionBox key={name} name={name} look={CURRENT_LOOKS.sibling}>
                {own.length === 0 && (
                  <p className="text-ink-2">No edits{shown.length < places.length && ' in these places'}.</p>
                )}
                {own.map(({ at, base: before, value, outcome }) => (
                  <FieldValueDiff
                    key={at}
                    at={at}
                    value={value}
                    other={before}
                    absent="removed"
                    mark={outcome ? OUTCOMES[outcome].mark : NEUTRAL_MARK}
                  >
                    {outcome && (
                      <span className={`ml-auto font-medium whitespace-nowrap ${OUTCOMES[outcome].colour}`}>
                        <span aria-hidden>{OUTCOMES[outcome].symbol}</span> {outcome}
                      </span>
                    )}
                  </FieldValueDiff>
                ))}
              </VersionBox>
            );
          })}
        </div>
        {renderEdges(false)}
        <div className="mx-auto w-3/4">
          <VersionBox name="merged">
            {noResult ??
              shown.map(({ at, base: before, edits: own, merged }) => {
                const lost = own.find(({ outcome }) => outcome === 'dropped');
                const other = lost && textOf(before) === textOf(merged) ? lost.value : before;
                const mark = OUTCOMES[lost || own.length === 0 ? 'dropped' : 'kept'].mark;
                return (
                  <FieldValueDiff key={at} at={at} value={merged} other={other} absent="absent" mark={mark}>
                    {own.length === 0 && <span className="ml-auto text-warn">no sibling changed this</span>}
                  </FieldValueDiff>
                );
              })}
          </VersionBox>
        </div>
        {places.length > MAX_PLACES && (
          <p className="mt-1 text-ink-2">
            Showing {MAX_PLACES} of {places.length} changes, with dropped edits first.
          </p>
        )}
      </div>
    </figure>
  );
}

interface VersionProps {
  readonly name: string;
  readonly look?: string;
  readonly children: ReactNode;
}

function VersionBox({ name, look = 'border-line bg-panel', children }: VersionProps) {
  return (
    <div className={`min-w-0 space-y-1 rounded-lg border-2 px-2 py-1.5 break-words ${look}`}>
      <p className="font-semibold first-letter:uppercase">{name}</p>
      {children}
    </div>
  );
}

interface PlaceProps {
  readonly at: string;
  readonly value: Conflict['base'];
  /** The parts of `value` that differ from `other` are highlighted. */
  readonly other: Conflict['base'];
  readonly absent: string;
  readonly mark: string;
  readonly children?: ReactNode;
}

function FieldValueDiff({ at, value, other, absent, mark, children }: PlaceProps) {
  const [before, changed, after] = value === undefined ? ['', absent, ''] : excerptAroundDifference(value, other);
  return (
    <p className="flex flex-wrap items-baseline gap-x-2">
      <span className="min-w-0 font-mono wrap-anywhere text-ink-2">{locationText(at)}</span>{' '}
      <span className={`min-w-0 wrap-anywhere ${value === undefined ? 'italic' : 'font-mono'}`}>
        {before}
        {changed !== '' && <mark className={`rounded-sm px-0.5 text-ink ${mark}`}>{changed}</mark>}
        {after}
      </span>{' '}
      {children}
    </p>
  );
}
