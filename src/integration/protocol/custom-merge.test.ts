// Tests custom merge functions: how they are passed and saved in a run, and what happens when they fail.
import { expect, it } from 'vitest';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun, parseRun, serialiseRun } from '#simulator/lab/runs/run-file.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';

const keepLongest = (_base: unknown, siblings: readonly string[][]) => {
  const byLength = (a: readonly string[], b: readonly string[]) => b.length - a.length;
  return [...siblings].sort(byLength)[0];
};

async function conflict(mergeFunction: NonNullable<SettingsInput['mergeFunction']>) {
  const lab = await create({ conflicts: 'merge', mergeFunction }, { seed: 4 });
  const warnings: string[] = [];
  lab.on('warning', (message) => warnings.push(message));
  const phone = lab.client('phone');
  const laptop = lab.client('laptop');
  await phone.put('cart', ['pen']);
  await laptop.get('cart');
  await phone.put('cart', ['pen', 'ink', 'cup']);
  await laptop.put('cart', []);
  return { lab, read: await lab.get('cart'), warnings };
}

it('a custom merge function replaces the built-in three-way merge and is saved with the run for replay', async () => {
  const { lab, read } = await conflict(keepLongest);
  expect(read.siblings).toEqual([['pen', 'ink', 'cup']]);
  const run = await captureRun(lab);
  await lab.close();
  const again = await replay(parseRun(serialiseRun(run)));
  expect(await again.traceHash()).toBe(run.trace);
  await again.close();
});

it('a custom merge function that fails leaves the siblings unmerged, with a reason and one warning', async () => {
  const { lab, read, warnings } = await conflict('(base, siblings) => {\n  return siblings.total;\n}');
  expect(read.siblings).toHaveLength(2);
  expect(lab.events({ kind: 'SiblingsMerged' })).toContainEqual(
    expect.objectContaining({ outcome: 'failed', problem: 'line 2: it returns nothing: is a “return” missing?' }),
  );
  expect(warnings).toEqual([
    'The siblings of "cart" were not merged because mergeFunction failed (line 2: it returns nothing: is a “return” missing?).',
  ]);
  await lab.close();
});

it("a custom merge function is rejected if it has a syntax error or `conflicts` is not 'merge'", async () => {
  await expect(create({ conflicts: 'merge', mergeFunction: '(base, siblings) =>' })).rejects.toThrow(
    'Invalid configuration: mergeFunction: line 1: syntax error',
  );
  await expect(create({ mergeFunction: keepLongest })).rejects.toThrow("mergeFunction requires conflicts: 'merge'");
});

it('mergeCall and mergeImports are saved with the run, and are rejected by name if they are invalid', async () => {
  const config = {
    conflicts: 'merge',
    mergeFunction: 'import { add } from "./add"; export const join = (a, b) => ({ sum: add(a, b) });',
    mergeCall: 'join(local, remote).sum',
    mergeImports: { './add/index.ts': 'export const add = (a: number, b: number) => a + b;' },
  } as const;
  const lab = await create(config);
  await lab.put('k', 2);
  await lab.put('k', 3);
  expect((await lab.get('k')).siblings).toEqual([5]);

  const text = serialiseRun(await captureRun(lab));
  const again = await replay(parseRun(text));
  expect(await again.traceHash()).toBe(await lab.traceHash());
  await Promise.all([lab.close(), again.close()]);

  await expect(create({ ...config, mergeCall: 'join(' })).rejects.toThrow('mergeCall: Invalid call: syntax error');
  await expect(create({ ...config, mergeImports: { './add': 'a b' } })).rejects.toThrow(
    'mergeImports: ./add, line 1: syntax error',
  );
  await expect(create({ conflicts: 'merge', mergeCall: 'f()' })).rejects.toThrow('mergeCall requires mergeFunction');
});

it('a lab warns if the parameters of its merge function suggest another call', async () => {
  const { lab, warnings } = await conflict('(siblings) => siblings');
  await expect.poll(() => warnings).toEqual([expect.stringContaining('its parameters look like (siblings)')]);
  await lab.close();
});
