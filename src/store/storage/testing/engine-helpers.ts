// Test helpers for using an engine on a memory disk with string keys and values.
import { textOf, utf8 } from '#base/bytes.ts';
import { expectSync } from '#base/maybe-promise.ts';
import type { Disk } from '../disk/disk';
import { type Engine, type EngineOptions, openEngine } from '../engine/engine';
import type { BatchEntry } from '../log/write-batch';

export { expectSync };

export const openEngineSync = (disk: Disk, options: Partial<EngineOptions> = {}): Engine =>
  expectSync(openEngine(disk, { onEvent: () => undefined, ...options }));

export const put = (key: string, value: string): BatchEntry => ({ key: utf8(key), value: utf8(value) });

export const remove = (key: string): BatchEntry => ({ key: utf8(key), value: undefined });

export function getText(engine: Engine, key: string): string | undefined {
  const value = expectSync(engine.get(utf8(key)));
  return value && textOf(value);
}

/** Returns the keys that start with a prefix, and their values, in the engine's order. */
export const scanText = (engine: Engine, prefix: string): Record<string, string> =>
  Object.fromEntries(expectSync(engine.scan(utf8(prefix))).map(([key, value]) => [textOf(key), textOf(value)]));
