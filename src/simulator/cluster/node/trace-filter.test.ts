import { describe, expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import type { Message } from '#store/protocol/messages.ts';
import { TraceFilter } from './trace-filter';

const set = { clock: [], siblings: [] };

describe('the trace filter', () => {
  it('omits messages caused by a metrics-only load from the trace, but keeps hint deliveries', () => {
    const filter = new TraceFilter();
    filter.inUntracedRequest = true;
    const isHidden = (message: Message): boolean => filter.hidesMessage(message);
    expect(isHidden({ kind: 'RefuseHint', request: requestId('~load1/n1/1'), key: 'load:1' })).toBe(true);
    expect(isHidden({ kind: 'RepairReplica', key: 'load:1', set })).toBe(true);
    expect(isHidden({ kind: 'RefuseHint', request: requestId('r1'), key: 'mine' })).toBe(false);
    expect(isHidden({ kind: 'DeliverHint', key: 'mine', set })).toBe(false);
    expect(isHidden({ kind: 'AcknowledgeHint', key: 'mine', clock: [] })).toBe(false);
  });
});
