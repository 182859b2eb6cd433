// Loads a lesson file, replays it up to a step and passes it to the session.

import { labTime } from '../../base/ids';
import { type PreparedLesson, prepareLesson } from '../../course/lessons/narration-client';
import { withChunkRetry } from '../browser/chunk-retry';
import { toast } from '../browser/toast';
import { openRuns } from '../state/runs';
import { stepRoute } from './active-lesson';
import { truncateRun, withMoves } from './lesson-runs';
import type { Dispatch, EffectOf } from './messages';

/** Resolves and rejects like `openRun`. */
export const loadLesson = (
  { text, step: wanted = 0, attempts = new Map(), hash = '', autoplay = false }: EffectOf<'LoadLesson'>,
  dispatch: Dispatch,
): Promise<boolean> =>
  openRuns('lesson', { activity: 'lesson' }, async (replay, signal) => {
    const solved = await withChunkRetry(() => prepareLesson(text), { signal });
    const step = Math.max(0, Math.min(wanted, solved.steps.length - 1));

    let story = solved;
    for (const [i, { task, run }] of solved.steps.slice(0, step + 1).entries()) {
      const moves = i === step ? [] : attempts.get(i)?.wasMet && attempts.get(i)?.moves;
      if (moves && task !== undefined && run === solved.steps[step]?.run)
        story = await withMoves({ text, story }, i, moves);
    }

    const { from: at = labTime(0), run: recording = story.run } = story.steps[step] ?? {};
    await replay(truncateRun(recording, at), { name: story.here ?? story.title, route: stepRoute({ step, hash }) });

    // Comparison runs use the in-process executor to save CPU. It produces the same trace as Web Workers do.
    const beside: string[] = [];
    for (const { title, run } of story.beside)
      beside.push((await replay(truncateRun(run, at), { name: title, executor: 'in-process' })).id);

    const onShow = (run: string): void => {
      const lesson = { text, story, run, beside, recording, step, hash, autoplay, attempts };
      dispatch({ kind: 'LessonOpened', lesson });
      reportMistakes(solved);
    };
    return { at, onShow };
  });

function reportMistakes({ steps, warnings }: PreparedLesson): void {
  if (warnings.length > 0) toast('This lesson names unknown parts.', { description: warnings.slice(0, 3).join(' ') });

  const wrong = steps.flatMap((step, i) => step.wrong.map((claim) => `Step ${i + 1}: ${claim}`));
  if (wrong.length > 0)
    toast.error('Some claims in this lesson do not match its trace.', { description: wrong.slice(0, 3).join(' ') });
}
