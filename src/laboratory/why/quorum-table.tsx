// Draws the nodes in one row, and marks those that acknowledged the write and those that answered the read.
import { Check } from 'lucide-react';
import { groupBy } from '#base/collections.ts';
import type { QuorumDiagram } from '#simulator/trace/why/quorum-diagram.ts';

const CELL = 'px-[0.35em] py-[0.1em]';
const MARK = 'mx-auto flex size-[1.4em] items-center justify-center rounded-full';

export function QuorumTable({ diagram: { nodes, marks } }: { readonly diagram: QuorumDiagram }) {
  const places = [...groupBy(nodes, ({ place }) => place)];

  return (
    <div className="overflow-x-auto border-t border-line pt-[0.5em]">
      <table aria-label="Quorums" className="text-center wrap-normal">
        <thead>
          {places.some(([place]) => place) && (
            <tr className="text-[max(0.8125rem,0.8em)] leading-tight text-ink-2">
              <td />
              {places.map(([place, { length }]) => (
                <td key={place} colSpan={length} className="px-[0.35em]">
                  {place && <div className="border-b border-line-strong">{place}</div>}
                </td>
              ))}
            </tr>
          )}
          <tr translate="no">
            <td />
            {nodes.map(({ node }) => (
              <th key={node} scope="col" className={`${CELL} font-semibold @2xl:min-w-[3.2em]`}>
                {node}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {marks.map(({ label, nodes: marked }) => (
            <tr key={label}>
              <th scope="row" className="pr-[0.7em] text-left font-normal">
                {label}
              </th>
              {nodes.map(({ node }) => (
                <td key={node} className={CELL}>
                  {marked.includes(node) ? (
                    <span role="img" aria-label="yes" className={`${MARK} bg-accent text-accent-ink`}>
                      <Check aria-hidden size="1em" strokeWidth={3} />
                    </span>
                  ) : (
                    <span role="img" aria-label="no" className={`${MARK} border border-dashed border-line-strong`} />
                  )}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
