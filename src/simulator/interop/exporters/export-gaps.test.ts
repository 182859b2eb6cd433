import { expect, it } from 'vitest';
import { create } from '../../lab/node-lab';
import type { LabEvent } from '../../trace/events/event';
import { TRACE_LIMITS, TraceLog } from '../../trace/log/trace-log';
import { momentText } from '../../trace/text/units';
import { findExportGaps } from './export-gaps';

function traceOf(events: readonly LabEvent[], limit: number): TraceLog {
  const trace = new TraceLog({ ...TRACE_LIMITS, events: limit });
  for (const event of events) trace.append([event]);
  return trace;
}

it('a trace that has dropped requests is offered from its first event', async () => {
  const lab = await create({ nodes: 3 });
  for (let i = 0; i < 20; i++) await lab.put(`key${i}`, 'pen');
  const trace = traceOf(lab.events(), 200);
  const from = trace.events({ from: 0 })[0]?.at ?? 0;

  expect(findExportGaps('csv', lab.trace)).toBeUndefined();
  expect(from).toBeGreaterThan(0);
  expect(findExportGaps('csv', trace)).toEqual({ from, messages: [expect.stringContaining(momentText(from))] });
  await lab.close();
});

it('dropped gossip matters only to the export that shows it', async () => {
  const lab = await create({ nodes: 3 });
  await lab.put('cart', 'pen');
  await lab.runFor(30_000);
  const trace = traceOf(lab.events(), 400);

  expect(findExportGaps('jepsen', trace)).toBeUndefined();
  expect(findExportGaps('perfetto', trace)?.messages).toEqual([expect.stringContaining('idle gossip')]);
  await lab.close();
});
