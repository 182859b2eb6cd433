/**
 * The maximum number of keys, and of hints, whose versions a node traces at start-up. The rest appear in the trace when
 * they are next accessed.
 */
export const MAX_TRACED_KEYS_AT_START = 2000;
