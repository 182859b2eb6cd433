// Tests how the history of client operations is extracted from a trace.
import { describe, expect, it } from 'vitest';
import type { EventBody } from '../../trace/events/event';
import { collectOperations } from '../../trace/projections/client-operations';
import { answered, clock, node, req, sibling, TraceBuilder, value } from '../../trace/testing/trace-builder';
import { historyOf } from './history';

const asked = (request: number, op: 'put' | 'get' | 'delete', text?: string): EventBody => ({
  kind: 'RequestReceived',
  request: req(request),
  op,
  key: 'k',
  token: '0',
  value: text === undefined ? undefined : value(text),
  context: clock(''),
});

/** One request through n1, called at 1 ms and answered at 2 ms. */
const historyOfOneRequest = (call: EventBody, answer: EventBody | undefined, by = 'n1') => {
  const trace = new TraceBuilder().at(1).by('n1', call).at(2);
  return historyOf(collectOperations((answer === undefined ? trace : trace.by(by, answer)).events));
};

describe('historyOf', () => {
  it('records an acknowledged put with its times and value digest', () => {
    expect(historyOfOneRequest(asked(1, 'put', 'a'), answered(1, 'k'))).toEqual([
      {
        key: 'k',
        calledAt: 1000,
        returnedAt: 2000,
        input: { kind: 'put', value: 'digest of a' },
        output: { kind: 'stored' },
        node: node('n1'),
        label: 'put r1 of k through n1 (“a”)',
      },
    ]);
  });

  it('records a delete as a put of no value', () => {
    const [operation] = historyOfOneRequest(asked(1, 'delete'), answered(1, 'k', { op: 'delete' }));
    expect(operation).toMatchObject({ input: { kind: 'put', value: undefined }, label: 'delete r1 of k through n1' });
  });

  it.each([
    ['nothing, where nothing was ever stored', [], []],
    ['nothing, where a tombstone is', [sibling('n1:1')], []],
    ['one value', [sibling('n1:1', 'a')], ['digest of a']],
    ['the value beside a tombstone', [sibling('n1:1', 'a'), sibling('n2:1')], ['digest of a']],
    ['siblings', [sibling('n1:1', 'a'), sibling('n2:1', 'b')], ['digest of a', 'digest of b']],
  ])('records a get that found %s', (_what, siblings, values) => {
    const [operation] = historyOfOneRequest(asked(1, 'get'), answered(1, 'k', { op: 'get', siblings }));
    expect(operation?.output).toEqual({ kind: 'found', values });
  });

  it('omits failed writes, failed gets and gets without a response', () => {
    expect(historyOfOneRequest(asked(1, 'put', 'a'), answered(1, 'k', { outcome: 'failed' }))).toEqual([]);
    expect(historyOfOneRequest(asked(1, 'get'), answered(1, 'k', { op: 'get', outcome: 'failed' }))).toEqual([]);
    expect(historyOfOneRequest(asked(1, 'get'), undefined)).toEqual([]);
  });

  it("records no return time or output for a write that has no response or an 'unknown' outcome", () => {
    const open = { returnedAt: undefined, output: undefined };
    expect(historyOfOneRequest(asked(1, 'put', 'a'), undefined)).toMatchObject([open]);
    expect(historyOfOneRequest(asked(1, 'put', 'a'), answered(1, 'k', { outcome: 'unknown' }))).toMatchObject([open]);
    expect(historyOfOneRequest(asked(1, 'put', 'a'), answered(1, 'k', { outcome: 'unknown' }), 'lab')).toMatchObject([
      open,
    ]);
  });

  it('ignores a response from a node other than the one that the client contacted', () => {
    expect(historyOfOneRequest(asked(1, 'put', 'a'), answered(1, 'k'), 'n2')).toMatchObject([
      { returnedAt: undefined },
    ]);
  });
});
