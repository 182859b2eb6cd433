// A merge function gives the same result in Node, the checker, the debugger and a cluster on both executors.
import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { checkMerge } from '#app/entrypoints/testing.ts';
import { runDebugCall } from '#debugger/conflicts/calls/debug-run.ts';
import type { Lab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import type { SettingsInput } from '#store/protocol/settings.ts';
import { inPage, openQuiet } from '../support/lab-page';
import { expect, test } from '../support/test';
import { CONFLICT, MERGE_SOURCES } from './merge-sources';

const SOURCES = Object.entries(MERGE_SOURCES);

/** Writes every source and its imports to `folder`, and lets Node load and call them. */
async function resultsInNode(folder: string): Promise<readonly unknown[]> {
  const calls: string[] = [];
  for (const [i, [, { source, imports, extension = 'mjs', node }]] of SOURCES.entries()) {
    const files = { 'package.json': '{ "type": "module" }', [`main.${extension}`]: source, ...imports };
    for (const [path, text] of Object.entries(files)) {
      await mkdir(dirname(join(folder, `${i}`, path)), { recursive: true });
      await writeFile(join(folder, `${i}`, path), text);
    }
    const call = `async (m, { base, local, remote }) => ${node ?? 'm.default(base, [local, remote])'}`;
    calls.push(`await (${call})(await import('./${i}/main.${extension}'), ${JSON.stringify(CONFLICT)})`);
  }

  await writeFile(join(folder, 'all.mjs'), `console.log(JSON.stringify([${calls.join(',\n')}]));`);
  const { stdout } = await execa(process.execPath, ['--import', 'tsx', join(folder, 'all.mjs')], {
    env: { LC_ALL: 'en_US.UTF-8' },
  });
  return JSON.parse(stdout);
}

async function mergeOn(lab: Lab, { base, local, remote }: typeof CONFLICT) {
  const { context = '' } = await lab.put('k', base);
  await lab.put('k', local, { context });
  await lab.put('k', remote, { context });
  return (await lab.get('k')).siblings;
}

test('a merge function gives the same result everywhere', { tag: '@nightly' }, async ({ page }, testInfo) => {
  test.slow();
  const inNode = await resultsInNode(testInfo.outputPath('sources'));
  const conflict = { base: CONFLICT.base, siblings: [CONFLICT.local, CONFLICT.remote] };
  await openQuiet(page);
  expect(inNode.length).toBeGreaterThanOrEqual(30);

  for (const [i, [name, { source, call, imports }]] of SOURCES.entries()) {
    const code = { mergeFunction: source, mergeCall: call, mergeImports: imports };
    const config: SettingsInput = { nodes: 1, n: 1, r: 1, w: 1, conflicts: 'merge', ...code };
    const inWorker = page
      .evaluate(
        async (given) => void (await window.ringside?.create(JSON.parse(given), { executor: 'workers' })),
        JSON.stringify(config),
      )
      .then(() => inPage(page, mergeOn, CONFLICT));

    // An edit that changes nothing keeps the search short. The report has the result of the given conflict all the same.
    const model = {
      edits: { none: '(value) => value' },
      waive: ['commutativity', 'associativity', 'idempotence'],
    } as const;
    const report = await checkMerge({ ...conflict, mergeFunction: source, call, imports, model, conflicts: 100 });
    const { observed } = await runDebugCall({ ...conflict, mergeFunction: source, call, imports });
    const lab = await create(config);
    const results = {
      checker: report.conflict.merged,
      debugger: observed?.results[0],
      inProcess: await mergeOn(lab, CONFLICT),
      workers: await inWorker,
    };
    await lab.close();

    const value = inNode[i];
    expect
      .soft(results, name)
      .toEqual({ checker: value, debugger: expect.objectContaining({ value }), inProcess: [value], workers: [value] });
  }
});
