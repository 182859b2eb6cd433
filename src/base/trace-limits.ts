/**
 * At start-up, a node reports at most this many keys, and this many hints, to the trace. The rest appear in the trace
 * when they are next accessed.
 */
export const MAX_TRACED_KEYS_AT_START = 2000;
