import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '../../base/ids';
import type { LabEvent } from '../events/event';
import { Comparison } from './first-difference';
import { TraceLog } from './trace-log';

const opened = (seed: number): LabEvent => ({ ...killed(0, 'n1'), seed }) as LabEvent;
const killed = (at: number, node: string): LabEvent =>
  ({ kind: 'NodeKilled', subject: nodeId(node), node: 'lab', at: labTime(at), seq: at }) as LabEvent;

describe('the first difference of two traces', () => {
  it('is found as events arrive, even if the settings differ, and does not change once found', () => {
    const [one, other] = [new TraceLog(), new TraceLog()];
    const comparison = new Comparison(one, other);
    one.append([opened(1), killed(10, 'n1'), killed(20, 'n2')]);
    expect(comparison.firstDifference()).toBeUndefined();
    other.append([opened(2), killed(10, 'n1')]);
    expect(comparison.firstDifference()).toBeUndefined(); // one trace is a prefix of the other
    other.append([killed(15, 'n3')]);
    const found = { at: 15, one: killed(20, 'n2'), other: killed(15, 'n3') };
    expect(comparison.firstDifference()).toEqual(found);
    one.append([killed(30, 'n1')]);
    expect(comparison.firstDifference()).toEqual(found);
  });
});
