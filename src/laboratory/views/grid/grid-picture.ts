// What a grid shows: every node is in exactly one class, which has a colour and a count in the legend.
import type { NodeId } from '#base/ids.ts';
import { isDown } from '#simulator/trace/facts/faults.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';

export type CellTone = 'plain' | 'soft' | 'strong' | 'waiting' | 'new' | 'down' | 'paused';

export interface CellClass {
  readonly tone: CellTone;
  readonly label: string;
  readonly nodes: readonly NodeId[];
}

export interface GridPicture {
  readonly classes: readonly CellClass[];
  /** The nodes whose names are written beside their cells, most important first. */
  readonly named: readonly NodeId[];
  /** Nodes with a circle around their cells, whatever their class. */
  readonly circled?: Omit<CellClass, 'tone'>;
  readonly arrows: readonly (readonly [from: NodeId, to: NodeId])[];
}

/** Sorts the nodes into one class for each label. Nodes that are down get a class of their own. */
export function classify<Tone extends CellTone>(
  nodes: readonly NodeId[],
  view: ClusterView,
  labels: Readonly<Record<Tone, string>>,
  toneOf: (node: NodeId) => NoInfer<Tone>,
): readonly CellClass[] {
  const entries = Object.entries({ ...labels, down: 'down' }) as [CellTone, string][];
  const classes = new Map(entries.map(([tone, label]) => [tone, { tone, label, nodes: [] as NodeId[] }]));
  for (const node of nodes) classes.get(isDown(view, node) ? 'down' : toneOf(node))?.nodes.push(node);
  return [...classes.values()];
}
