// Draws each node's disk at its size, filled with the node's share of the ring.
import { sum } from 'd3';
import { countOf } from '#base/text/count-of.ts';
import { useLab, useView } from '#laboratory/context/lab-context.tsx';
import { ownedShares, ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { MAX_IMBALANCE } from '../../exercises/goals/settings';

const MAX_NODES = 8;
/** The load at the top of the diagram, as a multiple of the fair share. A higher load fades out there. */
const TOP_LOAD = 2;

const heightOf = (load: number): string => `${(100 * Math.min(load, TOP_LOAD)) / TOP_LOAD}%`;

/** A disk's width is its size, which defaults to 1. It is full at MAX_IMBALANCE times its fair share. */
export function DiskShares({ sizes = {} }: { readonly sizes: Readonly<Record<string, number>> | undefined }) {
  const { view } = useView();
  const ring = ringOf(useLab().config, view.ring.changes);
  const shares = ownedShares(ring);
  const disks = [...view.nodes.keys()].map((node) => ({ node, size: sizes[node] ?? 1, share: shares.get(node) ?? 0 }));
  const total = sum(disks, ({ size }) => size);

  return (
    <div
      data-diagram="shares"
      className="mx-auto flex min-h-0 w-full max-w-4xl flex-1 flex-col gap-2 p-2 sm:p-5 low:p-2"
    >
      <p className="sr-only">{`${countOf(disks.length, 'disk')}, each filled with its node’s share of the ring.`}</p>
      <ul className="flex min-h-0 flex-1 gap-1.5 text-center text-xs leading-tight sm:gap-4 low:gap-1.5 sm:text-base low:text-xs">
        {disks.slice(0, MAX_NODES).map(({ node, size, share }) => {
          const load = (share * total) / size;
          const isOver = load > MAX_IMBALANCE;
          const tokens = countOf(ring.tokens.filter((token) => token.node === node).length, 'token');
          const percent = Math.round(100 * share);
          const description = `${node}: disk of size ${size}, ${tokens}, ${percent} % of the ring${isOver ? ', too full' : ''}. Its fair share is ${Math.round((100 * size) / total)} %.`;
          return (
            <li
              key={node}
              data-node={node}
              data-part={`node:${node}`}
              style={{ flex: `${size} 1 0` }}
              className="flex min-w-0 flex-col gap-1"
            >
              <div role="img" aria-label={description} className="relative flex-1">
                <div
                  style={{
                    height: heightOf(load),
                    maskImage: load > TOP_LOAD ? 'linear-gradient(#0000, #000 20%)' : 'none',
                  }}
                  className={`absolute inset-x-0 bottom-0 rounded-b-lg motion-safe:transition-[height] motion-safe:duration-500 ${isOver ? 'bg-bad/35' : 'bg-accent/30'}`}
                />
                <div
                  style={{ height: heightOf(MAX_IMBALANCE) }}
                  className={`absolute inset-x-0 bottom-0 rounded-b-lg border-2 ${isOver ? 'border-bad' : 'border-ink-2'}`}
                />
                <div
                  style={{ height: heightOf(1) }}
                  className="absolute inset-x-0 bottom-0 border-t-2 border-dashed border-ink-2"
                />
                <p className="absolute inset-x-0 bottom-1">
                  {isOver && <span className="block font-semibold">too full</span>}
                  <strong className="font-semibold whitespace-nowrap sm:text-xl low:text-xs">{percent} %</strong>
                  <span className="block">of the ring</span>
                </p>
              </div>
              <p aria-hidden>
                <strong translate="no" className="block text-[1.2em] font-semibold">
                  {node}
                </strong>
                <span className="block h-[2.5em] text-ink-2">{tokens}</span>
              </p>
            </li>
          );
        })}
      </ul>
      <p aria-hidden className="text-center text-xs text-ink-2 sm:text-sm low:text-xs">
        Box: the node’s disk. Fill: its share of the ring. Dashed line: its fair share.
      </p>
    </div>
  );
}
