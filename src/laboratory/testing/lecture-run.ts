// The conflict of a lecture: two clients change different fields of one profile, on the two sides of a partition.
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';

export const USER = 'user:42';
export const ADA = { name: 'Ada', email: 'ada@example.org', city: 'London', plan: 'free' };

/** Leaves D2, with the city Paris, on the side of n1 and n5, and D3, with the plan pro, on the other side. */
export async function writeOnBothSides(lab: ObservableLab): Promise<void> {
  await lab.client('phone').put(USER, ADA, { via: 'n1' });
  await lab.client('laptop').get(USER, { via: 'n3' });
  await lab.partition([['n1', 'n5']]);
  await lab.client('phone').put(USER, { ...ADA, city: 'Paris' }, { via: 'n1' });
  await lab.client('laptop').put(USER, { ...ADA, plan: 'pro' }, { via: 'n3' });
}

/** Heals the partition, waits for the hints, and lets phone read both siblings. */
export async function healAndRead(lab: ObservableLab): Promise<void> {
  await lab.heal();
  await lab.runFor(8000);
  await lab.client('phone').get(USER, { via: 'n1' });
}
