// A conflict's version graph as a three-way diff: the base, each sibling's edits with their outcomes, and the result.

import { type ReactNode, useMemo } from 'react';
import {
  fateOfChange,
  fateOfDropped,
  findingsAt,
  type MergeOutcome,
  rankOf,
} from '../../../analysis/merging/checker/own-conflict';
import { excerptAroundDifference, locationText, valueText } from '../../../analysis/merging/model/diff';
import {
  type EditedPlace,
  type EditOutcome,
  editedPlaces,
  type SiblingEdit,
  valueAt,
} from '../../../analysis/merging/model/edit-outcomes';
import { type Conflict, isArray, ROOT, textOf } from '../../../analysis/merging/model/field';
import { sideName } from '../../../analysis/merging/model/intended';
import type { ModelSpec } from '../../../analysis/merging/model/model-spec';
import { literalText } from '../../../analysis/merging/model/tagged';
import { terminated } from '../../../analysis/merging/model/text-changes';
import { diffText } from '../../../analysis/merging/model/text-diff';
import { hasLines } from '../../../analysis/merging/model/text-edits';
import type { Difference } from '../../../analysis/merging/values/differences';
import { TextDiff, type TextRemark } from './text-diff';
import { withVisibleSpace } from './text-lines';

const MAX_PLACES = 12;
/** The base and the result list only the most serious places, so that the siblings get the room. */
const MAX_SUMMARY_ROWS = 4;
/** With more changes than this, the text stays small so that they fit. */
const MAX_ROOMY_PLACES = 5;
const NEUTRAL_MARK = 'bg-ink/10';

const OUTCOMES: Readonly<
  Record<EditOutcome, { readonly symbol: string; readonly colour: string; readonly mark: string }>
> = {
  kept: { symbol: '✓', colour: 'text-ok', mark: 'bg-ok/20' },
  combined: { symbol: '+', colour: 'text-ok', mark: 'bg-ok/20' },
  dropped: { symbol: '✗', colour: 'text-bad', mark: 'bg-bad/20' },
  unresolved: { symbol: '!', colour: 'text-warn', mark: NEUTRAL_MARK },
  unknown: { symbol: '?', colour: 'text-ink-2', mark: NEUTRAL_MARK },
};

interface ConflictGraphProps {
  readonly title: string;
  readonly conflict: Conflict;
  readonly result: MergeOutcome;
  /** The result with the differences that are only notes. */
  readonly unsettled: MergeOutcome;
  /** How the result differs from the expected value. Undefined if none is given. */
  readonly differences: readonly Difference[] | undefined;
  readonly model: ModelSpec;
  readonly isStale: boolean;
  /** True if the result may not be the function's fault, so that no edit is marked. */
  readonly isDoubtful: boolean;
  /** Controls beside the title. */
  readonly children: ReactNode;
}

/** Orders places as the headline orders their findings. A place without any comes last. */
const rankOfPlace = (place: EditedPlace): number => Math.min(Number.MAX_VALUE, ...findingsAt(place).map(rankOf));

function markOfResult(place: EditedPlace): string {
  const findings = findingsAt(place);
  if (findings.length === 0) return OUTCOMES.kept.mark;
  return findings.every(({ fate }) => fate === 'unexplained' || fate === 'left unresolved')
    ? NEUTRAL_MARK
    : OUTCOMES.dropped.mark;
}

function outcomeWord(edit: EditedPlace & SiblingEdit): string | undefined {
  if (edit.outcome === 'unknown') return 'cannot judge';
  if (edit.outcome === 'unresolved') return 'left unresolved';
  return edit.outcome === 'dropped' ? fateOfDropped(edit, edit) : edit.outcome;
}

function remarkOf(outcome: EditOutcome, words: string | undefined): TextRemark {
  const { symbol, colour, mark } = OUTCOMES[outcome];
  return { text: `${symbol} ${words}`, colour, mark, isWrong: outcome === 'dropped' };
}

/** What became of each of a side's changes to a text. If the side lost any, only those that the result shows are kept. */
function changeRemarks({ text, sibling, outcome, merged }: EditedPlace & SiblingEdit): readonly TextRemark[] {
  if (outcome !== 'dropped') return [];

  return (text?.changes ?? []).flatMap((change) => {
    const { from, loss, newPhrase } = change;
    if (change.sibling !== sibling) return [];
    if (loss !== undefined) return { from, ...remarkOf('dropped', fateOfChange(change)) };
    const isShown = newPhrase !== undefined && typeof merged === 'string' && merged.includes(newPhrase);
    return isShown ? { from, ...remarkOf('kept', 'kept') } : [];
  });
}

/** Marks the lines of a merged text at which a side's change is missing, or words that no side removed. */
function lossRemarks({ base, merged, text, edits }: EditedPlace): readonly TextRemark[] {
  const { changes = [], missingWord, repeatedLine } = text ?? {};
  const lost = changes.flatMap(({ sibling, line = 1, loss, removed, added }) => {
    if (loss === undefined || !edits.some((one) => one.sibling === sibling && one.outcome === 'dropped')) return [];
    if (removed === '' && added.endsWith('\n') && line > 1)
      return { line: line - 1, ...remarkOf('dropped', `${sideName(sibling)}’s new line is missing after this`) };
    return { line, ...remarkOf('dropped', `${sideName(sibling)} ${added === '' ? 'removed' : 'changed'} text here`) };
  });
  if (typeof base !== 'string' || typeof merged !== 'string' || !(missingWord ?? repeatedLine)) return lost;

  const unasked = diffText(terminated(base), terminated(merged)).filter(({ from, to, added }) =>
    changes.every((one) => one.from !== from || one.to !== to || one.added !== added),
  );
  return [
    ...lost,
    ...unasked.map(({ from, to, added }) => ({
      from,
      ...remarkOf('dropped', added === '' ? `lacks ${quoteText(base.slice(from, to))}` : 'no side wrote this'),
    })),
  ];
}

const quoteText = (text: string): string => valueText(withVisibleSpace(text.trim() || text));

function expectedRemarks(expected: Conflict['base'], actual: Conflict['base']): readonly TextRemark[] {
  if (typeof expected !== 'string' || typeof actual !== 'string') return [];

  const wanted = terminated(expected);
  return diffText(wanted, terminated(actual)).map(({ from, to }) => ({
    from,
    ...remarkOf('dropped', from === to ? 'not expected' : `expected ${quoteText(wanted.slice(from, to))}`),
  }));
}

/** True for values that are drawn as lines. */
const isText = (value: Conflict['base'], other: Conflict['base']): value is string =>
  typeof value === 'string' && (hasLines(value) || hasLines(other));

function EditRow({ edit }: { readonly edit: EditedPlace & SiblingEdit }) {
  const { at, base, value, outcome } = edit;
  const remarks = isText(value, base) ? changeRemarks(edit) : [];
  const look = outcome && remarks.length === 0 ? OUTCOMES[outcome] : undefined;
  return (
    <FieldValueDiff
      at={at}
      value={value}
      other={base}
      absent="removed"
      mark={look?.mark ?? NEUTRAL_MARK}
      remarks={remarks}
      showsRemoved
    >
      {look && (
        <span className={`ml-auto font-medium whitespace-nowrap ${look.colour}`}>
          <span aria-hidden>{look.symbol}</span> {outcomeWord(edit)}
        </span>
      )}
    </FieldValueDiff>
  );
}

export function ConflictGraph(props: ConflictGraphProps) {
  const { title, conflict, result, unsettled, differences, model, isStale, isDoubtful, children } = props;
  const { base, siblings } = conflict;
  const places = useMemo(
    () => editedPlaces(conflict, 'value' in result && !isDoubtful ? result : undefined, model),
    [conflict, result, model, isDoubtful],
  );
  const shown = places.toSorted((a, b) => rankOfPlace(a) - rankOfPlace(b)).slice(0, MAX_PLACES);
  const isCompact = shown.length > MAX_ROOMY_PLACES;
  const edits = places.flatMap((place) => place.edits);
  const losers = siblings.map((_, i) => edits.some(({ sibling, outcome }) => sibling === i && outcome === 'dropped'));
  const names = siblings.map((_, i) => sideName(i));

  const renderEdges = (isFork: boolean) => (
    <svg aria-hidden="true" className="block max-h-28 min-h-3 w-full flex-[1_0_0.75rem]">
      {names.map((name, i) => (
        <line
          key={name}
          x1="50%"
          x2={`${(100 * (i + 0.5)) / names.length}%`}
          y1={isFork ? 0 : '100%'}
          y2={isFork ? '100%' : 0}
          stroke={!isFork && losers[i] ? 'var(--bad)' : 'var(--ink-2)'}
          strokeWidth={2}
          strokeDasharray={!isFork && losers[i] ? '4 4' : undefined}
        />
      ))}
    </svg>
  );

  return (
    <figure
      aria-label="Version graph"
      className={`flex min-h-52 shrink-1000 grow flex-col text-xs ${isCompact ? '' : '@lg:text-sm @3xl:[@media(min-height:50rem)]:text-lg'} ${isStale ? 'grayscale' : ''}`}
    >
      <figcaption className="mb-1 flex min-h-7 shrink-0 flex-wrap items-center justify-between gap-x-3 text-sm font-semibold wrap-anywhere">
        {title}
        {children}
      </figcaption>
      <div className="flex min-h-0 grow flex-col justify-center" style={{ minWidth: `${8 * names.length}rem` }}>
        <div className="mx-auto flex min-h-[2.6em] w-5/6 shrink-10000000 flex-col">
          <VersionBox name="base" whole={base} look="border-line bg-panel">
            {base === undefined
              ? 'Unknown. Every difference between the siblings counts as an edit.'
              : shown
                  .filter((place) => !hasLines(place.base))
                  .slice(0, isCompact ? MAX_SUMMARY_ROWS / 2 : MAX_SUMMARY_ROWS)
                  .map(({ at, base: value, edits: [edit], merged }) => (
                    <FieldValueDiff
                      key={at}
                      at={at}
                      value={value}
                      other={[edit ? edit.value : merged].find((one) => !hasLines(one))}
                      absent="absent"
                      mark={NEUTRAL_MARK}
                    />
                  ))}
          </VersionBox>
        </div>
        {renderEdges(true)}
        <div className="grid min-h-14 shrink-10000 auto-cols-fr grid-flow-col grid-rows-1 gap-2">
          {names.map((name, i) => {
            const own = shown.flatMap((place) =>
              place.edits.filter(({ sibling }) => sibling === i).map((edit) => ({ ...place, ...edit })),
            );
            return (
              <VersionBox key={name} name={name} whole={siblings[i]} look="border-warn bg-warn-soft">
                {own.length === 0 && (
                  <p className="text-ink-2">No edits{shown.length < places.length && ' in these places'}.</p>
                )}
                {own.map((edit) => (
                  <EditRow key={edit.at} edit={edit} />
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
        {renderEdges(false)}
        <div className="mx-auto flex max-h-[9.5em] min-h-[2.6em] w-5/6 flex-col">
          <ResultBox
            result={unsettled}
            places={isDoubtful ? [] : shown}
            differences={isDoubtful ? undefined : differences}
            isDoubtful={isDoubtful}
          />
        </div>
      </div>
    </figure>
  );
}

interface ResultBoxProps extends Pick<ConflictGraphProps, 'result' | 'differences' | 'isDoubtful'> {
  readonly places: readonly EditedPlace[];
}

/** Lists the wrong paths first. An expected value alone decides which those are. */
function ResultBox({ result, places, differences, isDoubtful }: ResultBoxProps) {
  const renderPlace = (place: EditedPlace) => {
    const { at, steps, base, edits, kind } = place;
    // The places are judged without the notes, such as a new timestamp.
    const merged = kind === undefined && 'value' in result ? valueAt(result.value, steps) : place.merged;
    const lost = edits.find(({ outcome }) => outcome === 'dropped');
    const other = lost && !hasLines(base) && textOf(base) === textOf(merged) ? lost.value : base;
    const mark = differences === undefined ? markOfResult(place) : OUTCOMES.kept.mark;
    const remarks = differences === undefined && isText(merged, other) ? lossRemarks(place) : [];
    return (
      <FieldValueDiff
        key={at}
        at={at}
        value={merged}
        other={other}
        absent="absent"
        mark={remarks.length > 0 ? NEUTRAL_MARK : mark}
        remarks={remarks}
      >
        {kind === 'duplicated' && isArray(merged) && (
          <span className="ml-auto font-medium text-bad">duplicated: {merged.length} copies</span>
        )}
        {kind === 'retyped' && <span className="ml-auto font-medium text-bad">wrong type</span>}
        {kind !== 'duplicated' && kind !== 'retyped' && edits.length === 0 && (
          <span className="ml-auto text-ink-2">no side changed this</span>
        )}
      </FieldValueDiff>
    );
  };

  const hidden = 'value' in result ? (differences?.length || places.length) - MAX_SUMMARY_ROWS : 0;
  return (
    <VersionBox
      name="result"
      showsScalar={places.length === 0}
      whole={'value' in result ? result.value : undefined}
      look="border-line bg-panel"
    >
      {'error' in result && <p className={isDoubtful ? 'text-ink-2' : 'text-bad'}>No result: {result.error}.</p>}
      {differences?.slice(0, MAX_SUMMARY_ROWS).map(({ at, actual, expected }) => (
        <FieldValueDiff
          key={at}
          at={at}
          value={actual}
          other={expected}
          absent="absent"
          mark={OUTCOMES.dropped.mark}
          remarks={expectedRemarks(expected, actual)}
        >
          {!(isText(actual, expected) && typeof expected === 'string') && (
            <span className="ml-auto font-medium wrap-anywhere text-bad">
              <span aria-hidden>✗</span> expected {expected === undefined ? 'nothing' : valueText(expected, actual)}
            </span>
          )}
        </FieldValueDiff>
      ))}
      {'value' in result && !differences?.length && places.slice(0, MAX_SUMMARY_ROWS).map(renderPlace)}
      {hidden > 0 && <p className="text-ink-2">and {hidden} more</p>}
    </VersionBox>
  );
}

interface VersionProps {
  readonly name: string;
  /** The whole value, shown beside the name. */
  readonly whole: Conflict['base'];
  /** The rows normally show a scalar. */
  readonly showsScalar?: boolean;
  readonly look: string;
  readonly children: ReactNode;
}

/** The value on one line, with the number of lines in place of each text. */
const summaryOf = (value: Conflict['base']): string =>
  literalText(value).replace(/"(?:[^"\\]|\\.)*"/g, (literal) => {
    const text: string = JSON.parse(literal);
    return hasLines(text) ? `(${terminated(text).split('\n').length - 1} lines)` : literal;
  });

/** A box that lacks room scrolls its rows, so that no box hides another. */
function VersionBox({ name, whole, showsScalar, look, children }: VersionProps) {
  return (
    <div
      data-version={name}
      className={`flex min-h-0 min-w-0 flex-col rounded-lg border-2 py-[0.35em] break-words *:px-[0.7em] ${look}`}
    >
      <p className="flex shrink-0 gap-2">
        <span className="shrink-0 font-semibold first-letter:uppercase">{name}</span>{' '}
        {(typeof whole === 'object' || hasLines(whole) || (whole !== undefined && showsScalar)) && (
          <span className="truncate font-mono text-ink-2" title={literalText(whole)}>
            {summaryOf(whole)}
          </span>
        )}
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <div tabIndex={0} className="relative min-h-0 overflow-y-auto pb-px *:mt-[0.15em]">
        {children}
      </div>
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
  /** For a text: the remarks on its lines, and whether to draw the words that it lacks of `other`. */
  readonly remarks?: readonly TextRemark[];
  readonly showsRemoved?: boolean;
  readonly children?: ReactNode;
}

function FieldValueDiff({ at, value, other, absent, mark, remarks = [], showsRemoved, children }: PlaceProps) {
  if (isText(value, other))
    return (
      <div>
        <p className="flex flex-wrap gap-x-2">
          {at !== ROOT && <span className="font-mono wrap-anywhere text-ink-2">{locationText(at)}</span>} {children}
        </p>
        <TextDiff
          reference={typeof other === 'string' ? other : ''}
          text={value}
          remarks={remarks}
          mark={mark}
          hidesRemoved={!showsRemoved}
        />
      </div>
    );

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
