import type { RequestId } from '#base/ids.ts';
import { setKey } from './selected-key';
import { type Selection, useUiStore } from './ui-store';
import { displayedLab } from './what-if';

/** Selects a request of the displayed run, and shows its key. */
export function selectRequest(request: RequestId | undefined, others: Partial<Selection> = {}): void {
  const key = request && displayedLab()?.view('requests').recent.get(request)?.key;
  if (key !== undefined) setKey(key);
  useUiStore.getState().select({ ...others, selectedRequest: request });
}
