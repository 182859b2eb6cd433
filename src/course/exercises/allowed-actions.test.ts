import { expect, it } from 'vitest';
import { nodeId, requestId } from '#base/ids.ts';
import type { Action } from '#laboratory/guidance/parts.ts';
import { ACTION_LABELS, forbiddenReason } from './allowed-actions';

it('no exercise allows a flush, a compaction or a repair', () => {
  const all = Object.keys(ACTION_LABELS) as Action[];
  const fields = { operation: requestId('op1'), node: nodeId('n1') };
  expect(forbiddenReason(all, { kind: 'Flush', ...fields })).toContain('cannot request a flush');
  expect(forbiddenReason(all, { kind: 'Compact', ...fields })).toContain('cannot request a compaction');
  expect(forbiddenReason(all, { kind: 'Repair', ...fields, peer: nodeId('n2') })).toContain('cannot request a repair');
});

it('an exercise forbids requests that override its quorums', () => {
  const request = { request: requestId('r1'), op: 'get', key: 'k' } as const;
  const command = { kind: 'Request', request, via: undefined } as const;
  expect(forbiddenReason([], command)).toBeUndefined();
  expect(forbiddenReason([], { ...command, request: { ...request, quorum: { r: 1 } } })).toContain('Omit r, w');
});
