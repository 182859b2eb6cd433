import { expect, it } from 'vitest';
import { requestId } from '#base/ids.ts';
import { forbiddenReason } from './allowed-actions';

it('an exercise forbids requests that override its quorums', () => {
  const request = { request: requestId('r1'), op: 'get', key: 'k' } as const;
  const command = { kind: 'Request', request, via: undefined } as const;
  expect(forbiddenReason([], command)).toBeUndefined();
  expect(forbiddenReason([], { ...command, request: { ...request, quorum: { r: 1 } } })).toContain('Omit r, w');
});
