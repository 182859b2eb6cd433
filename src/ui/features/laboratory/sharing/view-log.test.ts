import { expect, it, onTestFinished } from 'vitest';
import { create } from '../../../../lab/node-lab';
import { changeRun, type OpenRun, useRuns } from '../../../state/runs';
import { recordViews, viewsOf } from './view-log';

it('adds no view to a recording until it has been replayed to its end', async () => {
  const lab = await create();
  const source = { shown: { views: [{ at: 5e6, stage: 'traffic' }] } };
  const run = { id: 'run', lab, source, rest: { progress: {} } } as unknown as OpenRun;
  useRuns.setState({ runs: [run], shown: run.id });
  onTestFinished(() => useRuns.setState(useRuns.getInitialState()));

  recordViews();
  expect(viewsOf(lab).map(({ stage }) => stage)).toEqual(['traffic']);

  changeRun(run.id, { rest: undefined });
  await expect.poll(() => viewsOf(lab).map(({ stage }) => stage)).toEqual(['traffic', 'ring']);
  await lab.close();
});
