// A conflict's version graph as a three-way diff: the base, each sibling's edits with their outcomes, and the result.

import { type ReactNode, useMemo } from 'react';
import type { MergeOutcome } from '../../../analysis/merging/checker/own-conflict';
import { excerptAroundDifference, locationText, valueText } from '../../../analysis/merging/model/diff';
import {
  type EditedPlace,
  type EditOutcome,
  editedPlaces,
  type SiblingEdit,
} from '../../../analysis/merging/model/edit-outcomes';
import { type Conflict, isArray, textOf } from '../../../analysis/merging/model/field';
import { sideName } from '../../../analysis/merging/model/intended';
import { literalText } from '../../../analysis/merging/model/tagged';
import type { Difference } from '../../../analysis/merging/values/differences';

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
  readonly title: string;
  readonly conflict: Conflict;
  readonly result: MergeOutcome;
  /** How the result differs from the expected value. Undefined if none is given. */
  readonly differences: readonly Difference[] | undefined;
  readonly isStale: boolean;
  /** Controls beside the title. */
  readonly children: ReactNode;
}

/** Orders the places: a needless loss, then a change that no side made, then a clash. 0 if every edit is kept. */
function severity({ kind, edits }: EditedPlace): number {
  const dropped = edits.filter(({ outcome }) => outcome === 'dropped').length;
  if (kind === 'duplicated' || (dropped > 0 && dropped === edits.length)) return 3;
  if (edits.length === 0) return 2;
  return dropped > 0 ? 1 : 0;
}

function outcomeWord({ kind, value, outcome, edits }: EditedPlace & SiblingEdit): string | undefined {
  if (outcome !== 'dropped') return outcome;
  if (value === undefined) return 'brought back';
  if (kind === 'order') return 'reordered';
  return edits.some((edit) => edit.outcome === 'kept') ? 'overruled' : 'lost';
}

export function ConflictGraph({ title, conflict, result, differences, isStale, children }: ConflictGraphProps) {
  const { base, siblings } = conflict;
  const places = useMemo(() => editedPlaces(conflict, 'value' in result ? result : undefined), [conflict, result]);
  const shown = places.toSorted((a, b) => severity(b) - severity(a)).slice(0, MAX_PLACES);
  const edits = places.flatMap((place) => place.edits);
  const losers = siblings.map((_, i) => edits.some(({ sibling, outcome }) => sibling === i && outcome === 'dropped'));
  const names = siblings.map((_, i) => sideName(i));

  const renderEdges = (isFork: boolean) => (
    <svg aria-hidden="true" className="block h-4 w-full shrink-0">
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
    <figure aria-label="Version graph" className={`flex min-h-0 flex-col text-xs ${isStale ? 'grayscale' : ''}`}>
      <figcaption className="mb-1 flex min-h-7 shrink-0 flex-wrap items-center justify-between gap-x-3 text-sm font-semibold wrap-anywhere">
        {title}
        {children}
      </figcaption>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <div tabIndex={0} className="min-h-0 overflow-auto">
        <div style={{ minWidth: `${8 * names.length}rem` }}>
          <div className="mx-auto w-5/6">
            <VersionBox name="base" whole={base} look="max-h-[max(4.5rem,11vh)] border-line bg-panel">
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
              const words = own.map(outcomeWord);
              return (
                <VersionBox key={name} name={name} whole={siblings[i]} look="border-warn bg-warn-soft">
                  {own.length === 0 && (
                    <p className="text-ink-2">No edits{shown.length < places.length && ' in these places'}.</p>
                  )}
                  {own.map(({ at, base: before, value, outcome }, row) => (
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
                          <span aria-hidden>{OUTCOMES[outcome].symbol}</span> {words[row]}
                        </span>
                      )}
                    </FieldValueDiff>
                  ))}
                </VersionBox>
              );
            })}
          </div>
          {places.length > MAX_PLACES && (
            <p className="mt-1 text-ink-2">
              Showing {MAX_PLACES} of {places.length} changes, with lost edits first.
            </p>
          )}
        </div>
      </div>
      {renderEdges(false)}
      <div className="mx-auto w-5/6 shrink-0">
        <ResultBox result={result} places={shown} differences={differences} />
      </div>
    </figure>
  );
}

interface ResultBoxProps extends Pick<ConflictGraphProps, 'result' | 'differences'> {
  readonly places: readonly EditedPlace[];
}

/** Lists the wrong paths first. An expected value alone decides which those are. */
function ResultBox({ result, places, differences }: ResultBoxProps) {
  const renderPlace = (place: EditedPlace) => {
    const { at, base, edits, merged, kind } = place;
    const lost = edits.find(({ outcome }) => outcome === 'dropped');
    const other = lost && textOf(base) === textOf(merged) ? lost.value : base;
    const { mark } = OUTCOMES[severity(place) > 0 && differences === undefined ? 'dropped' : 'kept'];
    return (
      <FieldValueDiff key={at} at={at} value={merged} other={other} absent="absent" mark={mark}>
        {kind === 'duplicated' && isArray(merged) ? (
          <span className="ml-auto font-medium text-bad">duplicated: {merged.length} copies</span>
        ) : (
          edits.length === 0 && <span className="ml-auto text-warn">no side changed this</span>
        )}
      </FieldValueDiff>
    );
  };

  return (
    <VersionBox
      name="result"
      whole={'value' in result ? result.value : undefined}
      look="max-h-[18vh] border-line bg-panel"
    >
      {'error' in result && <p className="text-bad">No result: {result.error}.</p>}
      {differences?.slice(0, MAX_PLACES).map(({ at, actual, expected }) => (
        <FieldValueDiff key={at} at={at} value={actual} other={expected} absent="absent" mark={OUTCOMES.dropped.mark}>
          <span className="ml-auto font-medium wrap-anywhere text-bad">
            <span aria-hidden>✗</span> expected {expected === undefined ? 'nothing' : valueText(expected, actual)}
          </span>
        </FieldValueDiff>
      ))}
      {'value' in result && !differences?.length && places.map(renderPlace)}
    </VersionBox>
  );
}

interface VersionProps {
  readonly name: string;
  /** The whole value, shown beside the name. */
  readonly whole: Conflict['base'];
  readonly look: string;
  readonly children: ReactNode;
}

function VersionBox({ name, whole, look, children }: VersionProps) {
  return (
    <div
      // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard
      tabIndex={0}
      className={`min-w-0 space-y-0.5 overflow-y-auto rounded-lg border-2 px-2 py-1 break-words ${look}`}
    >
      <p className="flex gap-2">
        <span className="shrink-0 font-semibold first-letter:uppercase">{name}</span>{' '}
        {typeof whole === 'object' && (
          <span className="truncate font-mono text-ink-2" title={literalText(whole)}>
            {valueText(whole)}
          </span>
        )}
      </p>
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
