// A vector clock as a row of counters, one for each node.

export interface Counters {
  readonly nodes: readonly string[];
  readonly clock: readonly { readonly actor: string; readonly counter: number }[];
  /** The node whose counter this version raised. */
  readonly raised?: string | undefined;
}

/** The row in words, zeros included: `X:2 Y:1 Z:0`. */
export const countersText = ({ nodes, clock }: Counters): string =>
  nodes.map((node) => `${node}:${clock.find(({ actor }) => actor === node)?.counter ?? 0}`).join(' ');

export function ClockCounters({ nodes, clock, raised }: Counters) {
  return (
    <span translate="no" data-part="clock" className="flex shrink-0 gap-[0.2em] font-mono font-normal">
      {nodes.map((node) => (
        <span
          key={node}
          className={`rounded-md border px-[0.2em] ${node === raised ? 'border-accent bg-accent text-accent-ink' : 'border-line-strong bg-panel text-ink'}`}
        >
          {`${countersText({ nodes: [node], clock })} `}
        </span>
      ))}
    </span>
  );
}
