import type { RequestId } from '#base/ids.ts';
import { labOf, useRuns } from './runs';
import { setKey } from './selected-key';
import { type Selection, useUiStore } from './ui-store';

/** Selects a request of the displayed run, and shows its key. */
export function selectRequest(request: RequestId | undefined, others: Partial<Selection> = {}): void {
  const key = request && labOf(useRuns.getState().shown)?.view('requests').recent.get(request)?.key;
  if (key !== undefined) setKey(key);
  useUiStore.getState().select({ ...others, selectedRequest: request });
}
