// Paints one engine: its two zones, their cards, and the arrows of the operation that the headline names.

import { useContext, useLayoutEffect, useMemo } from 'react';
import { groupBy } from '#base/collections.ts';
import type { LabTime } from '#base/ids.ts';
import { type Entry, isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import type { Size } from '../../browser/use-size';
import { useViewSelector } from '../../context/lab-context';
import { MainDiagram, useScreen } from '../../screen/use-screen';
import { isLoaded } from '../../selectors/running-load';
import { Arrow, inBox, Lines, Picture, useFitted } from '../picture/picture';
import { moving, useSteps } from '../picture/picture-motion';
import { EngineCard, type EngineProps } from './engine-card';
import { ListedEntries } from './entry-list';
import { FilterCard } from './filter-card';
import { type EngineLayout, filterOf, layOutEngine } from './storage-layout';
import { allListedEntries, type StoragePicture, withFlush, withReadSteps } from './storage-picture';
import { describeEngine } from './storage-text';

interface EngineDiagramProps extends EngineProps {
  readonly room: Size;
  /** Reports whether the picture has yet to reach the result. */
  readonly onPlaying: (isPlaying: boolean) => void;
  /** The time of the get or flush that the headline names. */
  readonly at: LabTime | undefined;
  /** The step of the get that the caption describes. */
  readonly readStep: number | undefined;
}

/** A flush has one caption, and so has a read in a lesson. Their pictures play by themselves. */
const STEP_MS = { read: 800, flush: 1200 };

const MIN_WIDTH_WITH_FREED_PX = 660;

/** Plays the headline's read or flush step by step. Returns the picture to lay out, and the one to paint. */
function usePlayedOperation({ picture, headline, at, readStep, room, onPlaying }: EngineDiagramProps) {
  const isGuided = useContext(MainDiagram);
  const isBusy = useViewSelector(({ view }) => isLoaded(view));
  const { node } = headline;
  const { read } = picture;
  const flushed = headline.kind === 'flushed' && picture.immutable === undefined ? headline.table : undefined;

  const last = at === undefined || isBusy ? 0 : read ? read.steps.length - 1 : Number(flushed !== undefined);
  const playsAlone = isGuided || read === undefined;
  const played = useSteps(`${node} ${headline.kind} ${at}`, playsAlone ? last : 0, STEP_MS[read ? 'read' : 'flush']);
  const step = playsAlone ? played : (readStep ?? last);
  const isPlaying = step < last;
  useLayoutEffect(() => onPlaying(isPlaying), [isPlaying, onPlaying]);

  // A narrow picture has no room to keep the emptied memtable.
  const hasFlush = flushed !== undefined && (isPlaying || room.width >= MIN_WIDTH_WITH_FREED_PX);
  const shown = hasFlush ? withFlush(picture, flushed, !isPlaying) : picture;
  const painted = isPlaying ? withReadSteps(shown, step + 1) : shown;
  // Both ends of a flush have room for its entries throughout, so that only the entries move.
  const laidOut = hasFlush ? { ...picture, immutable: withFlush(picture, flushed, false).immutable } : picture;

  return { laidOut, painted, isReading: isPlaying && read !== undefined };
}

export function EngineDiagram(props: EngineDiagramProps) {
  const isBusy = useViewSelector(({ view }) => isLoaded(view));
  const { room, at = 0, onFollow } = props;
  // A flush in the set-up of a lesson's step is not what the step is about.
  const stepStart = useScreen(({ guide }) => guide?.from ?? -1);
  const isOld = props.headline.kind === 'flushed' && at <= stepStart;
  const headline = isOld ? ({ kind: 'unknown', node: props.headline.node } as const) : props.headline;

  const { laidOut, painted: picture, isReading } = usePlayedOperation({ ...props, headline });
  const isGuided = useContext(MainDiagram);
  const showsFilters = useScreen(({ guide }) => guide?.highlighted.includes('filter') === true);
  // A flush is about its entries, so the laboratory lists them even without Details.
  const omitted =
    headline.kind === 'flushed' && !isGuided ? props.omitted.filter((part) => part !== 'entries') : props.omitted;

  const fitted = useFitted(room, (within) => layOutEngine(laidOut, headline, omitted, within, showsFilters));
  const { memory, disk, isWide, cards, levels, vacancy, turns, label } = fitted.layout;
  const steps = picture.read?.steps ?? [];
  const arrows = fitted.layout.arrows.filter((_, i) => (turns?.[i] ?? 0) <= steps.length);
  const listed = useMemo(() => groupBy(allListedEntries(picture), ({ key }) => key), [picture]);
  const tables = picture.levels.flatMap((level) => level.tables);
  const namesLevels = !omitted.includes('numbers') || picture.levels.length > 1;

  return (
    <ListedEntries value={listed}>
      <Picture
        fitted={fitted}
        isStill={isBusy}
        role="group"
        aria-label={describeEngine(headline.node, picture, fitted.layout)}
        className={isGuided ? '' : 'mt-0'}
      >
        {memory && (
          <div
            {...moving('memory')}
            aria-hidden
            style={inBox(memory)}
            className="rounded-[0.7em] bg-accent-soft px-3.5 py-2.5"
          >
            <p className="font-bold">Memory</p>
            <p className={`text-xs whitespace-normal text-ink-2 ${isWide ? '' : 'w-18'}`}>lost in a crash</p>
          </div>
        )}
        {disk && (
          <p
            {...moving('disk')}
            aria-hidden
            data-part={omitted.includes('disk') ? undefined : 'disk'}
            style={inBox(disk)}
            className="rounded-[0.7em] bg-(--group) px-3.5 py-0.5"
          >
            <b>Disk</b> {isWide && <span className="text-xs text-ink-2">survives a crash</span>}
          </p>
        )}
        {vacancy && (
          <p
            style={inBox(vacancy)}
            className="grid place-content-center rounded-[0.6em] border border-dashed border-field-line text-sm text-ink-2"
          >
            no SSTables yet
          </p>
        )}
        {levels.map((row) => (
          <LevelName key={row.level.level} {...row} isNamed={namesLevels} />
        ))}
        {cards.map((placed) => {
          const filtered = tables.find(({ table }) => filterOf(table) === placed.place);
          if (filtered === undefined)
            return (
              <EngineCard
                key={placed.place}
                {...{ picture, headline, omitted, onFollow, placed, isReading }}
                namesLevel={!isWide && namesLevels}
              />
            );

          const step = steps.find(({ place }) => place === filtered.table);
          return (
            <FilterCard
              key={placed.place}
              {...{ placed, step }}
              isPassed={picture.read !== undefined && !isReading}
              table={filtered}
              hasBits={!omitted.includes('bloom')}
            />
          );
        })}
        <Lines size={fitted.layout}>
          {arrows.map((points) => (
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
      </Picture>
      {!omitted.includes('legend') && <Legend picture={picture} />}
    </ListedEntries>
  );
}

function LevelName({
  level: { level, tables },
  shown,
  box,
  isNamed,
}: EngineLayout['levels'][number] & { readonly isNamed: boolean }) {
  return (
    <p
      {...moving(`level ${level}`)}
      role="img"
      aria-label={`Level ${level}: ${tables.map(({ title }) => title).join(', ')}`}
      aria-hidden={!isNamed}
      data-part={`level:${level}`}
      style={inBox(box)}
      className="pt-2 text-xs text-ink-2"
    >
      {isNamed && <b className="block text-sm text-ink">Level {level}</b>}
      {(isNamed || tables.length > 1) && (level === 0 ? 'newest' : 'older')}
      {shown < tables.length && <span className="block">{`${shown} of ${tables.length}`}</span>}
    </p>
  );
}

const TERMS: readonly (readonly [term: string, meaning: string, applies: (entry: Entry) => boolean])[] = [
  [
    'Shadowed',
    'a newer entry of the key exists, so reads ignore this one. Compaction drops it from an SSTable; a log is discarded after its flush.',
    ({ isShadowed }) => isShadowed === true,
  ],
  ['Client tombstone', 'a client’s delete, stored and replicated like any other version.', isClientTombstone],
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
