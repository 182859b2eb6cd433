// The settings and state of one directed link.

import type { LinkSettings } from '#base/default-link.ts';
import { type NodeId, usFromMs } from '#base/ids.ts';

export type { LinkSettings };

export interface LinkState {
  readonly settings: LinkSettings;
  readonly cut: boolean;
}

/** The new state of a link, sent to both of its ends. */
export interface LinkChange {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly state: LinkState;
}

export const linkKey = (from: NodeId, to: NodeId): string => `${from}>${to}`;

/** The link's minimum latency in µs. The smallest over all links limits the length of a simulation window. */
export const minLatencyUs = (settings: LinkSettings): number => Math.max(1, usFromMs(settings.latency.minMs));
export const maxLatencyUs = (settings: LinkSettings): number =>
  Math.max(minLatencyUs(settings), usFromMs(settings.latency.maxMs));
export const meanLatencyMs = ({ latency }: LinkSettings): number => (latency.minMs + latency.maxMs) / 2;
