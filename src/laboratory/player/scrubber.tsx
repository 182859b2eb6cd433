// The timeline: a slider over the story's captions, with the mark of each line of Story.
import { type PointerEvent, useEffect, useMemo, useRef, useState } from 'react';
import { useActions, useLab } from '../context/lab-context';
import { useNarration } from '../context/use-narration';
import { clockText } from '../format/numbers';
import { playbackOf } from '../playback/store';
import { useUiStore } from '../state/ui-store';
import { timelineOf } from '../story/story-model';
import { SeekScheduler } from './seek-scheduler';

export function Scrubber() {
  const lab = useLab();
  const { backToNow, goToBeat } = useActions();
  const outline = useNarration((story) => story.outline);
  const beats = useNarration((story) => story.beats);
  const current = useNarration((story) => story.current);
  const isLive = useUiStore((ui) => ui.viewPosition === 'live');
  const { marks, places } = useMemo(() => timelineOf({ outline, beats }, lab.trace.latest()), [outline, beats, lab]);
  const track = useRef<HTMLDivElement>(null);
  const handle = useRef<HTMLSpanElement>(null);
  const isDragging = useRef(false);
  const [seeks] = useState(() => new SeekScheduler());
  useEffect(() => () => seeks.request(undefined), [seeks]);

  const end = Math.max(1, beats.length); // the position after the last caption is the live view
  const exact = beats.findIndex(({ id }) => id === current?.id);
  const reached = exact === -1 ? beats.findLastIndex(({ index }) => index <= (current?.index ?? 0)) : exact;
  const position = isLive ? end : Math.max(0, reached);

  const seek = (to: number) => {
    const beat = beats[to];
    if (beat === undefined) return backToNow();
    // New beats would shift the scale under the pointer.
    playbackOf(lab).dispatch({ kind: 'Pause' });
    goToBeat(beat);
  };

  // Captions are not evenly spaced, so the native slider cannot handle the pointer.
  const followPointer = ({ clientX }: PointerEvent) => {
    if (!isDragging.current || track.current === null) return;

    const { left, width } = track.current.getBoundingClientRect();
    const distances = [...places, 1].map((place) => Math.abs(left + place * width - clientX));
    const nearest = distances.indexOf(Math.min(...distances));
    // The handle moves at once, without a render. The picture follows when there is time.
    handle.current?.style.setProperty('--pointer', `${Math.min(width, Math.max(0, clientX - left))}px`);
    seeks.request(nearest === position ? undefined : () => seek(nearest));
  };
  const startDrag = (event: PointerEvent) => {
    isDragging.current = event.button === 0;
    event.currentTarget.setPointerCapture(event.pointerId);
    event.currentTarget.querySelector('input')?.focus();
    followPointer(event);
  };
  const endDrag = () => {
    isDragging.current = false;
    seeks.flush();
    handle.current?.style.removeProperty('--pointer');
  };

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: the input takes the keyboard and assistive technology
    <div
      data-timeline=""
      title="Drag to go back. Each dot is a line of Story."
      onPointerDown={beats.length === 0 ? undefined : startDrag}
      onPointerMove={followPointer}
      onLostPointerCapture={endDrag}
      onMouseDown={(event) => event.preventDefault()} // keeps the focus on the input
      className="relative flex h-full touch-pan-y items-center has-enabled:cursor-pointer"
    >
      <div
        ref={track}
        aria-hidden
        className="relative mx-2 h-[3px] flex-1 rounded-full bg-line forced-color-adjust-none"
      >
        {marks.map(({ id, place, mark }) => (
          <span
            key={id}
            data-line-mark=""
            className="absolute top-1/2 size-2 -translate-1/2 rounded-full"
            // A mark is no wider than its line's share of the track, so that it never covers the next.
            style={{ left: `${100 * place}%`, maxWidth: `max(1px, ${100 / marks.length}%)`, background: mark }}
          />
        ))}
        <span
          ref={handle}
          data-handle=""
          className="absolute top-1/2 size-4 -translate-1/2 rounded-full border-2 border-panel bg-accent"
          style={{ left: `var(--pointer, ${100 * (places[position] ?? 1)}%)` }}
        />
      </div>
      <input
        type="range"
        aria-label="Position in the story"
        aria-valuetext={isLive || current === undefined ? 'now' : `${clockText(current.at)}: ${current.text}`}
        max={end}
        value={position}
        disabled={beats.length === 0}
        onChange={(event) => seek(event.target.valueAsNumber)}
        className="scrubber"
      />
    </div>
  );
}
