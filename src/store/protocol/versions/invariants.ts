// Asserts what must hold of versions before a node stores them. A broken invariant then stops the node at the step
// that caused it, while its disk is still intact, instead of surfacing much later as lost data.
import { assert } from '#base/assert.ts';
import type { Core } from '../core';
import { type Clock, counterOf, covers, descends, isWellFormed } from './clock';
import { compareVersions, type Sibling, type VersionCreation, type VersionSet } from './version-set';

// A student's function may merge versions wrongly. That is a user's error, which the guarantee checks report.
const isBuiltIn = ({ overrides }: Core): boolean => overrides?.versioning === undefined;

export function assertStorable(core: Core, { clock, siblings }: VersionSet): void {
  if (!isBuiltIn(core)) return;

  assert(isWellFormed(clock), 'a stored clock must be sorted by actor, with one positive counter each (rule 13)');

  const { consistency, conflicts } = core.settings;
  assert(siblings.length <= 1 || consistency !== 'cp', 'a register must hold one version (rule 18)');
  assert(siblings.length <= 1 || conflicts !== 'last-write-wins', 'last-write-wins must keep one version (rule 11)');

  let previous: Sibling | undefined;
  for (const sibling of siblings) {
    assert(covers(clock, sibling.dot), "a sibling's dot must be covered by the stored clock (rule 14)");
    assert(
      previous === undefined || compareVersions(previous, sibling) < 0,
      'stored siblings must be sorted and distinct (rule 11)',
    );
    previous = sibling;
  }
}

/** `floor` is the highest counter that the coordinator may have issued and forgotten. */
export function assertNewVersion(
  core: Core,
  stored: VersionSet,
  context: Clock,
  floor: number,
  { set, dot, dropped }: VersionCreation,
): void {
  if (!isBuiltIn(core)) return;

  assert(dot.counter > floor, 'a new counter must be above the counter floor (rule 15)');
  assert(
    dot.counter > Math.max(counterOf(stored.clock, dot.actor), counterOf(context, dot.actor)),
    "a new counter must be above the actor's earlier ones (rule 15)",
  );
  assert(
    descends(set.clock, stored.clock) && descends(set.clock, context) && covers(set.clock, dot),
    "a new version's clock must cover the stored clock, the context and its own dot (rule 10)",
  );

  const { consistency, conflicts } = core.settings;
  if (consistency === 'cp' || conflicts === 'last-write-wins') return;

  assert(
    set.siblings.length + dropped.length === stored.siblings.length + 1,
    'a write must keep every sibling that it does not replace (rule 9)',
  );
  for (const sibling of dropped)
    assert(covers(context, sibling.dot), 'a write must replace only siblings that its context covers (rule 9)');
}

/** `merged` is the untruncated result of merging `incoming` into `own`, for a key without a purge record. */
export function assertMerged(core: Core, own: VersionSet, incoming: VersionSet, merged: VersionSet): void {
  if (!isBuiltIn(core)) return;

  assert(
    descends(merged.clock, own.clock) && descends(merged.clock, incoming.clock),
    'a merged clock must descend from both clocks (rule 11)',
  );
  for (const pair of merged.clock)
    assert(covers(own.clock, pair) || covers(incoming.clock, pair), 'a merge must not increment a counter (rule 11)');
}
