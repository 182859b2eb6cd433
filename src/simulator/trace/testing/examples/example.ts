// Shared type and values for the example events and their expected descriptions.
import type { EventBody } from '../../events/event';
import { req, sibling } from '../trace-builder';

export type Example = readonly [source: string, body: EventBody, message: string];

export const request = req(4);
export const key = 'cart:alice';
export const token = '-42';
export const link = { latency: { minMs: 5, maxMs: 15 }, loss: 0.125, duplicate: 0 };
export const hinted = [sibling('n3:2', 'milk')];
