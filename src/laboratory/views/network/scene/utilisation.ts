// How busy a node is, in a cluster with `serviceRate`.
import type { NodeId } from '#base/ids.ts';
import { isResponsive } from '#simulator/trace/facts/faults.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';

export type LoadLevel = 'normal' | 'high' | 'overloaded';

export interface Utilisation {
  /** From 0 to 1. */
  readonly share: number;
  readonly level: LoadLevel;
  readonly label: string;
  readonly description: string;
}

/** Above this, queues grow quickly. */
const HIGH_UTILISATION = 0.8;

export const LOAD_COLOURS: Readonly<Record<LoadLevel, string>> = {
  normal: 'var(--ink-2)',
  high: 'var(--warn)',
  overloaded: 'var(--bad)',
};

/** Describes the last lab second. Returns undefined if the node had no work in it, or is not running. */
export function utilisationOf(view: ClusterView, node: NodeId): Utilisation | undefined {
  const service = view.nodes.get(node)?.service;
  if (service === undefined || service.utilisation === 0 || !isResponsive(view, node)) return undefined;

  const { utilisation: share, rejected } = service;
  const label = `${Math.round(100 * share)} % busy`;
  if (rejected > 0) {
    const description = `overloaded: ${label}, rejected ${rejected} in the last second`;
    return { share, level: 'overloaded', label: 'overloaded', description };
  }

  return { share, level: share > HIGH_UTILISATION ? 'high' : 'normal', label, description: label };
}
