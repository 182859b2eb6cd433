// The conflict that the debugger took from a cluster, and the function's result on its way back to the Resolve dialog.
import { z } from 'zod';
import { create } from 'zustand';
import { readStored, writeStored } from '#laboratory/browser/local-storage.ts';
import type { MergeToolResult } from '#laboratory/resolve/resolve-dialog.tsx';
import { labOf, MAIN_RUN, onLabReplacement, type Runs, useRuns } from '#laboratory/state/runs.ts';
import type { ObservableLab, PlainValue } from '#simulator/lab/api/lab-api.ts';

const STORED_KEY = 'ringside.debugged-key';

const storedSchema = z.object({
  key: z.string(),
  /** The name of the run that has the key, unless that is the main cluster. A reload gives each run a new id. */
  runName: z.string().optional(),
  /** The texts that the form's fields got, beginning with the base. */
  texts: z.array(z.string()).readonly(),
  /** The JSON text of each sibling that is no tombstone. */
  values: z.array(z.string()).readonly(),
  baseLabel: z.string().optional(),
  /** In the form's order. `name` is the version's client, or its label if that does not tell the sides apart. */
  sides: z.array(z.object({ id: z.string(), label: z.string(), name: z.string() })).readonly(),
});

export interface ClusterConflict extends z.output<typeof storedSchema> {
  /** The run and its lab. Undefined after a reload or an Undo. */
  readonly source?: { readonly run: string; readonly lab: ObservableLab } | undefined;
  /** The debugger's form came from this conflict while it has this generation. */
  readonly generation: number;
}

interface ClusterConflictState {
  readonly conflict?: ClusterConflict | undefined;
  readonly result?: MergeToolResult | undefined;
}

export const useClusterConflict = create<ClusterConflictState>()(() => ({}));

onLabReplacement((old) => {
  const { conflict } = useClusterConflict.getState();
  if (conflict?.source?.lab === old) useClusterConflict.setState({ conflict: { ...conflict, source: undefined } });
});

export function setClusterConflict(conflict: ClusterConflict): void {
  useClusterConflict.setState({ conflict, result: undefined });
  writeStored(STORED_KEY, storedSchema.parse(conflict), 'sessionStorage');
}

export const hasTexts = ({ texts }: Pick<ClusterConflict, 'texts'>, fields: readonly string[]): boolean =>
  texts.length === fields.length && texts.every((text, i) => text === fields[i]);

/** After a reload, resumes this tab's conflict if the form's `fields` still hold it. */
export function restoreClusterConflict(fields: readonly string[], generation: number): void {
  const stored = readStored(STORED_KEY, storedSchema, 'sessionStorage');
  if (stored !== undefined && hasTexts(stored, fields))
    useClusterConflict.setState({ conflict: { ...stored, generation } });
}

/** Returns the id of the open run that has the conflict's key. Undefined if that run was closed or replaced. */
export function runOf({ source, runName }: ClusterConflict, { mainLab, runs }: Runs): string | undefined {
  if (source !== undefined) return labOf(source.run) === source.lab ? source.run : undefined;
  return runName === undefined ? mainLab && MAIN_RUN : runs.find(({ name }) => name === runName)?.id;
}

const OUTDATED = 'The siblings have changed since you debugged them';

/** The debugger's result for a key, if it has one. `ids` and `values` are those of the key's siblings now. */
export function debuggedResult(
  lab: ObservableLab,
  key: string,
  ids: readonly string[],
  values: readonly PlainValue[],
): MergeToolResult | undefined {
  const { conflict, result } = useClusterConflict.getState();
  if (conflict?.key !== key || result === undefined) return undefined;

  const debuggedLab = conflict.source?.lab ?? labOf(runOf(conflict, useRuns.getState()) ?? '');
  if (debuggedLab !== lab) return undefined;

  // After an Undo, or a reload that has started a new cluster, other versions can have the same ids.
  const hasSameIds = ids.length === conflict.sides.length && conflict.sides.every(({ id }) => ids.includes(id));
  const hasSameValues =
    conflict.source !== undefined || values.every((one) => conflict.values.includes(JSON.stringify(one)));
  return hasSameIds && hasSameValues ? result : { problem: OUTDATED };
}

export const forgetDebuggedResult = (): void => useClusterConflict.setState({ result: undefined });
