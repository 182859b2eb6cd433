// The conflict that the debugger took from a cluster, and the function's result on its way back to the Resolve dialog.
import { create } from 'zustand';
import type { ObservableLab, PlainValue } from '../../../lab/api/lab-api';

export interface ClusterConflict {
  readonly lab: ObservableLab;
  /** The id of the run that has the lab. */
  readonly run: string;
  readonly key: string;
  /** The debugger's form holds this conflict while it has this generation. */
  readonly generation: number;
  /** The texts that the form's fields for the siblings got. */
  readonly texts: readonly string[];
  readonly baseLabel: string | undefined;
  /** In the form's order. `name` is the version's client, or its label if that does not tell the sides apart. */
  readonly sides: readonly { readonly id: string; readonly label: string; readonly name: string }[];
}

interface ClusterConflictState {
  readonly conflict?: ClusterConflict;
  /** What the function returned for those siblings. Without a value, it deletes the key. */
  readonly result?: { readonly value: PlainValue | undefined } | undefined;
}

export const useClusterConflict = create<ClusterConflictState>()(() => ({}));

/** The debugger's result for a key, if it has one. It `isOutdated` unless the key still has the same siblings, `ids`. */
export function debuggedResult(lab: ObservableLab, key: string, ids: readonly string[]) {
  const { conflict, result } = useClusterConflict.getState();
  if (conflict?.lab !== lab || conflict.key !== key || result === undefined) return undefined;

  const isOutdated = ids.length !== conflict.sides.length || conflict.sides.some(({ id }) => !ids.includes(id));
  return { ...result, isOutdated };
}

export const forgetDebuggedResult = (): void => useClusterConflict.setState({ result: undefined });
