import { expect, it, onTestFinished, vi } from 'vitest';
import { nodeId } from '#base/ids.ts';
import type { Stage } from '#base/view-names.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { changeRun, type OpenRun, setMainLab, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { resetStores } from '../testing/resettable-stores';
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

it('records the pair of replicas that the user chooses in the Merkle view', async () => {
  const lab = await create();
  setMainLab(lab);
  onTestFinished(resetStores);
  recordViews();

  useUiStore.getState().choose({ stage: 'merkle' });
  useUiStore.setState({ merkle: { pair: [nodeId('n2'), nodeId('n4')] } });
  await expect.poll(() => viewsOf(lab).at(-1)).toMatchObject({ stage: 'merkle', pair: ['n2', 'n4'] });
  await lab.close();
});

it('records a view that was studied or used, but no glance', async () => {
  const lab = await create();
  setMainLab(lab);
  onTestFinished(resetStores);
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  recordViews();
  const look = async (stage: Stage, seconds: number) => {
    useUiStore.getState().choose({ stage });
    await Promise.resolve();
    vi.advanceTimersByTime(1000 * seconds);
  };

  await look('traffic', 4);
  await look('versions', 15);
  await look('gossip', 6);
  await look('storage', 1);
  await lab.put('cart', 'pen');
  await look('ring', 0);
  expect(viewsOf(lab).map(({ stage }) => stage)).toEqual(['ring', 'versions', 'storage', 'ring']);
  await lab.close();
});
