import { expect, it } from 'vitest';
import { addTime, labTime } from '#base/ids.ts';
import { replaySync } from '#simulator/lab/runs/replay-sync.ts';
import { kill, put, scheduleSteps } from '../exercises/commands';
import { runIncluding } from './attempt';
import { gradeJob, runFromResultFile } from './grading-job';
import { resultFileText } from './result-file';
import { requireTask } from './task';

it('an attempt that ends at its last put opens at the hint that its feedback describes', async () => {
  const commands = scheduleSteps([
    [1100, kill('n4')],
    [200, put('phone', 'cart:alice', 'pen')],
  ]);
  const until = addTime(commands.at(-1)?.at ?? labTime(0), 1);
  const work = { task: requireTask('exercise=bring-it-home'), choice: 0, variant: 0, commands, until };
  const text = resultFileText('Ann', work, { held: 0, tried: 1, miss: undefined });

  const { reason, seed, at } = await gradeJob({ text });
  expect(reason).toContain('hint');
  expect(at).toBeGreaterThan(until);

  const run = runIncluding(runFromResultFile(text, seed), at);
  const events = replaySync({ ...run, until: run.until ?? until });
  expect(events.filter((event) => event.at === at).map(({ kind }) => kind)).toContain('HintStored');
});
