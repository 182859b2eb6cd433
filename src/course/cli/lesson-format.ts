// Lets the `lab` subcommand play a lesson, and save a run as a draft lesson.
import type { PlayableFormat } from '#simulator/cli/playable-format.ts';

export const LESSON_FORMAT: PlayableFormat = {
  name: 'lesson',
  decodeLink: async (address) => (await import('#simulator/lab/runs/run-link.ts')).decodeLessonLink(address),
  play: async (text, givenSeed, recorder) => (await import('./play-lesson')).playLesson(text, givenSeed, recorder),
  async draft(lab) {
    const { captureRun } = await import('#simulator/lab/runs/run-file.ts');
    const { lessonFromRun } = await import('../lessons/lesson-from-run');
    return lessonFromRun(await captureRun(lab), lab.view('requests').recent);
  },
};
