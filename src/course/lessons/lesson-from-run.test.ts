import { describe, expect, it } from 'vitest';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create } from '../../lab/node-lab';
import { captureRun, type Run } from '../../lab/runs/run-file';
import { validateLesson } from './lesson';
import { lessonFromRun } from './lesson-from-run';
import { narrateLesson } from './narrate-lesson';

async function recordRun(act: (lab: ObservableLab) => Promise<unknown>): Promise<Run> {
  const lab = await create({ nodes: 4 }, { seed: 5 });
  await lab.runFor(1200);
  await act(lab);
  const run = await captureRun(lab, 'Tuesday: a {cart}!');
  await lab.close();
  return run;
}

describe('a lesson made from a run', () => {
  it('reproduces the trace, including requests that overlap later commands', async () => {
    const run = await recordRun(async (lab) => {
      const phone = lab.client('phone');
      await phone.put('cart', ['{pen}']);
      await lab.partition([['n1', 'n2']]);
      const { context } = await lab.get('cart');
      const late = lab.put('cart', { ink: '}}' }, context === undefined ? {} : { context });
      await lab.runFor(3);
      await lab.kill('n3');
      await late;
      await phone.put('other {key}', 'blind', { blind: true });
      await lab.heal('n1');
      await lab.cut('n1', 'n4', { oneWay: true });
      await lab.setLink('n1', 'n2', { loss: 0.5 });
      await lab.runFor(2000);
      await lab.heal();
      await lab.start('n3');
      await lab.addNode({ capacity: 2 });
      await lab.whenIdle();
    });
    const lesson = validateLesson(JSON.parse(JSON.stringify(lessonFromRun(run))));
    const narration = await narrateLesson(lesson);
    expect(narration.run.trace).toBe(run.trace);
    expect(narration.steps.flatMap(({ wrong }) => wrong)).toEqual([]);
    expect(narration.steps.map(({ say }) => say).slice(0, 3)).toEqual([
      'phone puts ["{pen}"] under cart; the outcome is ok.',
      'Cut: n1, n2 – n3, n4. A client gets cart: ["{pen}"].',
      'A client puts {"ink":"}}"} under cart; the outcome is running.',
    ]);
    expect([lesson.name, lesson.title]).toEqual(['tuesday-a-cart', 'Tuesday: a {cart}!']);
  });

  it('is rejected if the run is empty or contains something a lesson cannot express', async () => {
    const empty = await recordRun(() => Promise.resolve());
    expect(() => lessonFromRun(empty)).toThrow('This run has no commands');
    const bytes = await recordRun((lab) => lab.put('photo', Uint8Array.of(1, 2)));
    expect(() => lessonFromRun(bytes)).toThrow('r1 of this run writes bytes');
  });
});
