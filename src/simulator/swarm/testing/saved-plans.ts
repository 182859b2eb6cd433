// Plans that once exposed a bug. They are stored whole, because a seed yields another plan when the generator changes.
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import type { Plan } from '../plan';

const pathOf = (name: string): string =>
  join(
    import.meta.dirname,
    'plans',
    `${name
      .toLowerCase()
      .match(/[a-z0-9]+/g)
      ?.join('-')}.json.gz`,
  );

export const hasSavedPlan = (name: string): boolean => existsSync(pathOf(name));

export const savedPlan = (name: string): Plan => JSON.parse(gunzipSync(readFileSync(pathOf(name))).toString());

export const savePlan = (name: string, plan: Plan): void =>
  writeFileSync(pathOf(name), gzipSync(JSON.stringify(plan), { level: 9 }));
