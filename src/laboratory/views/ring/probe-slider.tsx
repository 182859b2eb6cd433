// The keyboard's way along the hash ring: each arrow key moves the probe to the next range.
import { joinWithAnd } from '#base/text/format-list.ts';
import { endProbe, useProbe } from '../common/pointed-node';
import { angleOf, TURN } from '../picture/geometry/ring-geometry';
import { type PlacementModel, startProbe } from './use-placement';

/** The slider is invisible, so its parent takes these classes to show the focus. */
export const PROBE_FOCUS = '-outline-offset-2 outline-accent has-[[data-probe]:focus-visible]:outline-2';

export function ProbeSlider({ model }: { readonly model: PlacementModel }) {
  const { ring, walk, n, canProbe } = model;
  const count = ring.tokens.length;
  const range = useProbe(({ probe }) => probe?.first ?? walk?.first ?? 0) % count;
  if (!canProbe) return null;

  const moveTo = (index: number) => {
    const first = (index + count) % count;
    const [from = 0, to = 0] = [first - 1, first].map((i) => angleOf(ring.tokens.at(i)?.token ?? 0n));
    const length = first === 0 ? to - from + TURN : to - from;
    startProbe(model, { first, start: (from + length / 2) % TURN });
  };

  // One more value at each end lets the slider wrap around.
  return (
    <input
      type="range"
      data-probe=""
      data-controls=""
      className="sr-only"
      aria-label="Place on the hash ring"
      aria-valuetext={`Range ${range + 1} of ${count}: stored on ${joinWithAnd(ring.homeReplicasOf(range, n))}`}
      min={-1}
      max={count}
      value={range}
      onChange={({ target }) => moveTo(target.valueAsNumber)}
      onFocus={() => moveTo(range)}
      onBlur={endProbe}
    />
  );
}
