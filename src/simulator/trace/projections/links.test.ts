import { describe, expect, it } from 'vitest';
import { foldOf } from '../testing/plain-view';
import { sampleSettings } from '../testing/sample-settings';
import { node, TraceBuilder } from '../testing/trace-builder';

const n1 = node('n1');
const n2 = node('n2');
const settings = sampleSettings(5);
const slow = { ...settings.link, latency: { minMs: 100, maxMs: 200 } };

describe('the trace’s links projection', () => {
  it('lists each cut direction until it heals, keeping the original time if it is cut again', () => {
    const trace = new TraceBuilder()
      .at(1)
      .by('lab', { kind: 'LinkCut', from: n1, to: n2 })
      .at(2)
      .by('lab', { kind: 'LinkCut', from: n1, to: n2 });
    expect([...foldOf(trace.events).links.cut]).toEqual([['n1>n2', { from: 'n1', to: 'n2', since: 1000 }]]);
    expect(foldOf(trace.by('lab', { kind: 'LinkHealed', from: n1, to: n2 }).events).links.cut.size).toBe(0);
  });

  it('drops the cuts and settings of a node’s links when the node leaves the cluster', () => {
    const trace = new TraceBuilder()
      .by('lab', { kind: 'LinkCut', from: n1, to: n2 })
      .by('lab', { kind: 'LinkChanged', from: n2, to: n1, link: slow })
      .by('lab', { kind: 'NodeLeft', subject: n2 });
    const { cut, changed } = foldOf(trace.events).links;
    expect([cut.size, changed.size]).toEqual([0, 0]);
  });

  it('lists the link directions whose settings differ from the cluster’s default', () => {
    const trace = new TraceBuilder()
      .by('lab', { kind: 'LabOpened', settings, seed: 1, session: 1 })
      .by('lab', { kind: 'LinkChanged', from: n1, to: n2, link: slow });
    expect([...foldOf(trace.events).links.changed.values()]).toEqual([{ from: 'n1', to: 'n2', link: slow }]);
    expect(
      foldOf(trace.by('lab', { kind: 'LinkChanged', from: n1, to: n2, link: settings.link }).events).links.changed.size,
    ).toBe(0);
  });
});
