// Rule 37: a leaving node reports data that it cannot read and leaves, instead of retrying forever.

import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { reasonFields, reasonFor } from '#base/reasons.ts';
import { encodeHint, hintKey } from '../records';
import { createLeavingNode } from '../testing/leaving-node';
import { EMPTY_SET } from '../versions/version-set';

const DAMAGE = reasonFor('block-checksum');

it('a leaving node reports an unreadable hint and still leaves', () => {
  const hint = { key: hintKey(nodeId('n2'), 'k'), value: encodeHint({ storedAtMs: 0, set: EMPTY_SET }) };
  const { outputs, tick } = createLeavingNode([hint], ({ kind }) =>
    kind === 'Scan'
      ? { kind: 'Scanned', records: [], next: undefined, damage: [] }
      : { kind: 'Failed', code: 'corrupt', reason: DAMAGE },
  );
  const hasLeft = (): boolean => outputs.some(({ kind }) => kind === 'Leave');
  for (let ms = 1000; ms <= 5000 && !hasLeft(); ms += 1000) tick(ms);
  const events = outputs.flatMap((output) => (output.kind === 'Event' ? [output.event] : []));
  expect(hasLeft()).toBe(true);
  expect(events).toContainEqual({ kind: 'RecordUnreadable', key: 'k', what: 'hint', ...reasonFields(DAMAGE) });
  expect(events).toContainEqual({ kind: 'HintLost', key: 'k', owner: 'n2', held: 0 });
  expect(events.at(-1)).toEqual({ kind: 'CopiesLeftBehind', ...reasonFields(DAMAGE) });
});
