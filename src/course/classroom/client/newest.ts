// Picks the newer of two records, which may arrive twice or out of order.

export const newerBySequence = <Value extends { readonly seq: number }>(
  known: Value | undefined,
  received: Value | undefined,
): Value | undefined => ((received?.seq ?? 0) > (known?.seq ?? 0) ? received : known);
