// Animates an engine's changes once. A new table slides out of the memtable or the input tables, a crash wipes the
// memtable's entries, and a restart copies them back from the log. The animations do not affect the final layout.
import { type RefObject, useLayoutEffect, useRef } from 'react';
import type { LabTime, NodeId } from '../../../base/ids';
import type { StoragePicture } from './storage-picture';

interface Box {
  readonly left: number;
  readonly top: number;
  readonly width: number;
  readonly height: number;
}

interface Drawn {
  readonly node: NodeId;
  readonly at: LabTime;
  readonly levels: ReadonlyMap<number, number>;
  readonly boxes: ReadonlyMap<string, Box>;
  /** The memtable's list of entries; undefined while the node is down. */
  readonly entries: Element | null | undefined;
}

const TIMING = { duration: 700, easing: 'ease-in-out' } as const;

/** Returns a ref for the positioned element that contains the cards. */
export function useEngineAnimation(
  node: NodeId,
  at: LabTime,
  picture: StoragePicture,
): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null);
  const drawn = useRef<Drawn>(undefined);
  useLayoutEffect(() => {
    const root = ref.current;
    if (root === null) return;
    const cards = new Map(
      Array.from(root.querySelectorAll<HTMLElement>('[data-place]'), (card) => [card.dataset.place ?? '', card]),
    );
    const before = drawn.current;
    const now: Drawn = {
      node,
      at,
      levels: new Map(picture.levels.flatMap(({ level, tables }) => tables.map(({ table }) => [table, level]))),
      boxes: new Map(Array.from(cards, ([place, card]) => [place, boxOf(card)])),
      entries: picture.memtable && root.querySelector('[data-place=memtable] ul'),
    };
    drawn.current = now;
    if (before?.node !== node || at < before.at || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    if (at > before.at) animateTableChanges(root, cards, before, now);
    if (before.entries && now.entries === undefined) animateCrash(cards.get('memtable'), before.entries);
    else if (before.entries === undefined && now.entries) animateReplay(cards.get('log'), now.entries);
  });
  return ref;
}

// Use the `offset*` properties, because they are not affected by a running animation's transform.
const boxOf = (card: HTMLElement): Box => ({
  left: card.offsetLeft,
  top: card.offsetTop,
  width: card.offsetWidth,
  height: card.offsetHeight,
});

function animateTableChanges(
  root: HTMLElement,
  cards: ReadonlyMap<string, HTMLElement>,
  before: Drawn,
  now: Drawn,
): void {
  const changed = [...now.levels].filter(([table, level]) => before.levels.get(table) !== level);
  if (changed.length === 0) return;

  const inputs = [...before.levels.keys()].flatMap((table) =>
    now.levels.has(table) ? [] : (before.boxes.get(`${table}`) ?? []),
  );
  const memory = before.boxes.get('immutable') ?? before.boxes.get('memtable');
  const outputs: Box[] = [];
  for (const [table, level] of now.levels) {
    const card = cards.get(`${table}`);
    const to = now.boxes.get(`${table}`);
    const isNew = !before.levels.has(table);
    const from = isNew ? (level === 0 ? memory : inputs[outputs.length % inputs.length]) : before.boxes.get(`${table}`);
    if (card === undefined || to === undefined || from === undefined) continue;
    if (isNew && level > 0) outputs.push(to);
    const translate = `${from.left - to.left}px ${from.top - to.top}px`;
    card.animate(
      [
        { translate, opacity: isNew ? 0.2 : 1 },
        { translate: '0 0', opacity: 1 },
      ],
      TIMING,
    );
  }

  inputs.forEach((from, i) => {
    const outline = root.appendChild(document.createElement('div'));
    outline.className = 'pointer-events-none absolute rounded-lg border-2 border-accent bg-accent/15';
    const to = outputs[i % outputs.length] ?? from;
    const motion = outline.animate(
      [
        { ...toPixelKeyframe(from), opacity: 1 },
        { ...toPixelKeyframe(to), opacity: 0.1 },
      ],
      TIMING,
    );
    motion.onfinish = () => outline.remove();
  });
}

const CRASH_MS = 1500;

function animateCrash(memtable: HTMLElement | undefined, entries: Element): void {
  if (memtable === undefined) return;
  const copy = memtable.appendChild(document.createElement('div'));
  copy.className = 'absolute inset-x-0 top-[2em] bottom-1 overflow-hidden bg-panel px-1 line-through decoration-bad';
  copy.inert = true;
  copy.append(entries.cloneNode(true));
  const fading = copy.animate({ opacity: [1, 1, 0] }, CRASH_MS);
  fading.onfinish = () => copy.remove();
}

const REPLAY_MS = { move: 900, stagger: 2000 };

/** Moves each entry from its row in the log, in the log's order. */
function animateReplay(log: HTMLElement | undefined, entries: Element): void {
  if (log === undefined) return;
  const logged = [...log.querySelectorAll<HTMLElement>('[data-entry]')];
  const rows = Array.from(entries.querySelectorAll<HTMLElement>('[data-entry]'), (row) => ({
    row,
    place: logged.findLastIndex(({ dataset }) => dataset.entry === row.dataset.entry),
  }));
  for (const [i, { row, place }] of rows.toSorted((a, b) => a.place - b.place).entries()) {
    const from = (logged[place] ?? log).getBoundingClientRect();
    const to = row.getBoundingClientRect();
    const background = 'var(--accent-soft)';
    row.animate(
      [
        { translate: `${from.left - to.left}px ${from.top - to.top}px`, opacity: 0, background },
        { opacity: 1, offset: 0.1 },
        { translate: '0 0', opacity: 1, background },
      ],
      {
        duration: REPLAY_MS.move,
        delay: (REPLAY_MS.stagger * i) / Math.max(3, rows.length),
        easing: 'ease-in-out',
        fill: 'backwards',
      },
    );
  }
}

const toPixelKeyframe = (box: Box): Keyframe =>
  Object.fromEntries(Object.entries(box).map(([side, px]) => [side, `${px}px`]));
