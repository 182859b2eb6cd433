// Animates a flush or compaction once: the new table slides out of the memtable or the input tables. The animation does
// not affect the final layout.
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
}

const TIMING = { duration: 700, easing: 'ease-in-out' } as const;

/** Returns a ref for the positioned element that contains the cards. */
export function useTableAnimation(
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
    };
    drawn.current = now;
    if (before?.node !== node || at <= before.at || matchMedia('(prefers-reduced-motion: reduce)').matches) return;
    animateTableChanges(root, cards, before, now);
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
    const [card, to] = [cards.get(`${table}`), now.boxes.get(`${table}`)];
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

const toPixelKeyframe = (box: Box): Keyframe =>
  Object.fromEntries(Object.entries(box).map(([side, px]) => [side, `${px}px`]));
