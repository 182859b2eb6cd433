// The figure of the hash ring: its title, the ring with the key's walk, and a note that says how to read it.
import { useSize } from '../../browser/use-size';
import { FigureFrame } from '../common/figure-frame';
import { useProbe } from '../common/pointed-node';
import { PROBE_FOCUS, ProbeSlider } from './probe-slider';
import { descriptionOf, usePlacement } from './use-placement';
import { noteOf, useWalkNote } from './walk-note';
import { WalkRing } from './walk-ring';

/** In a frame that is this much wider than high, the note stands beside the ring and leaves it the whole height. */
const WIDE_RATIO = 1.25;
/** The ring's share of such a frame's width. */
const RING_SHARE = 0.68;

export function WalkFigure() {
  const model = usePlacement();
  const [frame, size] = useSize<HTMLDivElement>();
  const isWide = size !== undefined && size.width >= WIDE_RATIO * size.height;
  const isProbed = useProbe(({ probe }) => probe !== undefined);
  const note = useWalkNote(model);

  return (
    <div ref={frame} className={`relative size-full min-h-0 ${PROBE_FOCUS}`}>
      <FigureFrame
        title={model.placement === undefined || isProbed ? 'The hash ring' : `Where ${model.placement.name} is stored`}
        description={[...descriptionOf(model), ...(isWide ? [noteOf(model)] : [])].join(' ')}
        note={isWide ? undefined : <span className="block min-h-[2lh]">{note}</span>}
      >
        {(room) =>
          isWide ? (
            <div className="flex h-full items-center gap-[1em]">
              <WalkRing {...room} model={model} width={RING_SHARE * room.width} />
              <p className="min-w-0 text-[max(12px,0.78em)] leading-snug text-ink-2 wrap-anywhere">{note}</p>
            </div>
          ) : (
            <WalkRing {...room} model={model} />
          )
        }
      </FigureFrame>
      <ProbeSlider model={model} />
    </div>
  );
}
