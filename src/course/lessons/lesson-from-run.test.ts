import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { captureRun } from '#simulator/lab/runs/run-file.ts';
import { validateLesson } from './lesson';
import { lessonFromRun } from './lesson-from-run';
import { narrateLesson } from './narrate-lesson';

async function recordRun(act: (lab: ObservableLab) => Promise<unknown>) {
  const lab = await create({ nodes: 4 }, { seed: 5 });
  await lab.runFor(1200);
  await act(lab);
  const run = await captureRun(lab, 'Tuesday: a {cart}!');
  const requests = lab.view('requests').recent;
  await lab.close();
  return { run, requests };
}

describe('a lesson made from a run', () => {
  it('reproduces the trace, including requests that overlap later commands', { tags: 'long' }, async () => {
    const { run, requests } = await recordRun(async (lab) => {
      const phone = lab.client('phone');
      await phone.put('cart', ['{pen}']);
      await lab.partition([['n1', 'n2']]);
      await lab.runFor(0.001);
      const { context } = await lab.get('cart');
      const late = lab.put('cart', { ink: '}}' }, context === undefined ? {} : { context });
      await lab.runFor(3);
      await lab.kill('n3');
      await lab.runFor(0.001);
      await late;
      await phone.put('other {key}', 'blind', { blind: true });
      await lab.heal('n1');
      await lab.runFor(0.001);
      await lab.cut('n1', 'n4', { oneWay: true });
      await lab.runFor(0.001);
      await lab.setLink('n1', 'n2', { loss: 0.5 });
      await lab.runFor(2000);
      await lab.heal();
      await lab.runFor(0.001);
      await lab.start('n3');
      await lab.runFor(0.001);
      await lab.addNode({ capacity: 2 });
      await lab.whenIdle();
    });
    const lesson = validateLesson(JSON.parse(JSON.stringify(lessonFromRun(run, requests))));
    const narration = await narrateLesson(lesson);
    expect(narration.run.trace).toBe(run.trace);
    expect(narration.steps.flatMap(({ wrong }) => wrong)).toEqual([]);
    expect(narration.steps.map(({ say }) => say).slice(0, 3)).toEqual([
      'phone puts cart ["{pen}"].',
      'Cut: n1, n2 – n3, n4.',
      'A client gets cart.',
    ]);
    expect([lesson.name, lesson.title]).toEqual(['tuesday-a-cart', 'Tuesday: a {cart}!']);
  });

  it('reproduces a flush, a compaction that waits for a paused node, and a repair with its heal', async () => {
    const { run, requests } = await recordRun(async (lab) => {
      await lab.cut('n1', 'n2');
      await lab.runFor(1);
      await lab.flush('n1');
      await lab.pauseNode('n3');
      await lab.runFor(1);
      void lab.compact('n3');
      await lab.runFor(1);
      await lab.resumeNode('n3');
      await lab.runFor(1);
      void lab.heal('n1', 'n2');
      await lab.repair('n1', 'n2');
    });
    const narration = await narrateLesson(validateLesson(JSON.parse(JSON.stringify(lessonFromRun(run, requests)))));

    expect(narration.run.trace).toBe(run.trace);
    expect(narration.steps.map(({ say }) => say)).toContain('Compact n3.');
  });

  it('has one step for each action, which ends after its effect and before the next one', async () => {
    const { run, requests } = await recordRun(async (lab) => {
      await lab.client('phone').put('cart', 'pen');
      await lab.client('phone').put('cart', 'ink');
      await lab.kill('n1');
      await lab.kill('n2');
      await lab.start('n1');
      await lab.get('cart', { via: 'n3' });
    });
    const file = lessonFromRun(run, requests);
    const steps = file.steps.map((step) => ({ ...step, literal: false, say: '{NodeKilled.subject}' }));
    const narration = await narrateLesson(validateLesson({ ...file, steps }));

    expect(narration.steps.map(({ say, responses }) => [say, ...responses].join(' '))).toEqual([
      'none The put succeeds.',
      'none The put succeeds.',
      'n1',
      'n2',
      'none',
      'none The get returns ink.',
    ]);
  });

  it('makes one step of an import', async () => {
    const { run, requests } = await recordRun(async (lab) => {
      await Promise.all(Array.from({ length: 12 }, (_, i) => lab.put(`key${i}`, 'x')));
      await lab.kill('n1');
    });

    expect(lessonFromRun(run, requests).steps.map(({ say }) => say)).toEqual([
      'A client puts key0 x, and 11 more.',
      'n1 crashes.',
    ]);
  });

  it('is rejected if the run is empty or contains something a lesson cannot express', async () => {
    const empty = await recordRun(() => Promise.resolve());
    expect(() => lessonFromRun(empty.run, empty.requests)).toThrow('This run has no commands');
    const bytes = await recordRun((lab) => lab.put('photo', Uint8Array.of(1, 2)));
    expect(() => lessonFromRun(bytes.run, bytes.requests)).toThrow('r1 of this run writes bytes');
  });
});
