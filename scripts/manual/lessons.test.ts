// Checks every lesson's claims against its run, including the example lesson in the documentation.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, it } from 'vitest';
import { DEMO, LESSONS } from '#course/content/lessons/index.ts';
import { type Lesson, parseLesson, validateLesson } from '#course/lessons/lesson.ts';
import { narrateLesson } from '#course/lessons/narrate-lesson.ts';
import { unknownPartWarnings } from '#course/lessons/unknown-parts.ts';
import { replay } from '#simulator/lab/node-lab.ts';

const ROOT = join(import.meta.dirname, '../..');

async function findProblems(lesson: Lesson): Promise<readonly string[]> {
  const { steps } = await narrateLesson(lesson);
  return steps
    .flatMap(({ wrong }, i) => wrong.map((claim) => `step ${i + 1}: ${claim}`))
    .concat(unknownPartWarnings(steps));
}

const lessons = [DEMO, ...LESSONS].map((given) => validateLesson(given));

const SAMPLE = ['demo', 'key-value-model', 'vector-clocks', 'read-repair'];

for (const lesson of lessons) {
  const tags = SAMPLE.includes(lesson.name) ? [] : ['long'];
  it(`the lesson ${lesson.name} plays without problems`, { tags }, async () => {
    expect(await findProblems(lesson)).toEqual([]);
  });
}

it.each(['consistent-hashing', 'sloppy-quorums'])(
  'the lesson %s produces a run that replays to the same trace',
  { tags: 'long' },
  async (name) => {
    const lesson = lessons.find((each) => each.name === name);
    assert(lesson, `there is no lesson named ${name}`);

    const { run } = await narrateLesson(lesson);
    const lab = await replay(run);
    expect(await lab.traceHash()).toBe(run.trace);
    await lab.close();
  },
);

it('a lesson with misspelt parts plays, and each gets a warning with a suggestion', async () => {
  const show = { hide: ['gosip', 'ranges', 'xyzzy'], highlight: ['nodes:n1', 'node:n{1 + 1}'] };
  const about = { name: 'typos', title: 'Typos', about: 'Typos.', part: 'Tests', minutes: 1 };
  const lesson = validateLesson({ format: 'ringside-lesson', version: 5, ...about, steps: [{ say: 'A ring.', show }] });

  expect(await findProblems(lesson)).toEqual([
    "Step 1: there is no part 'gosip' to hide (did you mean 'gossip'?).",
    "Step 1: there is no part 'xyzzy' to hide.",
    "Step 1: there is no part 'nodes:n1' to highlight (did you mean 'node:n1'?).",
  ]);
});

it('the example lesson in the documentation runs, and its assertions hold', async () => {
  const [, example = ''] = /```json\n(.*?)```/su.exec(readFileSync(join(ROOT, 'docs/lessons.md'), 'utf8')) ?? [];
  expect(await findProblems(parseLesson(example).lesson)).toEqual([]);
});

it('the course lists every lesson file by its name, and puts each lesson after its prerequisites', () => {
  const files = readdirSync(join(ROOT, 'src/course/content/lessons')).filter((name) => name.endsWith('.json'));
  expect(lessons.map(({ name }) => `${name}.json`).sort()).toEqual(files.sort());
  const tooEarly = lessons.filter(({ after }, i) =>
    after.some((name) => !lessons.slice(0, i).some((earlier) => earlier.name === name)),
  );
  expect(tooEarly.map(({ name }) => name)).toEqual([]);
});
