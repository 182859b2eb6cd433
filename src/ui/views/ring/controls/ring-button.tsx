// The middle of the small hash ring, which lists the key's replicas and enlarges the ring, and the way back.
import { Minimize2 } from 'lucide-react';
import type { DiagramPart } from '../../../../course/parts';
import { Button } from '../../../components/button';
import { countText } from '../../../format/numbers';
import { boxStyle } from '../cards/card-text';
import { boxAround } from '../geometry/label-placement';
import { SMALL_RING_PX } from '../geometry/ring-geometry';
import { LABEL_FONT_PX } from '../geometry/text-fit';
import { hasNodeColours } from '../layout/ring-mode';
import type { RingFrame } from '../scene/use-ring-frame';
import type { RingScene } from '../scene/use-ring-scene';

interface RingButtonProps {
  readonly frame: RingFrame;
  readonly scene: RingScene;
  readonly hidden: readonly DiagramPart[];
  readonly onEnlarge: (isEnlarged: boolean) => void;
}

/** A longer list of names is replaced by their number. */
const MAX_LIST_CHARACTERS = 16;

export function RingButton({ frame, scene, hidden, onEnlarge }: RingButtonProps) {
  const { layout, scale, copies } = frame;
  if (frame.isCompact) return null;

  if (frame.mode !== 'beside')
    return (
      hasNodeColours(frame.mode) &&
      frame.canShrink && (
        <div data-controls="" className="absolute bottom-1.5 left-1.5 flex!">
          <Button
            size="small"
            aria-label="Shrink the hash ring"
            title="Shrink the hash ring"
            className="min-h-0!"
            onClick={() => onEnlarge(false)}
          >
            <Minimize2 aria-hidden size="0.875rem" />
          </Button>
        </div>
      )
    );

  const owners = hidden.includes('preference-list') ? [] : (scene.selectedKey?.marks?.badges ?? []);
  const listOf = (isFallback: boolean) => {
    const nodes = owners.filter(({ rank }) => rank > copies === isFallback).toSorted((a, b) => a.rank - b.rank);
    const names = nodes.map(({ node }) => node).join(', ');
    return names.length > MAX_LIST_CHARACTERS ? countText(nodes.length, 'node') : names;
  };
  const [replicas, fallbacks] = [listOf(false), listOf(true)];
  const side = 1.35 * layout.inner;
  const fontPx = Math.max(LABEL_FONT_PX, Math.min(LABEL_FONT_PX * scale, side / 9));

  return (
    <button
      type="button"
      title="Enlarge the hash ring"
      className="absolute flex min-h-0! min-w-0! cursor-zoom-in! flex-col items-center justify-center rounded-full leading-snug whitespace-nowrap text-ink-2 hover:bg-raised"
      style={boxStyle(boxAround(layout.centre, side, side), fontPx)}
      onClick={() => onEnlarge(true)}
    >
      <span className="sr-only">Enlarge the hash ring. </span>
      {layout.outer >= SMALL_RING_PX &&
        (replicas === '' ? (
          <>
            <b className="font-semibold text-ink">Hash ring</b> {countText(frame.ring.tokens.length, 'range')}
          </>
        ) : (
          <>
            {frame.isPreview && <b className="font-semibold text-ink">Hash ring</b>}
            {frame.isPreview ? 'The key belongs on' : 'Replicas'}{' '}
            <b className={`font-bold text-accent ${frame.isPreview ? 'text-[1.35em]' : ''}`}>{replicas}</b>
            {fallbacks !== '' && <span> then {fallbacks}</span>}
          </>
        ))}
    </button>
  );
}
