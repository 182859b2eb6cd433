// Tests that seed search finds short examples of possible anomalies and none of impossible ones.
// @module-tag long
import { describe, expect, it } from 'vitest';
import { replay } from '../../lab/node-lab';
import { type SettingsInput, settingsFrom } from '../../protocol/settings';
import type { Anomaly } from './anomalies';
import { searchSeed } from './seed-search';

function firstFound(anomaly: Anomaly, config: SettingsInput, seeds: number) {
  const settings = settingsFrom(config, 'in-process');
  for (let seed = 1; seed <= seeds; seed++) {
    const found = searchSeed(anomaly, settings, seed);
    if (found !== undefined) return found;
  }
  return undefined;
}

describe('seed search', () => {
  it('finds a reproducible stale read with R = W = 1 in at most six commands', async () => {
    const found = firstFound('stale-read', { r: 1, w: 1 }, 50);
    if (found === undefined) throw new Error('none found');
    expect(found.commands.length).toBeLessThanOrEqual(6);
    const lab = await replay(found);
    expect(lab.view('requests').recent.get(found.shown?.request as never)?.missed).toBeDefined();
    await lab.close();
  });

  it.each<[Anomaly, SettingsInput]>([
    ['siblings', {}],
    ['lost-write', { conflicts: 'last-write-wins' }],
    ['refusal', { consistency: 'cp' }],
  ])('finds an example of the anomaly %s', (anomaly, config) => {
    const found = firstFound(anomaly, config, 50);
    expect(found?.commands.length).toBeLessThanOrEqual(6);
    expect(found?.shown?.request).toBeDefined();
  });

  it.each<[Anomaly, SettingsInput]>([
    ['stale-read', { consistency: 'cp' }],
    ['siblings', { consistency: 'cp' }],
    ['lost-write', {}],
    ['broken-promise', {}],
  ])('finds no example of the anomaly %s under settings that rule it out', (anomaly, config) => {
    expect(firstFound(anomaly, config, 40)).toBeUndefined();
  });
});
