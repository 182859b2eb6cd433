// Example events for generated load.
import { requestId } from '#base/ids.ts';
import { ms, node } from '../trace-builder';
import type { Example } from './example';

const load = requestId('load1');
const plan = {
  load,
  clients: 50,
  perSecond: undefined,
  durationMs: 10_000,
  reads: 0.5,
  blind: false,
  keys: 1000,
  prefix: 'load:',
  skew: 'uniform',
  valueBytes: 100,
  via: undefined,
} as const;
const count = { asked: 40, unknown: 0, siblings: 1, latencies: [] };

export const LOAD_EXAMPLES: readonly Example[] = [
  ['lab', { kind: 'LoadStarted', ...plan, trace: 'all' }, 'load1 begins: 50 clients for 10 s, 50 % reads, 1000 keys'],
  [
    'lab',
    { kind: 'LoadStarted', ...plan, clients: undefined, perSecond: 200, trace: 100 },
    'load1 begins: 200 operations per second for 10 s, 50 % reads, 1000 keys; one request in 100 is traced, the rest are metrics only',
  ],
  [
    'lab',
    {
      kind: 'LoadCounted',
      load,
      from: ms(3900),
      nodes: [
        { node: node('n1'), ...count, ok: 30, refused: 2, lost: 0 },
        { node: node('n2'), ...count, ok: 12, refused: 0, lost: 3 },
      ],
    },
    'load1: 42 requests ok, 2 refused, 3 lost in the last 100 ms',
  ],
  [
    'lab',
    { kind: 'LoadStalled', load, via: node('n2'), unanswered: 12 },
    'load1: 12 requests via n2 without a response',
  ],
  [
    'lab',
    { kind: 'RequestStalled', request: requestId('load1/n2/7'), via: node('n2'), because: 'paused' },
    'request load1/n2/7 is due, but n2 is paused',
  ],
  [
    'lab',
    {
      kind: 'ClientTimedOut',
      request: requestId('load1/lab/7'),
      op: 'put',
      key: 'load:3',
      via: node('n2'),
      afterMs: 500,
    },
    'the client of put load1/lab/7 gives up after 500 ms without a response from n2',
  ],
  [
    'lab',
    {
      kind: 'ClientFailedOver',
      request: requestId('load1/lab/8'),
      op: 'get',
      key: 'load:3',
      home: node('n7'),
      via: node('n2'),
      oneWayUs: 90_000,
    },
    'the datacenter of n7 is down, so get load1/lab/8 travels 90 ms to n2',
  ],
  ['lab', { kind: 'LoadStopped', load }, 'load1 is stopped: its clients send no new requests'],
  ['lab', { kind: 'LoadEnded', load }, 'load1 has ended: all of its requests have finished'],
];
