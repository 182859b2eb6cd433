// Passes a comparison, or a run with traffic, to the assignment builder as the start of a design task.
import { create } from 'zustand';
import { navigate } from '#laboratory/browser/address.ts';
import type { Comparison } from '#simulator/analysis/comparison/comparison.ts';
import { BUILDER_ROUTE } from './routes';

export const useTaskSource = create<Comparison | undefined>()(() => undefined);

export function startDesignTask(comparison: Comparison): void {
  useTaskSource.setState(comparison, true);
  navigate(BUILDER_ROUTE);
}

export const clearTaskSource = (): void => useTaskSource.setState(undefined, true);
