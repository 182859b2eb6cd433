import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { momentText } from './moment-text';
import { quorumOf } from './statements/terms';

it.each([
  [['n3', 'n4'], 'n3 and n4'],
  [['n3', 'n4', 'n5'], 'Enough replicas'],
])('names no more replicas than W when %j have acknowledged', (by, who) => {
  const write = { kind: 'write-succeeded', node: nodeId('n2'), client: 'phone', op: 'put' } as const;
  const responses = { by: by.map(nodeId), stopped: [], stragglers: [], quorum: quorumOf({ op: 'put' }, 2) };

  expect(momentText({ form: 'outcome', isFirst: false, isNewKey: false }, [{ ...write, ...responses }])).toBe(
    `${who} acknowledge (W=2), so phone’s put succeeds.`,
  );
});
