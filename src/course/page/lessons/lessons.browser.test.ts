// Lesson narration is computed in-process, but the page runs the lesson on workers with IndexedDB. Both must produce
// the same trace.
import { expect, it } from 'vitest';
import { openPageRun } from '#simulator/lab/browser-session/page-run.ts';
import consistentHashing from '../../content/lessons/consistent-hashing.json';
import sloppyQuorums from '../../content/lessons/sloppy-quorums.json';
import { validateLesson } from '../../lessons/lesson';
import { narrateLesson } from '../../lessons/narrate-lesson';

it.each([consistentHashing, sloppyQuorums])(
  'the lesson $title has the same trace on workers as in process',
  async (written) => {
    const { run } = await narrateLesson(validateLesson(written));
    const { lab, isSame, close } = await openPageRun(run);
    expect([lab.executor, isSame]).toEqual(['workers', true]);
    await close();
  },
);
