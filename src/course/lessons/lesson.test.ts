// Tests lesson errors at load time and at run time, and the reporting of false claims.
import { describe, expect, it } from 'vitest';
import { parseLesson } from './lesson';
import { narrateLesson } from './narrate-lesson';

const lesson = (steps: readonly object[], more: object = {}): string =>
  JSON.stringify(
    {
      format: 'ringside-lesson',
      version: 1,
      name: 'one',
      title: 'One',
      about: 'It',
      part: 'Mine',
      minutes: 1,
      steps,
      try: 'Go on.',
      ...more,
    },
    undefined,
    1,
  );

const wrongIn = async (step: object): Promise<readonly string[]> => {
  const { steps } = await narrateLesson(parseLesson(lesson([{ say: 'It is so.', ...step }])).lesson);
  return steps.flatMap(({ wrong }) => wrong);
};

const PUT = { put: ['cart', 'pen'], as: 'first' };

describe('a lesson', () => {
  it.each([
    [
      'a misspelt field',
      lesson([{ say: 'It.', confrim: [] }]),
      /line 12, column 4.*there is no field 'confrim' \(did you mean 'confirm'\?\)/,
    ],
    ['a missing field', lesson([{ say: 'It.' }], { title: undefined }), /title is missing\. It must be a string/],
    [
      'a step that there is not',
      lesson([{ say: 'It.', do: [{ kil: 'n1' }] }]),
      /line 14.*there is no step 'kil' \(did you mean 'kill'\?\)/,
    ],
    [
      'a name that nothing has',
      lesson([{ say: 'It.', do: [PUT], confirm: ['frist.ok'] }]),
      /there is no 'frist' \(did you mean 'first'\?\)/,
    ],
    [
      'a name that comes later',
      lesson([{ say: '{first.key}' }, { say: 'It.', do: [PUT] }]),
      /line 11.*there is no 'first'/,
    ],
    ['a formula that does not end', lesson([{ say: 'It.', confirm: ['(1 = 1'] }]), /line 13.*cannot be read/],
    ['a brace without its other', lesson([{ say: 'It is {so.' }]), /a placeholder has no closing \}/],
    ['a name that is taken', lesson([{ say: 'It.', do: [{ let: { nodes: '1' } }] }]), /'nodes' is a reserved name/],
    ['another version', lesson([{ say: 'It.' }], { version: 10 }), /line 3.*version must be the number 1/],
    [
      'a waterfall without a request',
      lesson([{ say: 'It.', show: { stage: 'waterfall' } }], { version: 3 }),
      /line 13.*name it in the "request" field/,
    ],
    [
      'settings that contradict each other',
      lesson([{ say: 'It.' }], { config: { n: 9 } }),
      /n is 9 but there are only 5 nodes/,
    ],
    ['no JSON', '{ "format": "ringside-lesson",\n "version": 1,, }', /line 2/],
  ])('is rejected for %s, with the error’s location', (_what, text, message) => {
    expect(() => parseLesson(text)).toThrow(message);
  });

  it('reports the actual value when one of its claims is false', async () => {
    expect(
      await wrongIn({ do: [PUT], confirm: ["first.values = ['ink']", 'HintStored.count > 0', 'first.ok'] }),
    ).toEqual(["first.values = ['ink']: the left side is ['pen']", 'HintStored.count > 0: the left side is 0']);
    expect(await wrongIn({ do: [PUT], say: 'It took {first.missed}.' })).toEqual([
      'the placeholder has no value, in “It took {first.missed}.”',
    ]);
  });

  it('supports glossary links in format version 2 and later, but not inside stored values', async () => {
    const step = { do: [{ put: ['k', '[[ring]]'], as: 'first' }], say: '[[Hints|hint]] hold {first.value}' };
    const play = async (version: number) =>
      (await narrateLesson(parseLesson(lesson([step], { version })).lesson)).steps[0];
    expect(await play(1)).toMatchObject({ say: '[[Hints|hint]] hold [[ring]]', spans: undefined });
    expect(await play(2)).toMatchObject({
      say: 'Hints hold [[ring]]',
      spans: { say: [{ text: 'Hints', term: 'hint' }, { text: ' hold [[ring]]' }] },
    });
    expect((await play(3))?.spans).toEqual((await play(2))?.spans);
  });

  it('requires each question to have exactly one right answer', async () => {
    const answers = [
      { answer: 'yes', if: 'first.ok' },
      { answer: 'of course', if: 'first.needed = 2' },
    ];
    const ask = { question: 'Is it ok?', answers, because: 'It is.' };
    expect(await wrongIn({ do: [PUT], ask })).toEqual([expect.stringMatching(/^“Is it ok\?” has 2 correct answers/)]);
  });

  it('stops at a step that cannot complete, and reports that step’s line number', async () => {
    const { lesson: read, where } = parseLesson(
      lesson([{ say: 'It.', do: [{ until: 'HintStored.count > 0', withinMs: 50 }] }]),
    );
    await expect(narrateLesson(read, where)).rejects.toThrow(
      /line 12.*after 0\.05 s of lab time the condition is still false/,
    );
  });
});

describe('a lesson of an earlier version', () => {
  const showsOf = (steps: readonly object[], version = 1) =>
    parseLesson(lesson(steps, { version })).lesson.steps.map(({ show }) => show);

  it('may use any field', () => {
    const steps = [{ say: 'It {is.', literal: true, setup: [PUT], show: { stage: 'merkle' } }];
    expect(showsOf(steps)).toEqual([{ stage: 'merkle' }]);
  });

  it('passes the second view and the selection on to later steps before version 3', () => {
    const shows = [{ key: 'cart' }, { tab: 'gossip' }, { node: 'n2' }];
    const steps = shows.map((show) => ({ say: 'It.', show }));

    expect(showsOf(steps, 3)).toEqual(shows);
    expect(showsOf(steps, 2)).toEqual([
      { key: 'cart', tab: 'versions' },
      { key: 'cart', tab: 'gossip' },
      { node: 'n2', tab: 'gossip' },
    ]);
  });

  it.each([
    [1, false, false],
    [2, true, true],
    [3, true, false],
  ])('keeps the style of version %i', (version, hasObjective, hasExplicitTermLinks) => {
    const parsed = parseLesson(lesson([{ say: 'It.' }], { version })).lesson;
    expect(parsed).toMatchObject({ hasObjective, hasExplicitTermLinks });
  });
});
