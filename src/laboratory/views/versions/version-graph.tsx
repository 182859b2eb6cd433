// Draws a key's latest versions as a graph: their ancestry, the current siblings, lost writes and any merge result.

import { type CSSProperties, useLayoutEffect, useState } from 'react';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { heldVersionIds } from '#simulator/trace/projections/version-graph.ts';
import { actorNotes } from '#simulator/trace/text/shared-text.ts';
import { type Values, valueLabel } from '#simulator/trace/text/value-label.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { type Size, useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { useScreen } from '../../screen/use-screen';
import { hasMisleadingClockOrder } from '../../selectors/clock-order';
import { mostSiblingsHeld } from '../../selectors/key-notes';
import { shownRun, useRuns } from '../../state/runs';
import { Arrow, inBox, Lines, Picture, useFitted } from '../picture/picture';
import { estimateWidth, FONT } from '../picture/picture-layout';
import { moving } from '../picture/picture-motion';
import { markDifferences } from '../picture/value-change';
import { valueText } from '../picture/value-text';
import { ClockCells } from './clock-cells';
import { comparisonSign } from './clock-comparison';
import { fieldLinesOf, fieldNamesOf, parentsOf } from './field-lines';
import { BOX, type ClockColumns, type GraphLayout, type GraphRequest, layOutVersions } from './graph-layout';
import { type Comparison, decidingEntries } from './relation';
import type { MergeNote, ShownKey } from './shown-key';
import { VersionBox } from './version-box';
import { MAX_VERSIONS, MERGE } from './version-layout';
import { describeClock, isOrderedByTimestamp, mergedClock, shownClock } from './version-text';

interface VersionGraphProps {
  readonly shown: ShownKey;
  /** The room of the whole view, which decides the text size. The graph fills its parent. */
  readonly room: Size;
  /** Whether the graph stands alone. It then says which nodes hold a version, and compares two siblings. */
  readonly isBrief: boolean;
  readonly comparison: Comparison | undefined;
  readonly picked: readonly VersionNode[];
  readonly onPick: (version: VersionNode) => void;
}

const CHARACTER_WIDTH = 8.8;
const FIELD_FONT = 16;
const CHIP_FRAME = 22;
/** The boxes widen for values of up to this length. */
const MAX_CHARACTERS = 36;
/** In a lower view, the box for the next put would push the siblings out of sight. */
const MIN_NEXT_PUT_HEIGHT = 220;

function requestOf(props: VersionGraphProps, hasItems: boolean, isExpanded: boolean) {
  const { shown, isBrief, comparison, picked } = props;
  const { key, settings } = shown.model;
  // The ancestry of a sibling explosion would leave room for only a few of its siblings.
  const isExploding = isBrief && settings.versioning === 'plain' && mostSiblingsHeld(key) > 2;
  const held = !shown.hasAncestry || isExploding ? heldVersionIds(key.holders) : undefined;
  const versions = shown.versions.filter(({ id }) => held?.has(id) ?? true);
  const recent = versions.slice(-MAX_VERSIONS);

  const values = recent.slice(-8).map(({ value }) => value);
  const widths = values.map((value) => estimateWidth(valueLabel(value, values, MAX_CHARACTERS), FONT.large));
  const hasTimestamp = isOrderedByTimestamp(settings);
  const splitsDot = settings.versioning !== 'plain' && hasMisleadingClockOrder(recent);

  const hasRoomForNextPut = props.room.height >= MIN_NEXT_PUT_HEIGHT;

  const request: GraphRequest = {
    versions,
    siblings: shown.siblings,
    compared: held ? [] : (comparison?.pair ?? picked),
    extent: held ? 'tiles' : isExpanded ? 'whole' : 'fitting',
    hasMergeBox: shown.merge !== undefined || (shown.hasNextPut && hasRoomForNextPut),
    hasSigns: isBrief,
    hasTimestamp,
    clocks: !shown.hasClocks || (isBrief && hasTimestamp) ? 'none' : splitsDot ? 'split' : 'whole',
    extraLines: [shown.hasTimestamps, hasItems, isBrief].filter(Boolean).length,
    fields: hasItems ? 0 : fieldNamesOf(recent.slice(-8), shown).length,
    valueWidth: CHIP_FRAME + Math.max(0, ...widths),
  };
  return { request, hasTimestamp };
}

export function VersionGraph(props: VersionGraphProps) {
  const { shown, room, isBrief, comparison, picked } = props;
  const { model, wholeValueOf, siblings, merge } = shown;
  const { key, name } = model;
  const hasItems = useScreen(({ guide }) => guide?.highlighted.includes('items') === true);
  const [isExpanded, setExpanded] = useState(false);
  const [scroller, size] = useSize<HTMLDivElement>();

  const { request, hasTimestamp } = requestOf(props, hasItems, isExpanded);
  // On its own, the graph shrinks only to avoid being clipped, and not to show more versions.
  const layOut = (within: Size) => ({ ...layOutVersions(request, within), ...(isBrief && { isCrowded: false }) });
  const fitted = useFitted(size ?? room, layOut, room, 'shrinks');
  const { layout, scale } = fitted;
  const { versions, boxes, edges, columns, width, height } = layout;

  // Scroll to the end of the graph, where the current versions are.
  useLayoutEffect(() => {
    scroller.current?.scrollTo(layout.isSideways ? { left: width * scale } : { top: height * scale });
  }, [scroller, layout.isSideways, width, height, scale]);

  const related = new Set([...versions.flatMap((version) => parentsOf(version, model)), ...versions]);
  const values = [...[...key.versions.values()].filter((one) => related.has(one)).map(wholeValueOf), merge?.value];
  const boxWidth = [...boxes.values()][0]?.width ?? 0;
  const valueWidth = boxWidth - BOX.frame - CHIP_FRAME;
  const characters = Math.floor(valueWidth / CHARACTER_WIDTH);
  const fieldRoom = { lines: layout.fieldLines, width: valueWidth, fontSize: FIELD_FONT };
  const fields = fieldLinesOf(versions, shown, fieldRoom, (version) => shown.shownOf(version).changedFields);
  const placeOf = (id: string) => inBox(boxes.get(id) ?? { x: 0, y: 0, width: 0, height: 0 });

  const omitted =
    request.extent === 'tiles'
      ? 0
      : Math.max(0, key.seen - key.versions.size) + shown.versions.length - versions.length;
  const isTruncated = request.clocks !== 'none' && versions.some((one) => shownClock(one, model, false).dropped);
  const concurrent = siblings.filter((version) => shown.shownOf(version).status).length;

  return (
    <>
      <div ref={scroller} className="flex min-h-0 flex-1 overflow-auto">
        <Picture
          fitted={fitted}
          isStill={versions.slice(-1).some(({ request }) => request !== undefined && isLoadRequest(request))}
          role="group"
          aria-label={`History of ${name}: ${countOf(versions.length + omitted, 'version')}${concurrent > 1 ? `, ${concurrent} concurrent now` : ''}`}
        >
          <Lines size={layout}>
            {edges.map(({ child, d, end }) =>
              child === MERGE ? (
                <Arrow
                  key={d}
                  d={d}
                  points={end}
                  colour="var(--line-strong)"
                  strokeDasharray="5 7"
                  data-part={merge ? 'merge' : 'next-put'}
                />
              ) : (
                <Arrow key={d} d={d} points={end} colour="var(--ink-2)" />
              ),
            )}
          </Lines>
          {versions.map((version) => {
            const clock =
              request.clocks === 'none' ? undefined : shownClock(version, model, request.clocks === 'split');
            return (
              <VersionBox
                key={version.id}
                {...{ version, shown, hasItems }}
                clock={
                  clock && (
                    <ClockCells
                      {...clock}
                      {...(!clock.isShared && decidingEntries(version, comparison))}
                      columns={columns}
                    />
                  )
                }
                clockDescription={clock && describeClock(clock, columns.actors)}
                value={valueLineOf(version, shown, valueWidth)}
                fields={fields.get(version.id)}
                hasHolders={isBrief}
                isAncestor={merge?.ancestor.includes(version.id) === true}
                isPicked={picked.includes(version)}
                place={placeOf(version.id)}
                width={boxWidth}
                onPick={props.onPick}
              />
            );
          })}
          {comparison && <Signs {...comparison} layout={layout} isSplit={request.clocks === 'split'} />}
          {boxes.has(MERGE) && <MergeBox {...{ values, characters, shown, columns }} place={placeOf(MERGE)} />}
        </Picture>
      </div>
      <p className="flex flex-wrap justify-center gap-x-3 text-xs text-ink-2 empty:hidden @2xl:text-sm">
        {request.clocks === 'split' && (
          <span>
            Context: what the writer had seen. Dot: the ID of its write.{' '}
            {hasTimestamp
              ? 'The higher timestamp wins, whatever the context.'
              : 'A write replaces the dots that its context covers.'}
          </span>
        )}
        {isTruncated && <span>Struck through: a clock entry that truncation dropped.</span>}
        {request.clocks !== 'none' && actorNotes(columns.actors).map((note) => <span key={note}>{note}</span>)}
        {(omitted > 0 || isExpanded) && (
          <Button look="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {omitted > 0 && `${countOf(omitted, 'version')} not shown. `}
            {isExpanded ? 'Show fewer' : 'Show more'}
          </Button>
        )}
      </p>
    </>
  );
}

/** Returns a value's line, in which the parts that its parents lack are marked. */
function valueLineOf(version: VersionNode, { model, wholeValueOf, shownOf }: ShownKey, width: number) {
  const whole = wholeValueOf(version);
  const parents = parentsOf(version, model).map(wholeValueOf);
  // A version's label knows only the start of a very long value, and the change may come after that.
  const text =
    whole === version.value
      ? valueText(model.key, version, { width, fontSize: FONT.small })
      : valueLabel(whole, [...parents, ...model.summary.siblings.map(wholeValueOf)]);
  return { text, width, pieces: markDifferences(text, whole, shownOf(version).changedFrom.map(wholeValueOf)) };
}

/** Compares two clocks, which are above and below it, column by column. */
function Signs({
  pair,
  relation,
  layout,
  isSplit,
}: Comparison & { readonly layout: GraphLayout; readonly isSplit: boolean }) {
  const { signs, boxes, columns } = layout;
  if (signs === undefined) return null;

  const isOlderAbove = (boxes.get(pair[0].id)?.y ?? 0) < signs.y;
  const compare = (actor: string) => {
    const { left = 0, right = 0 } = relation.rows.find((row) => row.actor === actor) ?? {};
    const [above, below] = isOlderAbove ? [left, right] : [right, left];
    return `${above} ${comparisonSign(above, below)} ${below}`;
  };
  const aheadIn = (version: VersionNode) => joinWithAnd(decidingEntries(version, { pair, relation }).deciding ?? []);

  return (
    <div data-part="comparison" style={inBox(signs)} className="flex flex-col items-center justify-center px-2">
      {relation.kind === 'concurrent' && !isSplit && (
        <p
          role="img"
          aria-label={`${pair[0].label} is ahead in ${aheadIn(pair[0])}, and ${pair[1].label} in ${aheadIn(pair[1])}.`}
          className={`flex w-full text-center font-bold ${columns.labelWidth > 0 ? 'pl-12.5' : ''}`}
          style={{ fontSize: `${columns.fontSize / FONT.large}em` }}
        >
          {columns.actors.map((actor) => (
            <span key={actor} className="flex-1">
              {compare(actor)}
            </span>
          ))}
        </p>
      )}
      <p className="text-sm">{relation.title}</p>
    </div>
  );
}

interface MergeBoxProps {
  readonly place: CSSProperties;
  readonly characters: number;
  readonly columns: ClockColumns;
  readonly values: Values;
  readonly shown: ShownKey;
}

/** The box after a key's siblings. Shows their merged value, or the context that a put needs to replace them. */
function MergeBox({ place, characters, columns, values, shown }: MergeBoxProps) {
  const { siblings, merge, hasClocks } = shown;
  const run = useRuns(shownRun);
  const frame =
    'flex flex-col justify-center rounded-[0.75em] border-[0.11em] border-dashed px-1.75 text-center whitespace-normal';
  if (merge === undefined)
    return (
      <div
        {...moving(MERGE)}
        data-merge="open"
        data-part="next-put"
        style={place}
        className={`${frame} border-line-strong text-ink-2`}
      >
        <p className="text-sm">
          To replace them,
          <br />
          put with context
        </p>
        {hasClocks && (
          <ClockCells clock={mergedClock(siblings.map(({ clock }) => clock))} columns={{ ...columns, labelWidth: 0 }} />
        )}
      </div>
    );
  const isMerged = merge.outcome === 'merged';
  // A replay from the debugger shows the whole merged value, and marks what it gets wrong.
  const marks = merge.at < (run?.source.until ?? 0) ? run?.mergeMarks : undefined;
  const whole = marks && merge.value && merge.value.preview.length <= 2 * characters ? merge.value.preview : undefined;
  const result = whole ?? mergeResultText(merge, marks ? [] : values, 2 * characters);
  const isWrong = marks !== undefined && marks.length > 0;
  return (
    <div
      {...moving(MERGE)}
      data-merge={merge.outcome}
      data-part="merge"
      title={result}
      style={place}
      className={`${frame} ${isWrong ? 'border-bad bg-bad/10' : isMerged ? 'border-accent' : 'border-line-strong'}`}
    >
      {isWrong ? (
        <p title={marks.join('\n')} className="line-clamp-2 text-xs font-semibold wrap-anywhere text-bad">
          ✗ {marks[0]}
          {marks.length > 1 && ` +${marks.length - 1}`}
        </p>
      ) : (
        <p className="truncate text-xs font-semibold">{isMerged ? `merged by ${merge.node}` : 'not merged'}</p>
      )}
      <p className={`line-clamp-2 ${isMerged ? 'font-semibold wrap-anywhere' : 'text-sm text-warn'}`}>{result}</p>
    </div>
  );
}

function mergeResultText(merge: MergeNote, values: Values, characters: number): string {
  switch (merge.outcome) {
    case 'merged':
      return valueLabel(merge.value, values, characters);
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
