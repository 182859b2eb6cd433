// The live cluster view is mutated in place, so values derived from it must be compared by content, not identity.
import { useMemo } from 'react';

/** Returns the same object for as long as `value` has the same JSON text. */
export function useStableValue<Value>(value: Value): Value {
  const json = JSON.stringify(value);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the value is compared by its JSON text
  return useMemo(() => value, [json]);
}
