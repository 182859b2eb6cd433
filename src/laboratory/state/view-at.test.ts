import { describe, expect, it } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { nextStepIndex, positionAfter, previousStepIndex, traceIndexOf, viewAt } from './view-at';

describe('stepping backwards and forwards through the trace', () => {
  it('restores the same cluster state after n steps forward and n back', async () => {
    const lab = await create({}, { seed: 7 });
    await lab.put('cart:alice', ['pen']);
    const starts: number[] = [];
    const views: string[] = [];
    for (let index = nextStepIndex(lab, 0); index < lab.trace.length; index = nextStepIndex(lab, index)) {
      starts.push(index);
      views.push(viewAsText(lab, index));
    }
    expect(starts.length).toBeGreaterThan(10);
    let index = previousStepIndex(lab, lab.trace.length);
    for (let i = starts.length - 1; i >= 0; i--) {
      expect(index).toBe(starts[i]);
      expect(viewAsText(lab, index)).toBe(views[i]);
      index = previousStepIndex(lab, index);
    }
    await lab.close();
  });

  it('switches to live mode after the last event, and stops at the start of the trace', async () => {
    const lab = await create();
    await lab.runFor(2000);
    expect(positionAfter(lab, lab.trace.length)).toBe('live');
    expect(traceIndexOf(lab, 'live')).toBe(lab.trace.length);
    expect(positionAfter(lab, -3)).toMatchObject({ at: 0, index: 0 });
    expect(traceIndexOf(lab, { at: lab.now() })).toBe(lab.trace.length);
    await lab.close();
  });
});

type SomeLab = Awaited<ReturnType<typeof create>>;

const viewAsText = (lab: SomeLab, index: number): string =>
  JSON.stringify(viewAt(lab, positionAfter(lab, index)), (_, value: unknown) =>
    value instanceof Map ? [...value] : value,
  );
