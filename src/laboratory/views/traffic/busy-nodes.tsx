// How busy each node was in the last second, in a cluster with a service rate (rule 47).
import type { NodeView } from '#simulator/trace/views/views.ts';

/** A larger cluster lists only its busiest nodes. */
const MAX_LISTED = 12;

const utilisationOf = ({ service }: NodeView): number => service?.utilisation ?? 0;

export function BusyNodes({ nodes }: { readonly nodes: readonly NodeView[] }) {
  const live = nodes.filter(({ state }) => state === 'live');
  const isCut = live.length > MAX_LISTED;
  const listed = isCut ? live.toSorted((a, b) => utilisationOf(b) - utilisationOf(a)).slice(0, MAX_LISTED) : live;

  return (
    <section
      aria-label="How busy each node is"
      className="flex flex-wrap items-center gap-x-3 gap-y-0.5 pb-1.5 text-xs"
    >
      <span className="font-semibold">{isCut ? 'Busiest' : 'Busy'}</span>
      {listed.map((state) => {
        const percent = Math.round(100 * utilisationOf(state));
        const isRejecting = (state.service?.rejected ?? 0) > 0;
        return (
          <span
            key={state.node}
            role="img"
            aria-label={`${state.node}: ${percent} %${isRejecting ? ', and rejecting work' : ''}`}
            className={`flex items-center gap-1 tabular-nums ${isRejecting ? 'text-bad' : ''}`}
          >
            <span translate="no">{state.node}</span>
            <span aria-hidden className="h-2 w-7 overflow-hidden rounded-sm bg-line @max-xl:hidden">
              <span
                className={`block h-full ${isRejecting ? 'bg-bad' : 'bg-accent'}`}
                style={{ width: `${percent}%` }}
              />
            </span>
            <span className="w-[5ch] whitespace-nowrap">{percent} %</span>
          </span>
        );
      })}
    </section>
  );
}
