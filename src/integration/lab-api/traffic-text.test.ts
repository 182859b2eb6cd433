import { expect, it, onTestFinished } from 'vitest';
import { create } from '#simulator/lab/node-lab.ts';
import { mainFact, namePeriod, quantileText } from '#simulator/trace/story/statements/traffic-text.ts';

async function open() {
  const lab = await create();
  onTestFinished(() => lab.close());
  const lastPeriod = () => lab.trace.latest().traffic.periods.at(-1) ?? expect.unreachable();
  return { lab, lastPeriod };
}

it('counts the nodes where a band is too narrow for their names', async () => {
  const { lab, lastPeriod } = await open();
  await lab.startLoad({ perSecond: 10, durationMs: 2000 });
  for (const node of ['n1', 'n2', 'n3', 'n4']) await lab.kill(node);
  await lab.runFor(1000);

  const { label, shortLabels } = namePeriod(lab.trace.latest(), lastPeriod());
  expect([...new Set([label, ...shortLabels])]).toEqual(['n1, n2, n3 and n4 down', '4 nodes down', '4 down']);
});

it('says “both” of two requests, and gives a median only of five or more', async () => {
  const { lab, lastPeriod } = await open();
  await lab.put('k', 'pen');
  await lab.get('k');
  expect(mainFact(lab.trace.latest(), lastPeriod())).toBe('With no fault, both requests succeeded');
  expect(quantileText(lastPeriod(), 0.5)).toBeUndefined();

  for (let i = 0; i < 3; i++) await lab.get('k');
  expect(quantileText(lastPeriod(), 0.5)).toMatch(/^\d+ ms$/);
});
