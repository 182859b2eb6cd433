// Stages run concurrently, but never before their dependencies.
import { expect, test } from 'vitest';
import { runStages } from './run-stages.mjs';

/** Starts fake stages that finish on demand, and exposes which are running. */
function startFakeStages(
  stages: readonly { name: string; after?: readonly string[]; alone?: boolean }[],
  atOnce: number,
) {
  const running = new Map<string, () => void>();
  const whole = runStages(
    stages,
    atOnce,
    ({ name }) =>
      new Promise<void>((resolve) => {
        running.set(name, () => {
          running.delete(name);
          resolve();
        });
      }),
  );
  const end = async (name: string) => {
    running.get(name)?.();
    await new Promise((resolve) => setImmediate(resolve));
    return [...running.keys()];
  };
  return { whole, running: () => [...running.keys()], end };
}

test('stages start in order up to the concurrency limit, and a blocked stage does not delay later ones', async () => {
  const { whole, running, end } = startFakeStages(
    [
      { name: 'build' },
      { name: 'page', after: ['build'] },
      { name: 'unit' },
      { name: 'report', after: ['unit', 'page'] },
    ],
    2,
  );
  expect(running()).toEqual(['build', 'unit']);
  expect(await end('build')).toEqual(['unit', 'page']);
  expect(await end('unit')).toEqual(['page']);
  expect(await end('page')).toEqual(['report']);
  await end('report');
  await whole;
});

test('an exclusive stage waits for the others and runs alone', async () => {
  const { whole, running, end } = startFakeStages(
    [{ name: 'build' }, { name: 'wide', after: ['build'], alone: true }, { name: 'unit' }, { name: 'lint' }],
    2,
  );
  expect(running()).toEqual(['build', 'unit']);
  expect(await end('build')).toEqual(['unit', 'lint']);
  expect(await end('unit')).toEqual(['lint']);
  expect(await end('lint')).toEqual(['wide']);
  await end('wide');
  await whole;
});

test('a stage runs even if its dependency was not selected', async () => {
  const { whole, running, end } = startFakeStages([{ name: 'page', after: ['build'] }], 2);
  expect(running()).toEqual(['page']);
  await end('page');
  await whole;
});

test('runStages rejects cyclic dependencies', async () => {
  const cycle = [
    { name: 'a', after: ['b'] },
    { name: 'b', after: ['a'] },
  ];
  await expect(runStages(cycle, 2, async () => undefined)).rejects.toThrow('a, b');
});
