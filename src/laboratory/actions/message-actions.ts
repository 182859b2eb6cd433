// The actions offered for an in-flight message, with their labels.
import type { MessageFate } from '#simulator/lab/api/lab-api.ts';

const DELAY_MS = 100;

export const MESSAGE_ACTIONS: readonly (readonly [label: string, fate: MessageFate])[] = [
  ['Deliver now', 'deliver'],
  ['Drop', 'drop'],
  [`Delay ${DELAY_MS} ms`, { delayMs: DELAY_MS }],
  ['Duplicate', 'duplicate'],
];
