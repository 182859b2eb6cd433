// The figure of the hash ring: its title, the ring with the key's walk, and a note that says how to read it.
import { countOf } from '../../../base/text/count-of';
import { useSize } from '../../browser/use-size';
import { nodeListText } from '../../format/numbers';
import { FigureFrame } from '../common/figure-frame';
import { useProbe } from '../common/pointed-node';
import { PROBE_FOCUS, ProbeSlider } from './probe-slider';
import { descriptionOf, type PlacementModel, usePlacement } from './use-placement';
import { WalkRing } from './walk-ring';

/** In a frame that is this much wider than high, the note stands beside the ring and leaves it the whole height. */
const WIDE_RATIO = 1.25;
/** The ring's share of such a frame's width. */
const RING_SHARE = 0.68;

export function WalkFigure() {
  const model = usePlacement();
  const [frame, size] = useSize<HTMLDivElement>();
  const isWide = size !== undefined && size.width >= WIDE_RATIO * size.height;
  const probed = useProbe(({ probe }) => probe?.replicas);
  const note = probed ? `A key at this place is stored on ${nodeListText(probed)}.` : noteOf(model);

  return (
    <div ref={frame} className={`relative size-full min-h-0 ${PROBE_FOCUS}`}>
      <FigureFrame
        title={model.placement === undefined || probed ? 'The hash ring' : `Where ${model.placement.name} is stored`}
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

function noteOf(model: PlacementModel): string {
  const { ring, placement, walk } = model;
  if (placement === undefined && ring.slotOf === undefined)
    return `${tokensText(model)} Walk clockwise from a key to ${nodesText(model.n)}.`;
  if (placement === undefined || placement.replicas.length === 0)
    return `${tokensText(model)} A key’s hash decides which nodes store it.`;

  const { slot, replicas, fallbacks } = placement;
  if (fallbacks.length > 0) {
    const role =
      fallbacks.length === 1 ? 'a fallback that stands in for a replica' : 'fallbacks that stand in for replicas';
    return `The walk goes on to ${nodeListText(fallbacks)}: ${role}.`;
  }

  if (ring.slotOf !== undefined) {
    const chosen = slot === undefined ? 'a slot' : `slot ${slot}`;
    return `The key’s hash mod ${ring.tokens.length} chooses ${chosen}. From there, take ${countOf(replicas.length, 'node')}.`;
  }

  const nodes = nodesText(replicas.length);
  const spreads = walk?.steps.some(({ reason }) => reason === 'rack' || reason === 'datacenter');
  return spreads
    ? `Walk clockwise from the key to ${nodes}, spread over racks or regions.`
    : `${tokensText(model)} Walk clockwise from the key to ${nodes}.`;
}

const nodesText = (count: number): string => (count === 1 ? 'the next node' : countOf(count, 'distinct node'));

function tokensText({ ring: { tokens, nodes }, noun }: PlacementModel): string {
  const counts = new Map<string, number>();
  for (const { node } of tokens) counts.set(node, (counts.get(node) ?? 0) + 1);

  const isEven = nodes.every((node) => counts.get(node) === tokens.length / nodes.length);
  return isEven
    ? `Each node has ${countOf(tokens.length / nodes.length, noun)}.`
    : `The ring has ${countOf(tokens.length, noun)}.`;
}
