import { expect, it } from 'vitest';
import { foldOf } from '#simulator/trace/testing/plain-view.ts';
import { node, sibling, stored, TraceBuilder } from '#simulator/trace/testing/trace-builder.ts';
import { listStoredKeys } from './keys-held';

it('listStoredKeys lists keys stored in replicas or hints, and counts siblings that exist only in a hint', () => {
  const trace = new TraceBuilder()
    .by('n1', stored('reaped', 'n1:1', [sibling('n1:1')]))
    .by('n1', stored('torn', 'n1:1', [sibling('n1:1', 'left')]))
    .by('n1', stored('whole', 'n1:1', [sibling('n1:1', 'v')]))
    .by('n1', { kind: 'TombstoneReaped', key: 'reaped', dots: [], because: 'confirmed' });
  expect(listStoredKeys(foldOf(trace.events))).toEqual([
    { key: 'torn', siblings: false },
    { key: 'whole', siblings: false },
  ]);
  trace
    .by('n4', {
      kind: 'VersionMinted',
      request: 'r1' as never,
      key: 'torn',
      dot: { actor: 'n4+1', counter: 1 },
      context: [],
      clock: [{ actor: 'n4+1', counter: 1, timeMs: 0 }],
      value: undefined,
      writtenMs: 0,
      replaced: [],
    })
    .by('n4', { kind: 'HintStored', key: 'torn', owner: node('n1'), siblings: [sibling('n4+1:1', 'right')], held: 1 });
  expect(listStoredKeys(foldOf(trace.events))[0]).toEqual({ key: 'torn', siblings: true });
});
