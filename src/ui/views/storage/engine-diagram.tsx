// Paints one engine: its two zones, their cards, and the arrows of the operation that the headline names.

import { useMemo } from 'react';
import { groupBy } from '../../../base/collections';
import { type Entry, isClientTombstone } from '../../../trace/headlines/read-steps';
import type { Size } from '../../browser/use-size';
import { Arrow, inBox, Lines, Picture, useFitted } from '../picture/picture';
import { EngineCard, type EngineProps } from './engine-card';
import { ListedEntries } from './entry-list';
import { type EngineLayout, layOutEngine } from './storage-layout';
import { allListedEntries, type StoragePicture } from './storage-picture';

export function EngineDiagram({ room, ...engine }: EngineProps & { readonly room: Size }) {
  const { picture, headline, omitted } = engine;
  const fitted = useFitted(room, (within) => layOutEngine(picture, headline, omitted, within));
  const { memory, disk, isWide, cards, levels, vacancy, arrows, label } = fitted.layout;
  const listed = useMemo(() => groupBy(allListedEntries(picture), ({ key }) => key), [picture]);

  return (
    <ListedEntries value={listed}>
      <Picture fitted={fitted}>
        {memory && (
          <div style={inBox(memory)} className="rounded-[0.7em] bg-accent-soft px-3.5 py-2.5">
            <p className="font-bold">Memory</p>
            <p className={`text-xs whitespace-normal text-ink-2 ${isWide ? '' : 'w-18'}`}>lost in a crash</p>
          </div>
        )}
        {disk && (
          <p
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
          <LevelName key={row.level.level} {...row} />
        ))}
        {cards.map((placed) => (
          <EngineCard key={placed.place} {...engine} placed={placed} namesLevel={!isWide} />
        ))}
        <Lines size={fitted.layout}>
          {arrows.map((points) => (
            <Arrow key={JSON.stringify(points)} data-arrow="" points={points} colour="var(--accent)" />
          ))}
        </Lines>
        {label && (
          <b style={inBox(label.box)} className="text-center text-accent">
            {label.text}
          </b>
        )}
      </Picture>
      {!omitted.includes('legend') && <Legend picture={picture} />}
    </ListedEntries>
  );
}

function LevelName({ level: { level, tables }, shown, box }: EngineLayout['levels'][number]) {
  const isInputs = level === 'inputs';
  return (
    <p data-part={isInputs ? 'compaction' : `level:${level}`} style={inBox(box)} className="pt-2 text-xs text-ink-2">
      <b className="block text-sm text-ink">{isInputs ? 'Merged' : `Level ${level}`}</b>
      {isInputs ? 'deleted' : level === 0 ? 'newest' : 'older'}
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
