// A vector clock on one line, in the nodes' colours: `A:3 B:1`, or `[A:2 B:1] + A:4` for a context plus a dot.
import { versionId } from '../../../trace/events/causality';
import { useLab } from '../../context/lab-context';
import { colourIndexOf } from '../../context/nodes';
import { nodeTextColour } from '../../format/node-colours';
import { vectorClockText } from '../../format/values';
import type { ShownClock } from './version-text';

interface ClockTextProps extends ShownClock {
  /**
   * The available width in characters. Entries that do not fit are left out, but the dot is always shown.
   */
  readonly characters: number;
}

export function ClockText({ clock, dot, dropped = [], note, characters }: ClockTextProps) {
  const lab = useLab();
  const room = characters - (dot === undefined ? 0 : `[] + ${versionId(dot)}`.length);
  // The context's entry for the dot's node shows what the writer had not seen, so it is the last to be left out.
  const kept = clock.toSorted((a, b) => Number(b.actor === dot?.actor) - Number(a.actor === dot?.actor));
  if (vectorClockText(kept).length > room)
    while (kept.length > 1 && vectorClockText(kept).length + 2 > room) kept.pop();
  const entryText = ({ actor, counter }: NonNullable<ShownClock['dot']>, className?: string) => {
    const colour = colourIndexOf(lab, actor);
    return (
      <span className={className} style={colour < 0 ? undefined : { color: nodeTextColour(colour) }}>
        {`${actor}:${counter}`}
      </span>
    );
  };
  return (
    <span data-part="clock" title={vectorClockText(clock)} className="w-full truncate font-mono">
      {dot !== undefined && '['}
      {clock
        .filter((entry) => kept.includes(entry))
        .map((entry, i) => (
          <span key={entry.actor}>
            {i > 0 && ' '}
            {entryText(entry, dropped.includes(entry.actor) ? 'line-through decoration-bad decoration-2' : undefined)}
          </span>
        ))}
      {kept.length < clock.length && <span className="text-ink-2"> …</span>}
      {dot !== undefined && <>] + {entryText(dot, 'font-bold')}</>}
      {note !== undefined && <span className="font-sans text-ink-2"> {note}</span>}
    </span>
  );
}
