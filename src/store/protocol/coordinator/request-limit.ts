// Limits the number of requests that a node coordinates or forwards concurrently.
import { type Reason, reasonFor } from '#base/reasons.ts';
import type { Core } from '../core';

const MAX_OPEN_REQUESTS = 1000;

export const overloadReason = ({ self, coordinated, forwarded }: Core): Reason | undefined =>
  coordinated.size + forwarded.size < MAX_OPEN_REQUESTS ? undefined : reasonFor('overloaded', self, MAX_OPEN_REQUESTS);
