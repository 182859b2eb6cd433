// The `lab` command tells a saved conflict from data.
import { expect, it } from 'vitest';
import { commandFolder } from '#simulator/cli/testing/command-folder.ts';
import { programSubcommand } from '../testing/program-subcommand';

const lab = programSubcommand('lab');

const CONFLICT = { base: { stock: 10 }, local: { stock: 7 }, remote: { stock: 12 } };

it('--data reads a conflict only with --format', async () => {
  const { run } = commandFolder({
    'get.json': JSON.stringify({ config: { nodes: 3 }, steps: [{ get: 'alice' }] }),
    'conflict.json': JSON.stringify(CONFLICT),
  });

  await expect(run(lab, './get.json --data ./conflict.json')).rejects.toThrow('--format json');
  expect((await run(lab, './get.json --data ./conflict.json --format json')).stdout).toContain('3 keys put');
});

it.each([
  ['one-line.json', JSON.stringify(CONFLICT)],
  ['pretty.json', JSON.stringify(CONFLICT, undefined, 4)],
])('%s is refused for its real cause', async (name, content) => {
  await expect(commandFolder({ [name]: content }).run(lab, `./${name}`)).rejects.toThrow(
    'is a conflict. Check it with check-merge',
  );
});
