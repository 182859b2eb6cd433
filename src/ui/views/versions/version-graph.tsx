// Draws a key's latest versions as a graph: their ancestry, the current siblings, lost writes and any merge result.

import { useContext, useLayoutEffect, useState } from 'react';
import type { DiagramPart } from '../../../course/parts';
import { versionId } from '../../../trace/events/causality';
import { heldVersionIds } from '../../../trace/projections/version-graph';
import { type OtherValues, shortValue, shortValueText } from '../../../trace/text/short-value';
import type { KeyNote, VersionNode } from '../../../trace/views/views';
import { useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { countText } from '../../format/numbers';
import { vectorClockText } from '../../format/values';
import { findMergeNote } from '../../selectors/key-notes';
import { MainDiagram, useHiddenParts } from '../../session/use-screen';
import { shownRun, useRuns } from '../../state/runs';
import { useLessonStepScene } from '../ring/scene/use-ring-frame';
import { ClockText } from './clock-text';
import type { FollowedKey } from './use-key-model';
import { VersionBox, type VersionBoxProps } from './version-box';
import {
  type Cell,
  layoutVersionsThatFit,
  MAX_VERSIONS,
  MERGE,
  type Room,
  type ShownGraph,
  tileVersions,
} from './version-layout';
import { hasMisleadingClockOrder, mergedClock, scaledTextVariables, shownClock } from './version-text';

interface VersionGraphProps extends Pick<FollowedKey, 'model' | 'wholeValueOf'> {
  /** The available width before scaling; multiply by `unit` to get px. */
  readonly width: number;
  readonly unit: number;
  /** Whether the graph fills the remaining height. Otherwise it is as tall as its content. */
  readonly fills: boolean;
  /** Whether time runs to the right instead of down. */
  readonly isSideways: boolean;
  readonly compared: readonly VersionNode[];
  readonly picked: readonly VersionNode[];
  readonly onPick: (version: VersionNode) => void;
}

const BOX = { frame: 10, line: 16, minWidth: 108, sidewaysWidth: 140, maxWidth: 180 } as const;
const CHARACTER = 7.25;
/** If a key's version count and value lengths are within these limits, the boxes widen to show whole values. */
const SHORT = { versions: 8, characters: 32 } as const;
const GAP = { rank: 24, track: 8 } as const;
/** Room for the outline of a selected box. */
const PAD = 4;
/** The rows available to a graph that does not fill its container. */
const DEFAULT_ROWS = 4;
/** A version box's approximate ratio of width to height. */
const TILE_ASPECT = 2.5;
const COMFORTABLE_WIDTH = 165;
const MAX_ZOOM = { lab: 1.45, lesson: 2.3 } as const;
const EVERYTHING: Room = { ranks: MAX_VERSIONS, tracks: MAX_VERSIONS };

/** Decides which lines of text the version boxes show, and returns the boxes' preferred size. */
function planVersionBox(
  { model: { key, settings } }: VersionGraphProps,
  hidden: readonly DiagramPart[],
  hasItems: boolean,
) {
  const values = key.versions.size > SHORT.versions ? [] : [...key.versions.values()].map(({ value }) => value);
  const longest = Math.max(0, ...values.map((value) => shortValueText(value, 2 * SHORT.characters, values).length));
  const isShort = longest <= SHORT.characters;
  const has = {
    items: hasItems,
    clock: !hidden.includes('clock'),
    timestamp: settings.conflicts === 'last-write-wins' && settings.consistency !== 'cp',
  };
  const recent = [...key.versions.values()].slice(-MAX_VERSIONS);
  const splitsDot = has.clock && settings.versioning !== 'plain' && hasMisleadingClockOrder(recent);
  const clocks = splitsDot ? recent.map(({ context, dot }) => `[${vectorClockText(context)}] + ${versionId(dot)}`) : [];
  const widest = Math.min(SHORT.characters, Math.max(isShort ? longest : 0, ...clocks.map(({ length }) => length)));
  const width = Math.max(COMFORTABLE_WIDTH, Math.ceil(widest * CHARACTER) + 18);
  const lines = 2 + Object.values(has).filter(Boolean).length;
  const gap = hidden.includes('ancestry') ? GAP.track : GAP.rank;
  return { has, splitsDot, width, gap, height: BOX.frame + lines * BOX.line };
}

type Box = ReturnType<typeof planVersionBox>;

function layoutShownVersions(
  { model: { key, summary }, compared }: VersionGraphProps,
  room: Room,
  aspect: number,
  hidden: readonly DiagramPart[],
) {
  const all = [...key.versions.values()];
  if (hidden.includes('ancestry')) {
    const held = heldVersionIds(key.holders);
    const stored = all.filter(({ id }) => held.has(id));
    return tileVersions(
      stored,
      Math.min(room.tracks, Math.ceil(Math.sqrt((stored.length * aspect) / TILE_ASPECT)) || 1),
    );
  }
  const mergeBox = findMergeNote(key, summary.siblings) === undefined ? 'next-put' : 'merge';
  return layoutVersionsThatFit(all, summary.siblings, compared, room, !hidden.includes(mergeBox));
}

export function VersionGraph(props: VersionGraphProps) {
  const { model, wholeValueOf, fills, compared, picked } = props;
  const { key, name, summary } = model;
  const hides = useHiddenParts();
  const isMainDiagram = useContext(MainDiagram);
  const isSideways = props.isSideways && !hides.includes('ancestry');
  const [isExpanded, setExpanded] = useState(false);
  const [scroller, size] = useSize<HTMLDivElement>();

  const width = props.width - 2 * PAD;
  const box = planVersionBox(props, hides, useLessonStepScene()?.highlight.includes('items') === true);
  const height =
    fills && size !== undefined ? size.height / props.unit - 2 * PAD : DEFAULT_ROWS * (box.height + box.gap);
  const shown = layoutShownVersions(
    props,
    isExpanded ? EVERYTHING : gridCapacity(box, width, height, isSideways),
    width / Math.max(1, height),
    hides,
  );
  const maxZoom = fills ? MAX_ZOOM[isMainDiagram ? 'lesson' : 'lab'] : 1;
  const zoom = Math.min(maxZoom, zoomToFill(shown, box, width, height, isSideways));
  const unit = props.unit * zoom;
  const grid = gridOf(shown, box, width / zoom, isSideways);
  const characters = Math.floor((grid.boxWidth - 16) / CHARACTER);

  // Scroll to the end of the graph, where the current versions are.
  useLayoutEffect(() => {
    const along = isSideways ? { left: grid.width * unit } : { top: grid.height * unit };
    scroller.current?.scrollTo(along);
  }, [scroller, isSideways, grid.width, grid.height, unit]);

  const boxStyleOf = (id: string) => {
    const { x, y } = grid.corner(shown.cells.get(id));
    return { left: x * unit, top: y * unit, width: grid.boxWidth * unit, height: box.height * unit };
  };

  const merge = findMergeNote(key, summary.siblings);
  const parents = new Set(shown.versions.flatMap((version) => version.parents));
  const related = [...key.versions.values()].filter((one) => parents.has(one.id) || shown.versions.includes(one));
  const values = [...related.map(wholeValueOf), merge?.value];
  const hidden = hides.includes('ancestry') ? 0 : Math.max(key.seen, key.versions.size) - shown.versions.length;
  const concurrent = summary.siblings.length > 1 ? `, ${summary.siblings.length} concurrent now` : '';

  return (
    <div className={`flex min-h-0 flex-col ${fills ? 'flex-1' : ''}`}>
      <div
        ref={scroller}
        className={`flex min-h-0 overflow-auto ${fills ? 'flex-1' : 'max-h-120'}`}
        style={{ padding: PAD * props.unit }}
      >
        <fieldset
          aria-label={`History of ${name}: ${countText(shown.versions.length + hidden, 'version')}${concurrent}`}
          className="relative m-auto shrink-0"
          style={{ ...scaledTextVariables(unit), width: grid.width * unit, height: grid.height * unit }}
        >
          <Edges isMerged={merge !== undefined} shown={shown} grid={grid} isSideways={isSideways} />
          {shown.versions.map((version) => (
            <VersionBox
              key={version.id}
              version={version}
              model={model}
              clock={box.has.clock ? shownClock(version, model, box.splitsDot) : undefined}
              value={shortValue(wholeValueOf(version), values, characters)}
              hasItems={box.has.items}
              hasTimestamp={box.has.timestamp}
              isAncestor={merge?.ancestor.includes(version.id) === true}
              isCompared={compared.includes(version)}
              isPicked={picked.includes(version)}
              place={boxStyleOf(version.id)}
              characters={characters}
              onPick={props.onPick}
            />
          ))}
          {shown.cells.has(MERGE) && (
            <MergeBox
              values={values}
              place={boxStyleOf(MERGE)}
              characters={characters}
              siblings={summary.siblings}
              merge={merge}
            />
          )}
        </fieldset>
      </div>
      <p className="flex min-h-4 flex-wrap justify-center gap-x-3 text-xs text-ink-2">
        {box.splitsDot && (
          <span>
            [context] + dot: what the writer had seen, plus the ID of its own write.{' '}
            {model.settings.conflicts === 'last-write-wins'
              ? 'The higher timestamp wins, whatever the context.'
              : 'A version replaces another only if its context includes that version’s dot.'}
          </span>
        )}
        {shown.versions.length > 1 && !box.splitsDot && (
          <span data-optional="" data-controls="">
            Select a version for details, or two to compare.
          </span>
        )}
        {hides.includes('ancestry') && grid.height * zoom > height + 1 && <span>Scroll up for earlier versions.</span>}
        {(hidden > 0 || isExpanded) && (
          <Button look="link" aria-expanded={isExpanded} onClick={() => setExpanded(!isExpanded)}>
            {hidden > 0 && `${countText(hidden, 'version')} not shown. `}
            {isExpanded ? 'Show fewer' : 'Show more'}
          </Button>
        )}
      </p>
    </div>
  );
}

function gridCapacity(
  { height: boxHeight, splitsDot, width: boxWidth }: Box,
  width: number,
  height: number,
  isSideways: boolean,
): Room {
  const countFittingBoxes = (length: number, box: number, gap: number) =>
    Math.max(2, Math.floor((length + gap) / (box + gap)));
  return isSideways
    ? {
        ranks: countFittingBoxes(width, splitsDot ? boxWidth : BOX.sidewaysWidth, GAP.rank),
        tracks: countFittingBoxes(height, boxHeight, GAP.track),
      }
    : {
        ranks: countFittingBoxes(height, boxHeight, GAP.rank),
        tracks: countFittingBoxes(width, width > 540 ? BOX.sidewaysWidth : BOX.minWidth, GAP.track),
      };
}

/** Returns the factor, at least 1, by which a small graph is enlarged to fill the available space. */
function zoomToFill(shown: ShownGraph, box: Box, width: number, height: number, isSideways: boolean): number {
  const least = gridOf(shown, box, 0, isSideways);
  const needed = (least.width * box.width) / least.boxWidth;
  return Math.max(1, Math.min(width / needed, (0.9 * height) / least.height));
}

type Grid = ReturnType<typeof gridOf>;

function gridOf({ ranks, tracks }: ShownGraph, box: Box, width: number, isSideways: boolean) {
  const [columns, rows] = isSideways ? [ranks, tracks] : [tracks, ranks];
  const [gapX, gapY] = isSideways ? [box.gap, GAP.track] : [GAP.track, box.gap];
  const least = isSideways ? BOX.sidewaysWidth - 16 : BOX.minWidth;
  const boxWidth = Math.max(
    least,
    Math.min(Math.max(BOX.maxWidth, box.width), Math.floor((width + gapX) / columns - gapX)),
  );
  const corner = ({ rank, track }: Cell = { rank: 0, track: 0 }) => ({
    x: (isSideways ? rank : track) * (boxWidth + gapX),
    y: (isSideways ? track : rank) * (box.height + gapY),
  });
  return {
    boxWidth,
    boxHeight: box.height,
    corner,
    width: columns * (boxWidth + gapX) - gapX,
    height: rows * (box.height + gapY) - gapY,
  };
}

function Edges({
  shown,
  grid,
  isSideways,
  isMerged,
}: {
  readonly isMerged: boolean;
  readonly shown: ShownGraph;
  readonly grid: Grid;
  readonly isSideways: boolean;
}) {
  const [length, breadth] = isSideways ? [grid.boxWidth, grid.boxHeight] : [grid.boxHeight, grid.boxWidth];
  const pointText = (along: number, across: number) => (isSideways ? `${along} ${across}` : `${across} ${along}`);
  const entryPoint = (id: string) => {
    const { x, y } = grid.corner(shown.cells.get(id));
    return isSideways ? { along: x, across: y + breadth / 2 } : { along: y, across: x + breadth / 2 };
  };

  const edgePath = (parent: string, child: string) => {
    const from = entryPoint(parent);
    const to = entryPoint(child);
    const start = from.along + length;
    const bend = start + GAP.rank / 2;
    const curve = `C${pointText(bend, from.across)} ${pointText(bend, to.across)} ${pointText(start + GAP.rank, to.across)}`;
    return `M${pointText(start, from.across)}${curve}L${pointText(to.along, to.across)}`;
  };
  const joinedEdgePaths = (isMerge: boolean) =>
    shown.nodes
      .flatMap(({ id, parents }) => ((id === MERGE) === isMerge ? parents.map((parent) => edgePath(parent, id)) : []))
      .join('');

  return (
    <svg aria-hidden="true" viewBox={`0 0 ${grid.width} ${grid.height}`} className="absolute inset-0 size-full">
      <path d={joinedEdgePaths(false)} fill="none" stroke="var(--ink-2)" strokeWidth="1.5" />
      <path
        data-part={isMerged ? 'merge' : 'next-put'}
        d={joinedEdgePaths(true)}
        fill="none"
        stroke="var(--line-strong)"
        strokeWidth="1.5"
        strokeDasharray="4 4"
      />
    </svg>
  );
}

type MergeNote = Extract<KeyNote, { readonly kind: 'merged' }>;

interface MergeBoxProps extends Pick<VersionBoxProps, 'place' | 'characters'> {
  readonly values: OtherValues;
  readonly siblings: readonly VersionNode[];
  /** The automatic merge of exactly these siblings, if any. */
  readonly merge: MergeNote | undefined;
}

/** The box after a key's siblings. Shows their merged value, or the context that a put needs to replace them. */
function MergeBox({ place, characters, values, siblings, merge }: MergeBoxProps) {
  const run = useRuns(shownRun);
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
  // A replay from the debugger shows the whole merged value, and marks what it gets wrong.
  const marks = merge.at < (run?.source.until ?? 0) ? run?.mergeMarks : undefined;
  const result = mergeResultText(merge, marks ? [] : values, 2 * characters);
  const isWrong = marks !== undefined && marks.length > 0;
  return (
    <div
      data-merge={merge.outcome}
      data-part="merge"
      title={result}
      style={place}
      className={`${frame} ${isWrong ? 'border-bad bg-bad/10' : isMerged ? 'border-accent' : 'border-line-strong'}`}
    >
      {isWrong ? (
        <p title={marks.join('\n')} className="line-clamp-2 font-semibold wrap-anywhere text-bad">
          ✗ {marks[0]}
          {marks.length > 1 && ` +${marks.length - 1}`}
        </p>
      ) : (
        <p className="truncate font-semibold">{isMerged ? `merged by ${merge.node}` : 'not merged'}</p>
      )}
      <p className={`line-clamp-2 ${isMerged ? 'font-mono break-all' : 'text-warn'}`}>{result}</p>
    </div>
  );
}

function mergeResultText(merge: MergeNote, values: OtherValues, characters: number): string {
  switch (merge.outcome) {
    case 'merged':
      return shortValueText(merge.value, characters, values);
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
