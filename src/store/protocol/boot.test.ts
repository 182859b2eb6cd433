// Tests the actor ID that a node chooses after disk damage (rule 15).
import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { type BootSpec, prepareBoot } from './boot';
import { decodeText, encodeNumber, encodeText, IDENTITY_KEY, INCARNATION_KEY } from './records';
import { settingsFrom } from './settings';

function identityOf(spec: Pick<BootSpec, 'incarnation' | 'recovered'>): string {
  const { writes } = prepareBoot({
    settings: settingsFrom({}),
    self: nodeId('n2'),
    hasStored: true,
    logWasCut: true,
    random: randomStream(1, 'test'),
    joining: undefined,
    contact: undefined,
    ...spec,
  });
  const record = writes.find(({ key }) => key === IDENTITY_KEY)?.value;
  return record === undefined ? '' : decodeText(record);
}

describe('a booting node (rule 15)', () => {
  it('picks a different actor ID each time that log truncation erases its latest ID', () => {
    const recovered = [
      { key: INCARNATION_KEY, value: encodeNumber(1) },
      { key: IDENTITY_KEY, value: encodeText('n2') },
    ];
    expect(identityOf({ incarnation: 2, recovered })).not.toBe(identityOf({ incarnation: 3, recovered }));
  });
});
