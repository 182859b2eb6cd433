// Validated access to localStorage and sessionStorage. Blocked or corrupt storage reads as empty. Embeds store nothing.
import type { z } from 'zod';
import { IS_EMBED } from './embedding';

type Area = 'localStorage' | 'sessionStorage';

/** Returns undefined if the entry is missing or invalid. */
export function readStored<Schema extends z.ZodType>(
  name: string,
  schema: Schema,
  area: Area = 'localStorage',
): z.output<Schema> | undefined {
  if (IS_EMBED) return undefined;
  try {
    const text = globalThis[area].getItem(name);
    if (text === null) return undefined;
    return schema.safeParse(JSON.parse(text)).data;
  } catch {
    return undefined; // storage is blocked or the entry is not JSON
  }
}

/** Undefined removes the entry. Returns false if nothing was stored, so that the value lasts only until the page closes. */
export function writeStored(name: string, value: unknown, area: Area = 'localStorage'): boolean {
  if (IS_EMBED) return false;
  try {
    if (value === undefined) globalThis[area].removeItem(name);
    else globalThis[area].setItem(name, JSON.stringify(value));
    return true;
  } catch {
    return false; // storage is blocked or full
  }
}
