import { afterEach, expect, test, vi } from 'vitest';
import { lab } from './testing/plain-lab';

afterEach(() => {
  vi.restoreAllMocks();
  process.exitCode = undefined;
});

async function outputOf(...options: string[]): Promise<string> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  await lab(['examples/siblings.json', ...options]);
  return String(log.mock.lastCall?.[0]);
}

test('--vary runs every combination, however its values are typed', async () => {
  const { designs } = JSON.parse(await outputOf('--vary', 'consistency=AP, cp', '--vary', 'W=2 4', '--json'));
  expect(designs).toMatchObject([
    { settings: { consistency: 'ap', w: 2 }, failed: 0, lostWrites: 0, p50Ms: expect.any(Number) },
    { settings: { consistency: 'ap', w: 4 }, error: expect.stringContaining('w must not exceed n') },
    { settings: { consistency: 'cp', w: 2 }, staleReads: 0 },
    { settings: { consistency: 'cp', w: 4 } },
  ]);
  expect(designs[2].failed).toBeGreaterThan(0);
  expect(process.exitCode).toBeUndefined();
});

test('--seeds prints ranges, and too few seeds give no verdict on noise', { tags: 'long' }, async () => {
  expect(await outputOf('--vary', 'w=1,2', '--seeds', '2')).toMatch(/latency.*\(\S+–.*seeds \d+ to.*at least 8 seeds/s);
});

test('fails if no design can run, or an option would be ignored', async () => {
  expect(await outputOf('--vary', 'n=9')).toContain('only 5 nodes');
  expect(process.exitCode).toBe(1);
  await expect(outputOf('--vary', 'w')).rejects.toThrow('such as w=2,3');
  await expect(outputOf('--vary', 'w=1', '--check')).rejects.toThrow('--check applies to a single run');
});
