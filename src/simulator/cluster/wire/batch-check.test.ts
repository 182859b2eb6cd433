import { describe, expect, it } from 'vitest';
import { parseBatch } from './batch-check';

const envelope = { id: 'n2.1', order: 2, due: 5000, message: { kind: 'Gossip', digests: [] } };
const batch = { session: 1, window: 3, from: 'n2', to: 'n1', source: 4, envelopes: [envelope] };

describe('parseBatch', () => {
  it('accepts a well-formed batch of messages from another node', () => {
    const marked = { ...batch, envelopes: [envelope, { ...envelope, untraced: true }] };
    expect([parseBatch(batch), parseBatch(marked)]).toEqual([batch, marked]);
  });

  it.each([
    ['hello?', 'the message is not a batch'],
    [null, 'the message is not a batch'],
    [{ ...batch, session: 'one' }, 'session is not valid in a batch'],
    [{ ...batch, source: undefined }, 'source is not valid in a batch'],
    [{ ...batch, more: 1 }, 'a batch has the unknown field more'],
    [{ ...batch, envelopes: 'x' }, 'envelopes is not valid in a batch'],
    [{ ...batch, envelopes: [envelope, 7] }, 'envelopes.1: the message is not a batch'],
    [{ ...batch, envelopes: [{ ...envelope, untraced: 1 }] }, 'envelopes.0: untraced is not valid in a batch'],
    [{ ...batch, envelopes: [{ ...envelope, due: Number.NaN }] }, 'envelopes.0: due is not valid in a batch'],
    [
      { ...batch, envelopes: [{ ...envelope, message: { kind: 'toString' } }] },
      'envelopes.0: message is not valid in a batch',
    ],
  ])('rejects %j', (given, why) => {
    expect(parseBatch(given)).toBe(why);
  });
});
