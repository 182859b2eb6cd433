// The link between two regions, with its latency or its cut. Selecting it opens a menu that changes either.
import type { CSSProperties } from 'react';
import { toast } from '#laboratory/browser/toast.ts';
import { Menu } from '#laboratory/components/menu.tsx';
import { ClusterActionMenuItem } from '#laboratory/components/menu-item.tsx';
import { useActions, useLab } from '#laboratory/context/lab-context.tsx';
import { useAllows } from '#laboratory/screen/use-screen.ts';
import { type Direction, directionBetween, isFullyCut } from '#simulator/trace/facts/datacenters.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { distance, interpolatePoint } from '../../picture/geometry/ring-geometry';
import { LATENCIES_MS, LinkCutItems } from '../links/link-cut-items';
import type { PanelLink } from './region-labels';

interface RegionLinkProps extends PanelLink {
  readonly view: ClusterView;
  readonly hasControls: boolean;
}

const HIT_WIDTH_PX = 24;

export function RegionLink({ a, b, segment, labelAt: at, view, hasControls }: RegionLinkProps) {
  const mayCut = useAllows('cut');

  const [from, to] = [a.group.name, b.group.name];
  const forth = directionBetween(view, from, to);
  const back = directionBetween(view, to, from);
  const isBroken = forth.cut + back.cut > 0;
  const text = stateText(from, to, forth, back);

  const fontPx = a.region?.fontPx ?? 0;
  const length = distance(segment.a, segment.b);
  const middle = interpolatePoint(segment.a, segment.b, 0.5);
  const line: CSSProperties = {
    left: `calc(50% + ${middle.x - at.x - length / 2}px)`,
    top: `calc(50% + ${middle.y - at.y - HIT_WIDTH_PX / 2}px)`,
    width: length,
    height: HIT_WIDTH_PX,
    rotate: `${Math.atan2(segment.b.y - segment.a.y, segment.b.x - segment.a.x)}rad`,
  };

  const button = (
    <button
      type="button"
      data-region-link={`${from} ${to}`}
      data-cut={isBroken}
      aria-label={`Link between ${from} and ${to}: ${text}`}
      disabled={!hasControls || !mayCut}
      className="group pointer-events-auto relative min-h-0! min-w-0! shrink-0 whitespace-nowrap opacity-100!"
      style={{ fontSize: Math.max(12, 0.9 * fontPx) }}
    >
      <span className="absolute flex items-center" style={line}>
        <span
          className={`w-full border-t-[3px] ${isBroken ? 'border-dashed border-bad' : 'border-line-strong group-enabled:group-hover:border-ink-2'}`}
        />
      </span>
      <span
        className={`relative z-1 block rounded-full border bg-stage px-[0.5em] py-[0.1em] font-semibold ${isBroken ? 'border-bad text-bad' : 'border-line-strong text-ink-2'}`}
      >
        {text}
      </span>
    </button>
  );

  // Centring the button with a transform would make a stacking context, and keep its label beneath the messages.
  return (
    <div className="absolute flex size-0 items-center justify-center" style={{ left: at.x, top: at.y }}>
      <Menu align="start" trigger={button}>
        <LinkItems {...{ from, to, forth, back }} />
      </Menu>
    </div>
  );
}

function stateText(from: string, to: string, forth: Direction, back: Direction): string {
  if (isFullyCut(forth) && isFullyCut(back)) return '✕ cut';
  if (isFullyCut(forth) && back.cut === 0) return `✕ ${from} → ${to}`;
  if (isFullyCut(back) && forth.cut === 0) return `✕ ${to} → ${from}`;
  if (forth.cut + back.cut > 0) return '✕ partly cut';

  const { minMs, maxMs } = forth.settings?.latency ?? {};
  return minMs === maxMs ? `${minMs} ms` : `${minMs}–${maxMs} ms`;
}

interface LinkItemsProps {
  readonly from: string;
  readonly to: string;
  readonly forth: Direction;
  readonly back: Direction;
}

function LinkItems({ from, to, forth, back }: LinkItemsProps) {
  const { config } = useLab();
  const actions = useActions();
  const current = forth.settings?.latency;
  const configured = config.dcLinks?.find(({ between }) => between.includes(from) && between.includes(to))?.latency;
  const usualMs = (configured ?? config.interDcLink?.latency)?.maxMs;
  const latencies = [...new Set([...LATENCIES_MS, usualMs ?? []].flat())].sort((x, y) => x - y);

  const setLatency = (ms: number) => {
    if (2 * ms < config.replicaTimeoutMs) void actions.setRegionLatency(from, to, ms);
    else
      toast.error(
        `A round trip of ${2 * ms} ms does not fit in replicaTimeoutMs (${config.replicaTimeoutMs} ms), so every replica there would time out. Create a cluster with a higher replica timeout.`,
      );
  };
  const isCut = { forth: isFullyCut(forth), back: isFullyCut(back) };

  return (
    <>
      <LinkCutItems
        {...{ from, to, isCut }}
        canHeal={forth.cut + back.cut > 0}
        cut={actions.cutRegionLink}
        heal={actions.healRegionLink}
      />
      <hr className="my-1 border-line" />
      {latencies.map((ms) => (
        <ClusterActionMenuItem key={ms} checked={current?.maxMs === ms} onSelect={() => setLatency(ms)}>
          {ms} ms one way
        </ClusterActionMenuItem>
      ))}
    </>
  );
}
