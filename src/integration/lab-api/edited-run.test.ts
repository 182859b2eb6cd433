import { expect, it } from 'vitest';
import { replay } from '#simulator/lab/node-lab.ts';
import { parseRun } from '#simulator/lab/runs/run-file.ts';

it.each([[['n2']], [['n9', 'n9']]])('rejects a run that adds a member again: %j', async (ids) => {
  const commands = ids.map((id) => ({
    at: 1000,
    command: { kind: 'AddNode', member: { id, capacity: 1 }, seed: 'n1' },
  }));
  const run = parseRun(JSON.stringify({ format: 'ringside-run', version: 1, commands }));
  await expect(replay(run)).rejects.toThrow(`${ids[0]} is already a member`);
});
