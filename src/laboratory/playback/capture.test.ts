import { expect, it } from 'vitest';
import { handleForPrograms } from '#simulator/lab/browser-session/global-lab.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { useRuns } from '../state/runs';
import { capturePageRun } from './capture';
import { modeOf } from './clock';
import { holdClock, playbackOf, startPlaying } from './store';

async function playingLab() {
  const lab = await create();
  useRuns.setState({ mainLab: lab });
  startPlaying(lab);
  await handleForPrograms(lab).traceHash();

  const settled = () => lab.traceHash().then(() => [modeOf(playbackOf(lab).state.clock), lab.status().transport]);
  return { lab, settled };
}

it('a lab plays on after its run has been captured', async () => {
  const { lab, settled } = await playingLab();
  expect((await capturePageRun(lab)).until).toBeGreaterThan(0);
  expect(await settled()).toEqual(['playing', 'playing']);
  await lab.close();
});

it.each(['paused', 'compare'])('capturing a run does not undo “%s”, which began meanwhile', async (mode) => {
  const { lab, settled } = await playingLab();
  const captured = capturePageRun(lab);
  if (mode === 'paused') playbackOf(lab).dispatch({ kind: 'Pause' });
  else holdClock(lab, 'compare');

  await captured;
  expect(await settled()).toEqual([mode, 'paused']);
  await lab.close();
});
