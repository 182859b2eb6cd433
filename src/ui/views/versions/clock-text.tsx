// A vector clock on one line, in the nodes' colours. The dot, which identifies the version's own write, is underlined.
import { useLab } from '../../context/lab-context';
import { colourIndexOf } from '../../context/nodes';
import { nodeTextColour } from '../../format/node-colours';
import { vectorClockText } from '../../format/values';
import type { ShownClock } from './version-text';

interface ClockTextProps extends ShownClock {
  /**
   * The available width in characters. Entries that do not fit are replaced by a count, but the dot is always shown.
   */
  readonly characters: number;
}

export function ClockText({ clock, dot, dropped = [], note, characters }: ClockTextProps) {
  const lab = useLab();
  const own = clock.filter(({ actor }) => actor === dot?.actor);
  const kept = [...own, ...clock.filter((entry) => !own.includes(entry))];
  if (vectorClockText(kept).length > characters)
    while (kept.length > 1 && vectorClockText(kept).length + 3 > characters) kept.pop();
  return (
    <span data-part="clock" title={vectorClockText(clock)} className="w-full truncate font-mono">
      {clock
        .filter((entry) => kept.includes(entry))
        .map(({ actor, counter }, i) => {
          const colour = colourIndexOf(lab, actor);
          return (
            <span key={actor}>
              {i > 0 && ' '}
              <span
                className={
                  dropped.includes(actor)
                    ? 'line-through decoration-bad decoration-2'
                    : actor === dot?.actor
                      ? 'font-bold underline'
                      : undefined
                }
                style={colour < 0 ? undefined : { color: nodeTextColour(colour) }}
              >
                {`${actor}:${counter}`}
              </span>
            </span>
          );
        })}
      {kept.length < clock.length && <span className="text-ink-2"> +{clock.length - kept.length}</span>}
      {note !== undefined && <span className="font-sans text-ink-2"> {note}</span>}
    </span>
  );
}
