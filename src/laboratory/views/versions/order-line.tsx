// The line of a compact box that orders its version among the others: its vector clock, or its timestamp.
import { counterOf, versionId } from '#simulator/trace/events/causality.ts';
import { units } from '../picture/picture';
import { estimateWidth, FONT } from '../picture/picture-layout';
import type { ShownClock } from './version-text';

interface LineClock extends ShownClock {
  /** The actors of all clocks in the figure. */
  readonly actors: readonly string[];
  readonly deciding?: readonly string[];
}

/** At most one is set. */
export interface Order {
  readonly clock: LineClock | undefined;
  readonly timestamp: string | undefined;
}

interface LineRoom {
  /** The actor that made the version. */
  readonly writer: string;
  readonly width: number;
  readonly nameWidth: number;
}

const WORD_GAP = 5;

/** The width of words in the small font, each with the gap after it. */
export const widthOf = (...words: readonly (string | undefined)[]): number =>
  words.reduce((width, word) => (word ? width + estimateWidth(word, FONT.small) + WORD_GAP : width), 0);

export function OrderLine({ clock, timestamp, ...room }: Order & LineRoom) {
  if (clock !== undefined) return <ClockLine shown={clock} {...room} />;
  if (timestamp === undefined) return null;

  return (
    <span data-part="timestamp" className="flex gap-1.25">
      <LineName name="time" nameWidth={room.nameWidth} room={room.width - widthOf(timestamp)} />{' '}
      <span>{timestamp}</span>
    </span>
  );
}

/** The name lines up with those of the fields, and is the first thing to give way. */
function LineName({ name, nameWidth, room }: { name: string; nameWidth: number; room: number }) {
  if (widthOf(name) > room + WORD_GAP) return null;

  return (
    <span className="text-ink-2" style={{ minWidth: units(Math.max(0, Math.min(nameWidth - WORD_GAP, room))) }}>
      {name}
    </span>
  );
}

/** A clock that does not fit leaves out its zeros, and then the entries that decide nothing. */
function ClockLine({ shown, writer, width, nameWidth }: LineRoom & { readonly shown: LineClock }) {
  const { clock, dot, actors, deciding = [], dropped = [] } = shown;
  const entryOf = (actor: string) => `${actor}:${counterOf(clock, actor)}`;
  const dotText = dot && `+${versionId(dot)}`;
  const isPartial = (some: readonly string[]) => clock.some(({ actor }) => !some.includes(actor));
  const roomAfter = (some: readonly string[]) =>
    width - widthOf(...some.map(entryOf), dotText, isPartial(some) ? '…' : undefined);

  const ranked = [...new Set([...deciding, writer, ...actors])].filter((actor) => counterOf(clock, actor) > 0);
  const choices = [actors, ...ranked.map((_, i) => ranked.slice(0, ranked.length - i))];
  const listed = choices.find((some) => roomAfter(some) >= 0) ?? [];

  return (
    <span translate="no" data-part="clock" className="flex gap-1.25">
      <LineName name={dot ? 'context' : 'clock'} nameWidth={nameWidth} room={roomAfter(listed)} />{' '}
      {actors
        .filter((actor) => listed.includes(actor))
        .map((actor) => (
          <span
            key={actor}
            data-deciding={deciding.includes(actor) ? '' : undefined}
            className={`data-deciding:font-bold ${dropped.includes(actor) ? 'line-through decoration-bad decoration-2' : ''}`}
          >
            {`${entryOf(actor)} `}
          </span>
        ))}
      {isPartial(listed) && <span className="text-ink-2">…</span>}
      {dotText && <b className="-my-px rounded-[0.35em] border border-ink-2 px-0.5 font-semibold">{dotText}</b>}
    </span>
  );
}
