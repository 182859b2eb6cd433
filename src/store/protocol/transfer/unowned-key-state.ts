// The unowned keys that a node has found on its disk so far (unowned-keys.ts).

import type { NodeId } from '#base/ids.ts';
import type { Reason } from '#base/reasons.ts';
import type { Clock } from '../versions/clock';

export interface UnownedKey {
  readonly key: string;
  /** If the record is a hint: the node that the hint is meant for. */
  readonly hintFor: NodeId | undefined;
  /** The clock that each owner has acknowledged under the current ring, with the owner's incarnation. */
  readonly acknowledged: Map<NodeId, { readonly clock: Clock; readonly incarnation: number }>;
  inFlight: boolean;
}

export interface UnownedKeyState {
  readonly table: Map<string, UnownedKey>;
  /** The cursor of the disk scan; undefined when the scan is complete. */
  sweepFrom: string | undefined;
  sweeping: boolean;
  /** The disk error that prevents some keys from being handed off. */
  unreadable: Reason | undefined;
}

export const newUnownedKeyState = (): UnownedKeyState => ({
  table: new Map(),
  sweepFrom: undefined,
  sweeping: false,
  unreadable: undefined,
});
