// Paints one engine: its two zones, their cards, and the arrows of the operation that the headline names.

import { type ReactNode, useContext, useEffect, useLayoutEffect, useRef } from 'react';
import { groupBy } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import { type Entry, isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { isClientRecord, type StorageHeadline } from '#simulator/trace/headlines/storage-headline.ts';
import { frameClock } from '../../browser/frame-clock';
import { ignoreDoubleClick } from '../../browser/single-click';
import type { Size } from '../../browser/use-size';
import { Button } from '../../components/button';
import { useLab, useViewSelector } from '../../context/lab-context';
import { useCanAct } from '../../context/page-context';
import type { DiagramPart } from '../../guidance/parts';
import { MainDiagram, useScreen } from '../../screen/use-screen';
import { isLoaded } from '../../selectors/running-load';
import { Arrow, inBox, Lines, Picture, useFitted } from '../picture/picture';
import { MOVE_MS, moving, useSteps } from '../picture/picture-motion';
import { EngineCard } from './engine-card';
import { ListedEntries } from './entry-list';
import { FilterCard } from './filter-card';
import { withoutHiddenParts } from './shown-storage';
import { type Arrows, arrowsOf } from './storage-arrows';
import { type EngineLayout, filterOf, layOutEngine, type Vacancy } from './storage-layout';
import type { StorageStep } from './storage-model';
import { allListedEntries, entriesOf, type StoragePicture, withCompaction } from './storage-picture';
import { describeEngine, waitText } from './storage-text';

export interface EngineScene extends StorageStep {
  readonly headline: StorageHeadline;
  /** It still has the parts that are hidden. */
  readonly picture: StoragePicture;
  /** The time of the get or flush that the headline names. */
  readonly at: LabTime | undefined;
}

export interface EngineControls {
  readonly flush: () => void;
  readonly compact: () => void;
}

interface EngineDiagramProps {
  readonly scene: EngineScene;
  readonly omitted: readonly DiagramPart[];
  readonly room: Size;
  /** Undefined where the user may not operate the engine. */
  readonly controls: EngineControls | undefined;
  readonly onSelect: ((key: string) => void) | undefined;
  /** Reports whether the picture has yet to reach the result. */
  readonly onPlaying: (isPlaying: boolean) => void;
}

/** A lesson has one caption for a whole read or compaction, whose picture plays by itself. */
const STEP_MS = 850;

/** Plays the scene's read or compaction step by step. Returns the picture to lay out, and the one to paint. */
function usePlayedOperation({ scene, omitted, onPlaying }: EngineDiagramProps) {
  const { picture, headline, at, compaction, mergeStep, readStep } = scene;
  const isGuided = useContext(MainDiagram);
  const isBusy = useViewSelector(({ view }) => isLoaded(view));
  const shownAt = (step: number) =>
    withoutHiddenParts(compaction ? withCompaction(picture, compaction, step) : picture, omitted);
  const laidOut = shownAt(Number.POSITIVE_INFINITY);
  const { read } = laidOut;

  const last = compaction ? compaction.keys.length + 1 : Math.max(0, (read?.steps.length ?? 0) - 1);
  const played = useSteps(`${headline.node} ${compaction?.at ?? at}`, isGuided && !isBusy ? last : 0, STEP_MS);
  const narrated = compaction ? mergeStep : readStep?.step;
  const step = isGuided && !isBusy ? played : (narrated ?? last);
  const hasPassed = isGuided || readStep?.hasPassed !== false;
  const passesMore =
    !hasPassed && laidOut.levels.some(({ tables }) => tables.some((each) => each.passedAfter === step));
  const isPlaying = step < last || passesMore;
  useLayoutEffect(() => onPlaying(isPlaying), [isPlaying, onPlaying]);

  if (compaction) return { laidOut, painted: shownAt(step) };
  if (!isPlaying || read === undefined) return { laidOut, painted: laidOut };
  const painted = { ...laidOut, read: { ...read, steps: read.steps.slice(0, step + 1) } };
  return { laidOut, painted, progress: { step, hasPassed } };
}

/** In a small window the picture scrolls, and follows the card or entry that is marked `data-active`. */
function useScrollToActive(moment: string | undefined) {
  const wrapper = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const active = moment === undefined ? undefined : wrapper.current?.querySelector('[data-active]');
    const scroller = wrapper.current?.closest('.overflow-y-auto');
    if (!active || !scroller) return;

    // Unlike `scrollIntoView`, this leaves the page around an embed alone.
    const timer = setTimeout(
      () => {
        const [box, window] = [active.getBoundingClientRect(), scroller.getBoundingClientRect()];
        const top = Math.min(box.top - window.top, Math.max(0, box.bottom - window.bottom));
        scroller.scrollBy({ top, behavior: frameClock.reducedMotion.matches ? 'auto' : 'smooth' });
      },
      frameClock.reducedMotion.matches ? 0 : MOVE_MS,
    );
    return () => clearTimeout(timer);
  }, [moment]);
  return wrapper;
}

export function EngineDiagram(props: EngineDiagramProps) {
  const { scene, omitted, room, controls, onSelect } = props;
  const isBusy = useViewSelector(({ view }) => isLoaded(view));
  const isGuided = useContext(MainDiagram);
  const showsFilters = useScreen(({ guide }) => guide?.highlighted.includes('filter') === true);
  // A flush in the set-up of a lesson's step is not what the step is about.
  const stepStart = useScreen(({ guide }) => guide?.from ?? -1);
  const isOld = scene.headline.kind === 'flushed' && (scene.at ?? 0) <= stepStart;
  const headline = isOld ? ({ kind: 'unknown', node: scene.headline.node } as const) : scene.headline;

  const { laidOut, painted: picture, progress } = usePlayedOperation(props);
  const options = { showsFilters, isSteady: !isGuided };
  const fitted = useFitted(room, (within) => layOutEngine(laidOut, headline, omitted, within, options));
  const { layout } = fitted;
  const steps = picture.read?.steps ?? [];
  const tables = picture.levels.flatMap((level) => level.tables);
  const moment = [
    headline.kind,
    'name' in headline && headline.name,
    scene.at,
    steps.length,
    picture.merge?.current ?? picture.merge?.isDone,
  ].join();
  const wrapper = useScrollToActive(isGuided || isBusy || layout.isWide ? undefined : moment);

  // The button that leads on stands out.
  const hasWrites = [picture.memtable, picture.immutable].flatMap(entriesOf).some(isClientRecord);
  const canMerge = !hasWrites && tables.length > 1 && !picture.merge;
  const flush = controls && <EngineButton label="Flush now" isNext={hasWrites} onPress={controls.flush} />;
  const compact = controls && <EngineButton label="Compact now" isNext={canMerge} onPress={controls.compact} />;

  const cardsIn = (zone: 'memory' | 'disk') =>
    layout.cards
      .filter(({ place }) => (typeof place === 'number' || place === 'log') === (zone === 'disk'))
      .map((placed) => {
        const table = tables.find((each) => filterOf(each.table) === placed.place);
        if (table === undefined)
          return (
            <EngineCard
              key={placed.place}
              {...{ picture, headline, omitted, onSelect, placed, progress }}
              button={flush}
            />
          );

        const step = steps.find(({ place }) => place === table.table);
        const isPassed = picture.read !== undefined && progress === undefined;
        return (
          <FilterCard key={placed.place} {...{ placed, step, table, isPassed }} hasBits={!omitted.includes('bloom')} />
        );
      });

  return (
    <ListedEntries value={groupBy(allListedEntries(laidOut), ({ key }) => key)}>
      <div ref={wrapper} className="flex grow flex-col">
        <Picture
          fitted={fitted}
          isStill={isBusy}
          role="group"
          aria-label={describeEngine(headline.node, picture, layout)}
          className={isGuided ? '' : 'mt-0'}
        >
          <MemoryZone layout={layout} />
          {cardsIn('memory')}
          <DiskZone {...{ layout, omitted }} tables={tables.length} button={compact} />
          {cardsIn('disk')}
          {layout.vacancies.map(({ awaits, box }) => (
            <p
              key={awaits}
              style={inBox(box)}
              className="grid place-content-center rounded-[0.6em] border border-dashed border-field-line px-4 text-center text-sm whitespace-normal text-ink-2"
            >
              {vacancyText(awaits, tables.length, controls !== undefined)}
            </p>
          ))}
          <OperationArrows layout={layout} route={arrowsOf(layout, laidOut, headline)} steps={steps.length} />
        </Picture>
      </div>
      {!isGuided && !layout.isWide && <TombstoneNote picture={picture} />}
      {!omitted.includes('legend') && <Legend picture={picture} />}
    </ListedEntries>
  );
}

interface OperationArrowsProps {
  readonly layout: EngineLayout;
  readonly route: Arrows;
  /** How many steps the read has taken. */
  readonly steps: number;
}

function OperationArrows({ layout, route: { arrows, turns, label }, steps }: OperationArrowsProps) {
  const drawn = arrows.filter((_, i) => (turns?.[i] ?? 0) <= steps);
  return (
    <>
      <Lines size={layout}>
        {drawn.map((points) => (
          <Arrow key={JSON.stringify(points)} data-arrow="" points={points} colour="var(--accent)" />
        ))}
      </Lines>
      {label && (
        <b
          {...moving(label.text)}
          role="img"
          aria-label={`Operation: ${label.text}`}
          style={inBox(label.box)}
          className="text-center text-accent"
        >
          {label.text}
        </b>
      )}
    </>
  );
}

function vacancyText(awaits: Vacancy['awaits'], tables: number, isOperated: boolean): string {
  if (!isOperated) return awaits === 'first' ? 'No SSTables yet' : '';

  switch (awaits) {
    case 'first':
      return 'No SSTables yet. “Flush now” writes the memtable here, as a sorted file.';
    case 'second':
      return 'Overwrite or delete a key, and flush again for another SSTable.';
    case 'merged':
      return tables < 2
        ? 'A compaction merges SSTables here.'
        : 'Get a key to see which files it skips. “Compact now” merges them here.';
    default:
      return 'The next flush writes its SSTable here.';
  }
}

function EngineButton({
  label,
  isNext,
  onPress,
}: {
  readonly label: string;
  readonly isNext: boolean;
  readonly onPress: () => void;
}) {
  return (
    <Button
      data-controls=""
      look={isNext ? 'primary' : 'plain'}
      disabled={!useCanAct()}
      onClick={ignoreDoubleClick(onPress)}
      className={`relative z-1 h-7.5! min-h-0! text-sm font-medium ${isNext ? '' : 'border-field-line!'}`}
    >
      {label}
    </Button>
  );
}

function MemoryZone({ layout: { memory, isWide } }: { readonly layout: EngineLayout }) {
  return (
    memory && (
      <p {...moving('memory')} aria-hidden style={inBox(memory)} className="rounded-[0.7em] bg-accent-soft px-3.5 py-1">
        <b>Memory</b> <span className={`text-xs text-ink-2 ${isWide ? 'block' : ''}`}>lost in a crash</span>
      </p>
    )
  );
}

interface DiskZoneProps {
  readonly layout: EngineLayout;
  readonly omitted: readonly DiagramPart[];
  readonly tables: number;
  readonly button: ReactNode;
}

function DiskZone({ layout: { disk, isWide, cards }, omitted, tables, button }: DiskZoneProps) {
  const drawn = cards.filter(({ place }) => typeof place === 'number').length;
  return (
    disk && (
      <div
        {...moving('disk')}
        data-part={omitted.includes('disk') ? undefined : 'disk'}
        style={inBox(disk)}
        className="rounded-[0.7em] bg-(--group) pr-4.75 pl-3.5"
      >
        <div className={`flex items-center gap-3 ${button ? 'h-9.5' : 'h-7.5'}`}>
          <p aria-hidden className="mr-auto">
            <b>Disk</b> {isWide && <span className="text-xs text-ink-2">survives a crash</span>}
          </p>
          {drawn < tables && !omitted.includes('disk') && (
            <span className="relative z-1 bg-(--group) text-xs text-ink-2">{`${drawn} of ${tables} SSTables`}</span>
          )}
          {button}
        </div>
      </div>
    )
  );
}

/** A narrow row has no room for this. */
function TombstoneNote({ picture }: { readonly picture: StoragePicture }) {
  const { tombstoneGraceMs } = useLab().config;
  return (
    allListedEntries(picture).some(isClientTombstone) && (
      <p className="mt-2 text-ink-2">
        A tombstone is kept for a grace period of {waitText(tombstoneGraceMs)}, in case a replica missed the delete.
      </p>
    )
  );
}

const TERMS: readonly (readonly [term: string, meaning: string, applies: (entry: Entry) => boolean])[] = [
  [
    'Shadowed',
    'a newer entry of the key exists, so reads ignore this one. Compaction drops it from an SSTable; a log is discarded after its flush.',
    ({ isShadowed }) => isShadowed === true,
  ],
  ['Tombstone', 'a client’s delete, stored and replicated like any other version.', isClientTombstone],
  [
    'Engine tombstone',
    'this node removed the record; it hides older entries until compaction.',
    ({ value }) => value === undefined,
  ],
];

function Legend({ picture }: { readonly picture: StoragePicture }) {
  const entries = allListedEntries(picture);
  const terms = TERMS.filter(([, , applies]) => entries.some(applies));
  return (
    <p data-part="legend" className="mt-2 flex flex-wrap gap-x-4 text-ink-2 empty:hidden">
      {picture.read && picture.levels.length > 0 && (
        <span>
          Bar: the table’s key range. Dot: the key. Grid: the Bloom filter of the one block that can hold the key, with
          the tested bits marked.
        </span>
      )}
      {terms.map(([term, meaning]) => (
        <span key={term}>
          <strong className="font-medium text-ink">{term}</strong>: {meaning}
        </span>
      ))}
    </p>
  );
}
