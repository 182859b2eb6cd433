// Creates a lab with data, and asserts that the data survives ring changes.
import { expect } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { violationsOf } from './queries';

export async function createPopulatedLab(config: SettingsInput, keys = 20): Promise<ObservableLab> {
  const lab = await create({ antiEntropy: false, ...config }, { seed: 11 });
  for (let i = 0; i < keys; i++) await lab.put(`k${i}`, `v${i}`);
  return lab;
}

export async function expectAllKeys(lab: ObservableLab, keys = 20): Promise<void> {
  for (let i = 0; i < keys; i++) expect((await lab.get(`k${i}`)).siblings).toEqual([`v${i}`]);
  await lab.whenIdle();
  expect(violationsOf(lab)).toEqual([]);
}
