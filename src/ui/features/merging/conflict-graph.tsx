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
  /** Controls beside the title. */
  readonly children: ReactNode;
}

const isWrong = ({ kind, edits }: EditedPlace): boolean =>
  kind === 'duplicated' || edits.some(({ outcome }) => outcome === 'dropped');

function outcomeWord({ kind, value, outcome }: EditedPlace & SiblingEdit): string | undefined {
  if (outcome !== 'dropped') return outcome;
  return value === undefined ? 'brought back' : kind === 'order' ? 'reordered' : 'lost';
}

export function ConflictGraph({ title, conflict, result, children }: ConflictGraphProps) {
  const { base, siblings } = conflict;
  const places = useMemo(() => editedPlaces(conflict, 'value' in result ? result : undefined), [conflict, result]);
  const shown =
    places.length > MAX_PLACES
      ? places.toSorted((a, b) => Number(isWrong(b)) - Number(isWrong(a))).slice(0, MAX_PLACES)
      : places;
  const edits = places.flatMap((place) => place.edits);
  const losers = siblings.map((_, i) => edits.some(({ sibling, outcome }) => sibling === i && outcome === 'dropped'));
  const names = siblings.map((_, i) => sideName(i));
  const renderEdges = (isFork: boolean) => (
    <svg aria-hidden="true" className="block h-5 w-full">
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
    <figure aria-label="Version graph" className="overflow-x-auto text-xs">
      <figcaption className="mb-1.5 flex min-h-7 flex-wrap items-center justify-between gap-x-3 text-sm font-semibold wrap-anywhere">
        {title}
        {children}
      </figcaption>
      <div style={{ minWidth: `${8 * names.length}rem` }}>
        <div className="mx-auto w-3/4">
          <VersionBox name="base" whole={base}>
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
        {renderEdges(false)}
        <div className="mx-auto w-3/4">
          <VersionBox name="result" whole={'value' in result ? result.value : undefined}>
            {'error' in result && <p className="text-bad">No result: {result.error}.</p>}
            {'value' in result &&
              shown.map((place) => {
                const { at, base: before, edits: own, merged, kind } = place;
                const lost = own.find(({ outcome }) => outcome === 'dropped');
                const other = lost && textOf(before) === textOf(merged) ? lost.value : before;
                const mark = OUTCOMES[isWrong(place) || own.length === 0 ? 'dropped' : 'kept'].mark;
                return (
                  <FieldValueDiff key={at} at={at} value={merged} other={other} absent="absent" mark={mark}>
                    {kind === 'duplicated' && isArray(merged) ? (
                      <span className="ml-auto font-medium text-bad">duplicated: {merged.length} copies</span>
                    ) : (
                      own.length === 0 && <span className="ml-auto text-warn">no side changed this</span>
                    )}
                  </FieldValueDiff>
                );
              })}
          </VersionBox>
        </div>
        {places.length > MAX_PLACES && (
          <p className="mt-1 text-ink-2">
            Showing {MAX_PLACES} of {places.length} changes, with lost edits first.
          </p>
        )}
      </div>
    </figure>
  );
}

interface VersionProps {
  readonly name: string;
  /** The whole value, shown beside the name. */
  readonly whole: Conflict['base'];
  readonly look?: string;
  readonly children: ReactNode;
}

function VersionBox({ name, whole, look = 'border-line bg-panel', children }: VersionProps) {
  return (
    <div className={`min-w-0 space-y-1 rounded-lg border-2 px-2 py-1.5 break-words ${look}`}>
      <p className="flex gap-2">
        <span className="shrink-0 font-semibold first-letter:uppercase">{name}</span>{' '}
        {typeof whole === 'object' && (
          <span className="truncate font-mono text-ink-2" title={JSON.stringify(whole)}>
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
