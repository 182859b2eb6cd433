// Tests the step types of lesson versions 4 and 5: scenes, set-up, controls and tasks.
import { describe, expect, it } from 'vitest';
import { validateLesson } from './lesson';
import { narrateAttempt, narrateLesson } from './narrate-lesson';
import type { Move } from './task-schema';

const HEAD = {
  format: 'ringside-lesson',
  version: 4,
  name: 'one',
  title: 'One',
  about: 'It',
  part: 'Mine',
  minutes: 1,
};
const lessonOf = (steps: readonly object[], more: object = {}) => validateLesson({ ...HEAD, steps, ...more });
const attempt = (steps: readonly object[], moves: readonly Move[]) =>
  narrateAttempt(lessonOf(steps), 0, new Map([[0, moves]]));

const CRASH = {
  prompt: 'Crash one.',
  controls: [{ type: 'crash', name: 'victim', label: 'Tap.' }],
  solution: [{ victim: 'n1' }],
};
const TASK = { ...CRASH, goal: 'NodeKilled' };

describe('a task', () => {
  it('starts after its set-up, and runs its actions only after a move', async () => {
    const steps = [{ setup: [{ put: ['a', 1] }], act: CRASH, do: [{ get: 'a' }], say: '{RequestAnswered.count}' }];
    const [idle] = await attempt(steps, []);
    expect(idle?.from).toBeGreaterThan(0);
    expect(idle?.to).toBe(idle?.from);
    expect((await attempt(steps, [{ victim: 'n2' }]))[0]?.say).toBe('1');
  });

  it('toggles a tapped node, and plays only the latest action', async () => {
    const steps = [{ act: CRASH, say: '{nodes.n2.state}' }];
    const [once] = await attempt(steps, [{ victim: 'n2' }]);
    const [twice] = await attempt(steps, [{ victim: 'n2' }, { victim: 'n2' }]);
    expect([once?.say, twice?.say]).toEqual(['dead', 'live']);
    expect(twice?.task?.playFrom).toBe(once?.to);
  });

  it('rebuilds the cluster from a setting', async () => {
    const controls = [{ type: 'stepper', name: 'size', label: 'Nodes', options: [3, 4] }];
    const steps = [{ scene: { config: { nodes: '{size}' } }, act: { ...CRASH, controls, solution: [{}] }, say: 'So.' }];
    expect((await attempt(steps, [{ size: 4 }]))[0]?.run.settings.nodes).toHaveLength(4);
  });

  it('keeps typed text as text', async () => {
    const controls = [{ type: 'text', name: 'typed', label: 'Value', do: [{ put: ['a', '{typed}'], as: 'sent' }] }];
    const steps = [{ act: { ...CRASH, controls, solution: [{ typed: 'x' }] }, say: '[[hash]] {sent.value}' }];
    expect((await attempt(steps, [{ typed: '{nodes} [[R]]' }]))[0]?.say).toBe('hash {nodes} [[R]]');
  });

  it('continues the scene from the learner’s moves only if the later claims hold', async () => {
    const steps = [
      { act: CRASH, say: 'So.' },
      { say: '{victim} is down.', confirm: ["victim != 'n3'"] },
    ];
    expect((await attempt(steps, [{ victim: 'n2' }]))[1]?.say).toBe('n2 is down.');
    expect(await attempt(steps, [{ victim: 'n3' }])).toHaveLength(1);
  });

  it('repeats actions for each selected option, and cuts them off as one group', async () => {
    const controls = [{ type: 'checkboxes', name: 'some', label: 'Nodes', options: ['n1', 'n2', 'n3'] }];
    const actions = [{ partition: [['{some}']] }, { each: 'some', do: [{ kill: '{i}' }] }];
    const say = '{NodeKilled.subject}, {links.cut.count}';
    const steps = [{ act: { ...CRASH, controls, solution: [{}] }, do: actions, say }];
    expect((await attempt(steps, [{ some: ['n1', 'n3'] }]))[0]?.say).toBe('n1 and n3, 12');
  });

  it('misses a goal that only some of its seeds meet', async () => {
    const step = (goal: string, seeds = 1) => [
      { task: { ...TASK, goal, seeds }, do: [{ put: ['a', 1], as: 'sent' }], say: '{sent.tookUs}' },
    ];
    const [first] = await attempt(step('sent.ok'), CRASH.solution);
    const [lucky] = await attempt(step(`sent.tookUs = ${first?.say}`, 3), CRASH.solution);
    expect(lucky?.task?.verdict).toEqual({ isMet: false, text: expect.stringContaining('run 2 of 3') });
  });

  it('can take its goal from an exercise', async () => {
    const steps = [{ task: { ...CRASH, exercise: 'two-truths' }, say: 'So.' }];
    expect((await attempt(steps, CRASH.solution))[0]?.task?.verdict?.isMet).toBe(false);
  });

  it('reports a solution that does not meet the goal', async () => {
    const { steps } = await narrateLesson(lessonOf([{ task: { ...TASK, goal: 'LinkCut' }, say: 'So.' }]));
    expect(steps[0]?.wrong).toEqual([expect.stringContaining('the moves do not meet the goal')]);
  });

  it.each([
    [{ task: CRASH }, {}, /a task needs a goal or an exercise/],
    [{ task: TASK, act: CRASH }, {}, /only one of ask, act, task and problem/],
    [{ problem: { kind: 'read-paht', seeds: [1] } }, { version: 5 }, /no kind of problem 'read-paht'.*read-path/],
    [{ problem: { kind: 'read-path', seeds: [] } }, { version: 5 }, /seeds/],
    [{ problem: { kind: 'moved-keys', seeds: [1], numbers: { m: '1' } } }, { version: 5 }, /no number 'm'/],
    [
      { problem: { kind: 'quorum-sizes', seeds: [1], numbers: { quorum: 'W = 99' } } },
      { version: 5 },
      /must not exceed/,
    ],
    [{ task: { ...TASK, go: 'Run' } }, { version: 5 }, /only settings/],
    [{ task: { ...CRASH, exercise: 'two-truth' } }, {}, /no exercise 'two-truth'.*two-truths/],
    [{ task: { ...TASK, solution: [{ victin: 'n1' }] } }, {}, /no control 'victin'/],
    [{ task: { ...TASK, misses: [{ if: 'lost.ok', say: 'No.' }] } }, {}, /misses.*no 'lost'/],
    [{ scene: { config: { n: 9 } } }, {}, /n is 9/],
    [{ task: TASK }, { beside: [{ title: 'Other', config: {} }] }, /comparison clusters/],
  ])('rejects the invalid step %#', (step, more, message) => {
    expect(() => lessonOf([{ ...step, say: 'So.' }], more)).toThrow(message);
  });
});
