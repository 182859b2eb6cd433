// Sample keys with values of various types.
import type { ObservableLab, PlainValue } from '#simulator/lab/api/lab-api.ts';

export interface Sample {
  readonly key: string;
  readonly value: PlainValue;
}

export const SAMPLES: readonly Sample[] = [
  { key: 'user:1234:name', value: 'Alice' },
  { key: 'user:1234:age', value: 30 },
  { key: 'session:5678', value: 'active' },
  { key: 'product:4321', value: 'Widget' },
  { key: 'last_logged_in', value: '2024-08-14T10:30:00Z' },
  { key: 'hashed_key:ABC', value: "{'username':'john_doe'}" },
];

/** Runs the clock at full speed until `work` ends, because the set-up is not worth watching. */
export async function withoutPlayback<T>(lab: ObservableLab, work: Promise<T>): Promise<T> {
  let isDone = false;
  const settled = Promise.allSettled([work]).then(() => {
    isDone = true;
  });
  while (!isDone) await Promise.race([settled, lab.runFor(lab.config.replicaTimeoutMs)]);
  return work;
}
