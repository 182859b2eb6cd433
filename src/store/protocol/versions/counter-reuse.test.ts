// Tests that counters are never reused (rule 15), following Riak's QuickCheck model (basho/riak_test @8170137b,
// kv679_eqc): random puts with or without a context, replication, and coordinators that lose their replica. Exactly the
// values that no later put has seen must survive.
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { valueFrom } from '../value';
import { type Clock, covers, type Dot, dotText, EMPTY_CLOCK } from './clock';
import { createVersion, EMPTY_SET, mergeSets, sameSets, type VersionSet } from './version-set';

const NODES = 4;
type Step =
  | { readonly kind: 'put'; readonly at: number; readonly replica: number; readonly from: number | undefined }
  | { readonly kind: 'replicate'; readonly from: number; readonly to: number }
  | { readonly kind: 'forget'; readonly at: number };

const node = fc.nat(NODES - 1);
const steps: fc.Arbitrary<Step[]> = fc.array(
  fc.oneof(
    {
      arbitrary: fc.record({
        kind: fc.constant('put' as const),
        at: node,
        replica: node,
        from: fc.option(node, { nil: undefined }),
      }),
      weight: 4,
    },
    { arbitrary: fc.record({ kind: fc.constant('replicate' as const), from: node, to: node }), weight: 2 },
    { arbitrary: fc.record({ kind: fc.constant('forget' as const), at: node }), weight: 2 },
  ),
  { maxLength: 30 },
);

interface Write {
  readonly dot: Dot;
  readonly context: Clock;
}

/**
 * Runs the steps, and returns the versions that survive and those that should. If `renews` is true, a node that loses
 * its replica takes a new actor ID.
 */
function play(
  history: readonly Step[],
  renews: boolean,
): { readonly survivors: string[]; readonly expected: string[] } {
  const copies: VersionSet[] = Array.from({ length: NODES }, () => EMPTY_SET);
  const incarnations: number[] = Array.from({ length: NODES }, () => 1);
  const copy = (at: number): VersionSet => copies[at] ?? EMPTY_SET;
  const writes: Write[] = [];

  history.forEach((step, i) => {
    switch (step.kind) {
      case 'put': {
        const context = step.from === undefined ? EMPTY_CLOCK : copy(step.from).clock;
        const actor = renews ? `n${step.at}~${incarnations[step.at]}` : `n${step.at}`;
        const { set, dot } = createVersion(copy(step.at), {
          context,
          value: valueFrom(`${i}`),
          actor,
          timeMs: i,
          writtenUs: 0,
        });
        writes.push({ dot, context });
        copies[step.at] = set;
        copies[step.replica] = mergeSets(copy(step.replica), set);
        return;
      }
      case 'replicate':
        copies[step.to] = mergeSets(copy(step.to), copy(step.from));
        return;
      case 'forget': {
        // Lose a replica only if its data also exists elsewhere, because no store survives the loss of the only copy.
        const others = copies.filter((_, at) => at !== step.at).reduce(mergeSets, EMPTY_SET);
        if (!sameSets(mergeSets(others, copy(step.at)), others)) return;
        copies[step.at] = EMPTY_SET;
        incarnations[step.at] = (incarnations[step.at] ?? 0) + 1;
        return;
      }
    }
  });

  const survivors = copies.reduce(mergeSets, EMPTY_SET).siblings.map(({ dot }) => dotText(dot));
  const expected = writes.filter(({ dot }, i) => !writes.slice(i + 1).some(({ context }) => covers(context, dot)));
  return { survivors: survivors.sort(), expected: expected.map(({ dot }) => dotText(dot)).sort() };
}

describe('when a node has lost its replica of a key (rule 15)', () => {
  it('it takes a new actor ID, so a value is dropped only if a later put has seen it', async () => {
    await fc.assert(
      fc.property(steps, (history) => {
        const { survivors, expected } = play(history, true);
        expect(survivors).toEqual(expected);
      }),
      { numRuns: 1000 },
    );
  });

  it('its next write is lost unless it takes a new actor ID (Riak’s kv679_dataloss)', () => {
    const put = (at: number, replica: number, from?: number): Step => ({ kind: 'put', at, replica, from });
    // After three writes the coordinator loses the key. Its next blind write reuses a low counter that other replicas
    // already cover.
    const dataloss = [put(0, 1), put(0, 1, 0), put(0, 1, 0), { kind: 'forget', at: 0 } as const, put(0, 2)];
    expect(play(dataloss, false).survivors).toEqual(['n0:3']);
    expect(play(dataloss, true).survivors).toEqual(['n0~1:3', 'n0~2:1']);
  });

  // The tombstone is purged from the home replicas (rule 28) but survives as a hint on a fallback, where it can delete
  // a later write that reuses a low counter. Riak calls this a doomstone.
  it.each([
    [0, 'a:2'],
    [2, 'a:3'],
  ])(
    'a write with a counter above %i, merged with a purged tombstone, leaves only %s (Riak’s kv679_tombstone)',
    (above, survivor) => {
      const put = (stored: VersionSet, value: string | undefined, context: Clock, floor = 0): VersionSet =>
        createVersion(stored, {
          context,
          value: value === undefined ? undefined : valueFrom(value),
          actor: 'a',
          above: floor,
          timeMs: 0,
          writtenUs: 0,
        }).set;
      const created = put(EMPTY_SET, 'old', EMPTY_CLOCK);
      const tombstone = put(created, undefined, created.clock);
      const written = put(EMPTY_SET, 'new', EMPTY_CLOCK, above);
      expect(mergeSets(written, tombstone).siblings.map(({ dot }) => dotText(dot))).toEqual([survivor]);
    },
  );

  it('it needs a new actor ID even if a stale fallback repairs it first (Riak’s kv679_dataloss_fb)', () => {
    const put = (at: number, replica: number, from?: number): Step => ({ kind: 'put', at, replica, from });
    const dataloss: Step[] = [
      put(0, 3), // to the fallback
      put(0, 1, 0),
      put(0, 1, 0),
      { kind: 'replicate', from: 1, to: 2 },
      { kind: 'forget', at: 0 },
      { kind: 'replicate', from: 3, to: 0 }, // read repair restores the first write
      put(0, 3, 0),
    ];
    expect(play(dataloss, false).survivors).toEqual(['n0:3']);
    expect(play(dataloss, true).survivors).toEqual(['n0~1:3', 'n0~2:1']);
  });
});
