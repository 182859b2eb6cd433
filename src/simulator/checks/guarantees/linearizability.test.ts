// Histories that the linearizability check must accept or reject.
import { describe, expect, it } from 'vitest';
import type { Settings } from '../../trace/events/event';
import { sampleSettings } from '../../trace/testing/sample-settings';
import { answered, node, req, sibling, TraceBuilder, value } from '../../trace/testing/trace-builder';
import { operation, outcomeOf } from '../testing/histories';
import { runFromTrace } from '../trace-model/run';
import { checkKeyHistory, checkLinearizability } from './linearizability';

describe('a register’s history is linearizable', () => {
  it.each([
    ['a get follows a put and returns its value', [operation('put a', 1, 2), operation('get a', 3, 4)]],
    ['a get before the first put finds nothing', [operation('get -', 1, 2), operation('put a', 3, 4)]],
    ['a get concurrent with a put sees the old value', [operation('put a', 1, 4), operation('get -', 2, 3)]],
    ['a get concurrent with a put sees the new value', [operation('put a', 1, 4), operation('get a', 2, 3)]],
    [
      'a get after a delete finds nothing',
      [operation('put a', 1, 2), operation('put -', 3, 4), operation('get -', 5, 6)],
    ],
    ['a get misses a put that returns just as the get starts', [operation('put a', 1, 2), operation('get -', 2, 3)]],
    [
      'a write with an unknown outcome took effect much later',
      [operation('put a', 1, 2), operation('put b', 3), operation('get a', 4, 5), operation('get b', 6, 7)],
    ],
    [
      'a write with an unknown outcome never took effect',
      [operation('put a', 1, 2), operation('put b', 3), operation('get a', 4, 5), operation('get a', 6, 7)],
    ],
    [
      'a compare-and-set depends on writes with unknown outcomes',
      [operation('put a', 1), operation('cas a b', 2), operation('cas b c ok', 3, 4), operation('get c', 5, 6)],
    ],
    [
      'only a write with an unknown outcome explains a failed compare-and-set',
      [operation('put a', 1, 2), operation('put b', 3), operation('cas a c no', 4, 5), operation('get b', 6, 7)],
    ],
  ])('when %s', (_what, history) => {
    expect(outcomeOf(history)).toBe('linearizable');
  });
});

describe('a register’s history is not linearizable', () => {
  it.each([
    ['a read is stale', [operation('put a', 1, 2), operation('put b', 3, 4), operation('get a', 5, 6)], 'get a'],
    ['an update is lost', [operation('put a', 1, 2), operation('get -', 3, 4)], 'get -'],
    [
      'two compare-and-sets that expect the same value both succeed',
      [operation('put a', 1, 2), operation('cas a b ok', 3, 7), operation('cas a c ok', 4, 6)],
      'cas a b ok',
    ],
    [
      'reads during a put see the new value and then the old one',
      [operation('put a', 1, 8), operation('get a', 2, 3), operation('get -', 4, 5), operation('get a', 6, 7)],
      'get -',
    ],
    ['a get returns a value that was never written', [operation('put a', 1), operation('get b', 2, 3)], 'get b'],
    [
      'a write with an unknown outcome took effect before it was called',
      [operation('get a', 1, 2), operation('put a', 3)],
      'get a',
    ],
    [
      'a write with an unknown outcome took effect twice',
      [
        operation('put b', 1),
        operation('get b', 2, 3),
        operation('put a', 4, 5),
        operation('get a', 6, 7),
        operation('get b', 8, 9),
      ],
      'get b',
    ],
  ])('when %s', (_what, history, blocked) => {
    expect(outcomeOf(history)).toBe('not-linearizable');
    expect(checkKeyHistory('k', history)?.message).toContain(`${blocked}: no order of the operations on k`);
  });

  it('when gets are stale, and the violation is reported at the time of the first stale response', () => {
    const history = [
      operation('put a', 1, 2),
      operation('put b', 3, 4),
      operation('get a', 5, 6),
      operation('get -', 7, 8),
      operation('put c', 9, 10),
    ];
    expect(checkKeyHistory('k', history)?.at).toBe(6);
  });

  it('when a get returns siblings', () => {
    const history = [operation('put a', 1), operation('put b', 2), operation('get a b', 3, 4)];
    expect(outcomeOf(history)).toBe('not-linearizable');
    expect(checkKeyHistory('k', history)?.message).toContain(
      'these are siblings, and a register holds one value at a time',
    );
  });
});

describe('the linearizability check of a trace', () => {
  const opened = (session: number, more: Partial<Settings> = {}) =>
    new TraceBuilder().by('lab', { kind: 'LabOpened', settings: { ...sampleSettings(5), ...more }, seed: 1, session });

  /** Adds a request through n1 at `request` ms: a put that writes `text`, or a get that returns `text`. */
  const addRequest = (trace: TraceBuilder, request: number, op: 'put' | 'get', key: string, text: string) => {
    const [asked, siblings] = op === 'put' ? [value(text), undefined] : [undefined, [sibling('n1:1', text)]];
    return trace
      .at(request)
      .by('n1', { kind: 'RequestReceived', request: req(request), op, key, token: '0', value: asked, context: [] })
      .at(request + 0.5)
      .by('n1', answered(request, key, { op, siblings }));
  };

  const twoKeys = (session = 1) => {
    const trace = addRequest(addRequest(opened(session), 1, 'put', 'good', 'a'), 2, 'put', 'bad', 'b');
    return addRequest(addRequest(trace, 3, 'get', 'good', 'a'), 4, 'get', 'bad', 'a').events;
  };

  it('treats each key separately and reports the time, node and request of a violation', () => {
    expect(checkLinearizability(runFromTrace(twoKeys())).violations).toEqual([
      {
        at: 4500,
        node: node('n1'),
        key: 'bad',
        message:
          'get r4 of bad through n1, which returned “a”: no order of the operations on bad that respects real time gives this result',
      },
    ]);
  });

  it('reports "undecided" if the trace starts after a reload, since earlier operations are missing', () => {
    expect(
      checkLinearizability(runFromTrace(twoKeys(2))).violations.map(({ message }) => message.slice(0, 46)),
    ).toEqual(['undecided: the trace begins after a reload, an', 'undecided: the trace begins after a reload, an']);
  });
});
