// The Overview: the network, and beside or below it the mechanisms. Lessons, embeds and slides have one figure at most.
import { useContext } from 'react';
import type { Mechanism } from '#base/view-names.ts';
import { IS_EMBED } from '../browser/embedding';
import { prefetchedComponent } from '../browser/lazy-component';
import { type Size, useSize } from '../browser/use-size';
import { useNarration } from '../context/use-narration';
import { figureNeededBy } from '../playback/figure';
import { OnSlide, useScreen, useShows } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { useFollowedFigure } from './common/use-figure';
import { useTheme } from './common/use-theme';
import type { MechanismsShape } from './mechanisms/mechanisms';
import { useHasLargeRing } from './network/scene/large-ring';
import { NetworkDiagram } from './network-diagram';

const Mechanisms = prefetchedComponent(async () => (await import('./mechanisms/mechanisms')).Mechanisms);
const OpenFigure = prefetchedComponent(async () => (await import('./mechanisms/open-figure')).OpenFigure);

/** Each has its size before its content has loaded, so that the network does not move. */
const SLOTS = {
  column: 'w-[clamp(22.5rem,24vw,32rem)] border-l',
  strip: 'h-[max(12.1rem,36%)]',
  bar: 'h-10 pointer-coarse:h-11',
  rail: 'box-content w-11 border-l',
  beside: 'w-[clamp(15rem,34%,30rem)] border-l',
  below: 'h-[clamp(9rem,38%,20rem)] border-t',
} as const;

/** The least size of the whole Overview for each slot, in px at the default text size. */
const LEAST = {
  column: { width: 900, height: 480 },
  strip: { width: 680, height: 500 },
  bar: { width: 340, height: 300 },
  beside: { width: 880, height: 240 },
  below: { width: 300, height: 520 },
} as const;

/** From this width on, an embed always has a figure, so that the network does not move when a caption needs one. */
const LEAST_EMBED_WIDTH = 720;

const hasRoomFor =
  ({ width, height }: Size) =>
  (slot: keyof typeof LEAST): boolean =>
    width >= LEAST[slot].width && height >= LEAST[slot].height;

const shapeIn = (room: Size): MechanismsShape => (['column', 'strip', 'bar'] as const).find(hasRoomFor(room)) ?? 'rail';

/** A small picture has a figure only if it is about that. */
function figureSlotIn(room: Size, isNeeded: boolean): 'beside' | 'below' | undefined {
  const fitting = (['beside', 'below'] as const).find(hasRoomFor(room));
  if (fitting !== undefined || !isNeeded) return fitting;
  return room.width > 1.4 * room.height && room.width > 450 ? 'beside' : 'below';
}

/** A slide chooses its `figure`. */
export function Overview({ figure: given }: { readonly figure?: Mechanism | undefined }) {
  const [frame, size] = useSize<HTMLDivElement>();
  const { scale } = useTheme();
  const isOnSlide = useContext(OnSlide);
  const hasRows = useShows('mechanisms') && !isOnSlide;
  const hasOwnColumn = useShows('mechanisms-column') && !isOnSlide;
  const hasLargeRing = useHasLargeRing();

  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const isHighlighted = useScreen(({ guide }) => guide?.needsFigure === true);
  const mayKeep = useShows('user-text') && !isGuided;
  const kept = useNarration(({ keptFigure }) => (mayKeep ? keptFigure : undefined));
  const followed = useFollowedFigure();
  // An embed has no rows, so its one figure must be that of the caption.
  const isEmbeddedRun = IS_EMBED && !isGuided;
  const needed = useNarration((story) => (isEmbeddedRun ? figureNeededBy(story.caption) : undefined));
  const figure = given ?? needed ?? kept ?? followed;

  const room =
    size && !hasOwnColumn && !hasLargeRing ? { width: size.width / scale, height: size.height / scale } : undefined;
  const shape = room && hasRows ? shapeIn(room) : undefined;
  const staysOpen = isEmbeddedRun && (room?.width ?? 0) >= LEAST_EMBED_WIDTH;
  const isWanted = isHighlighted || (needed ?? kept) !== undefined || staysOpen;
  const slot = shape ?? (room && figure && figureSlotIn(room, isWanted));
  const isBelow = slot === 'strip' || slot === 'bar' || slot === 'below';
  // Tab must not reach the nodes under a figure that covers them.
  const isCovered = useNarration(({ keptFigure }) => (shape === 'bar' || shape === 'rail') && keptFigure !== undefined);

  return (
    <div ref={frame} className={`relative flex size-full min-h-0 ${isBelow ? 'flex-col' : ''}`}>
      <div className={`min-h-0 min-w-0 flex-1 [container-type:size] ${isCovered ? 'invisible' : ''}`}>
        {size && <NetworkDiagram />}
      </div>
      {slot !== undefined && (
        <div data-figures={shape ? undefined : ''} className={`flex shrink-0 border-line bg-panel ${SLOTS[slot]}`}>
          {shape ? <Mechanisms shape={shape} /> : figure && <OpenFigure mechanism={figure} />}
        </div>
      )}
    </div>
  );
}

/** On a desktop, the laboratory gives the mechanisms the whole height, beside both the stage and the player. */
export function MechanismsColumn() {
  const isShown = useShows('mechanisms-column');
  const isCovered = useUiStore((ui) => ui.question !== undefined);
  if (useHasLargeRing() || !isShown || isCovered) return null;

  return (
    <div className={`shrink-0 border-line bg-panel ${SLOTS.column}`}>
      <Mechanisms shape="column" />
    </div>
  );
}
