// A conflict's version graph as a three-way diff: the base, each sibling's edits with their outcomes, and the result.

import { type ReactNode, useMemo } from 'react';
import { getOrInsert } from '../../../base/collections';
import { isRevision, shortRevisionId, winnerFirst } from '../../../base/couchdb-revision';
import type { Expectation } from '../../../conflicts/checker/expected';
import { type MergeOutcome, readResult } from '../../../conflicts/checker/own-conflict';
import { type EditedPlace, editedPlaces } from '../../../conflicts/model/edit-outcomes';
import { type Conflict, ROOT } from '../../../conflicts/model/field';
import { sideName } from '../../../conflicts/model/intended';
import type { JsonStrings } from '../../../conflicts/model/json-strings';
import type { ModelSpec } from '../../../conflicts/model/model-spec';
import { literalText } from '../../../conflicts/model/tagged';
import { type DocumentLine, documentLines } from './document-lines';
import { expectedRemarks, newValueRemarks, resultRemarks, sideRemarks } from './line-remarks';
import { isChanged, type Remark, type RemarkedLine, TextDiff } from './text-diff';

/** A base of at most this many characters is written on one line. */
const MAX_INLINE_LENGTH = 60;
/** A result of at most this many lines is not folded. */
const MAX_UNFOLDED_LINES = 8;

interface DrawnConflict {
  readonly conflict: Conflict;
  readonly result: MergeOutcome;
  readonly json: JsonStrings | undefined;
  readonly model: ModelSpec;
  /** If there is one, it alone decides which lines of the result are wrong. */
  readonly expectation: Expectation | undefined;
  /** True if the result may not be the function's fault, so that no edit is marked. */
  readonly isDoubtful: boolean;
}

function layOutVersions({ json, model, expectation, isDoubtful, ...given }: DrawnConflict) {
  // The edits are judged without the notes, such as a new timestamp, but the result is drawn with them.
  const { conflict, result, unsettled } = readResult(given.conflict, given.result, json, model);
  const { base, siblings } = conflict;
  const merged = 'value' in unsettled ? unsettled.value : undefined;
  const all = [base, ...siblings, merged];

  const places = editedPlaces(conflict, 'value' in result && !isDoubtful ? result : undefined, model);
  const placesAt = new Map<string, EditedPlace[]>();
  for (const place of places) {
    const at = place.kind === 'order' ? place.at.replace(/^order( of )?/, '') || ROOT : place.at;
    getOrInsert(placesAt, at, () => []).push(place);
  }
  const remarked = (lines: readonly DocumentLine[], remarksOn: (line: DocumentLine, here: EditedPlace[]) => Remark[]) =>
    lines.map((line): RemarkedLine => ({ ...line, remarks: remarksOn(line, placesAt.get(line.at) ?? []) }));

  const sides = siblings.map((value, side) => {
    // Without a base, a side has removed nothing.
    const reference = base === undefined ? siblings.at(side - 1) : base;
    const lines = documentLines({ value, reference, all }).filter(
      (line) => base !== undefined || line.value !== undefined || line.depth === 0,
    );
    return remarked(lines, (line, here) => here.flatMap((place) => sideRemarks(line, place, side)));
  });

  const unmet = isDoubtful || expectation?.isMet ? undefined : expectation;
  const compared = unmet
    ? { reference: json?.parse(unmet.value) ?? unmet.value }
    : { reference: base, others: siblings };
  const lines =
    'value' in result ? documentLines({ value: merged, all, inputs: [base, ...siblings], ...compared }) : [];
  // The lines inside a value that is not expected at all need no remarks of their own.
  const wholes = new Set(lines.flatMap((one) => (one.role === 'first' && one.reference === undefined ? one.at : [])));
  const resultLines = remarked(lines, (line, here) => [
    ...(expectation || isDoubtful ? [] : here.flatMap((place) => resultRemarks(line, place))),
    ...(unmet && !(line.depth > 0 && wholes.has(line.within)) ? expectedRemarks(line, unmet) : []),
    ...newValueRemarks(line, here),
  ]);

  const edits = places.flatMap((place) => place.edits);
  const losers = siblings.map((_, i) => edits.some(({ sibling, outcome }) => sibling === i && outcome === 'dropped'));
  const baseLines = remarked(documentLines({ value: base, reference: base, all }), () => []);
  return { base, baseLines, sides, resultLines, losers };
}

/** A long result shows what is wrong or new, because the sides already show the edits that it kept. */
function shownOfResult(lines: readonly RemarkedLine[]): (line: RemarkedLine) => boolean {
  const hasRemark = ({ remarks }: RemarkedLine) => remarks.length > 0;
  if (lines.length <= MAX_UNFOLDED_LINES) return () => true;
  return lines.some(hasRemark) ? hasRemark : isChanged;
}

interface ConflictGraphProps extends DrawnConflict {
  readonly title: string;
  readonly isStale: boolean;
  /** True for a conflict that the checker made up. No database has chosen a winner among its revisions. */
  readonly isInvented: boolean;
  /** Controls beside the title. */
  readonly children: ReactNode;
}

export function ConflictGraph(props: ConflictGraphProps) {
  const { title, conflict, result, json, model, expectation, isDoubtful, isStale, isInvented, children } = props;
  const { base, baseLines, sides, resultLines, losers } = useMemo(
    () => layOutVersions({ conflict, result, json, model, expectation, isDoubtful }),
    [conflict, result, json, model, expectation, isDoubtful],
  );
  const names = sides.map((_, i) => sideName(i));
  const baseText = base === undefined ? '' : literalText(base);

  const versions: readonly unknown[] = conflict.siblings;
  const [winner] = isInvented ? [] : versions.filter(isRevision).sort(winnerFirst);
  const isDeclined = 'error' in result && result.declinedWith !== undefined;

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
      className={`flex min-h-52 shrink-1000 grow flex-col text-xs @3xl:[@media(min-height:50rem)]:text-sm ${isStale ? 'grayscale' : ''}`}
    >
      <figcaption className="mb-1 flex min-h-7 shrink-0 flex-wrap items-center justify-between gap-x-3 text-sm font-semibold wrap-anywhere">
        {title}
        {children}
      </figcaption>
      <div className="flex min-h-0 grow flex-col justify-center" style={{ minWidth: `${8 * names.length}rem` }}>
        <VersionBox name="base" version={conflict.base} look="mx-auto max-h-[40%] w-5/6 shrink-0 border-line bg-panel">
          {base === undefined && 'Unknown. Every difference between the siblings counts as an edit.'}
          {baseText.length <= MAX_INLINE_LENGTH ? (
            <span translate="no" className="font-mono">
              {baseText}
            </span>
          ) : (
            <TextDiff lines={baseLines} isShown={isChanged} />
          )}
        </VersionBox>
        {renderEdges(true)}
        <div className="grid min-h-14 shrink-4 auto-cols-fr grid-flow-col grid-rows-1 gap-2">
          {sides.map((lines, i) => (
            <VersionBox
              key={names[i]}
              name={sideName(i)}
              version={versions[i]}
              isWinner={versions[i] === winner}
              look="flex-col border-warn bg-warn-soft"
            >
              <TextDiff lines={lines} isShown={isChanged} hidesRemoved={base === undefined} />
            </VersionBox>
          ))}
        </div>
        {renderEdges(false)}
        <VersionBox name="result" look="max-h-[60%] min-h-[3.5em] border-line bg-panel">
          {'error' in result && (
            <p className={isDoubtful || isDeclined ? 'text-ink-2' : 'text-bad'}>No result: {result.error}.</p>
          )}
          <TextDiff lines={resultLines} isShown={shownOfResult(resultLines)} hidesRemoved />
        </VersionBox>
      </div>
    </figure>
  );
}

interface VersionProps {
  readonly name: string;
  /** If it is a database's document, the box shows its revision. */
  readonly version?: unknown;
  readonly isWinner?: boolean;
  readonly look: string;
  readonly children: ReactNode;
}

/** A box that lacks room scrolls its lines, so that no box hides another. */
function VersionBox({ name, version, isWinner, look, children }: VersionProps) {
  return (
    <div
      data-version={name}
      className={`flex min-w-0 gap-x-2 rounded-lg border-2 px-1.5 py-[0.3em] break-words ${look}`}
    >
      <p className="shrink-0 px-1 font-semibold first-letter:uppercase">
        {name}
        {isRevision(version) && (
          <span title={version._rev} className="font-normal text-ink-2">
            {' '}
            <code translate="no">{shortRevisionId(version._rev)}</code>
            {isWinner && ', winner'}
          </span>
        )}
      </p>{' '}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable by keyboard */}
      <div tabIndex={0} className="relative min-h-0 min-w-0 grow overflow-y-auto pb-px">
        {children}
      </div>
    </div>
  );
}
