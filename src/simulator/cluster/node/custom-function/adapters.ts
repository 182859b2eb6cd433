// Connects each custom function to the protocol: converts a node's state to plain arguments, and the result back.

import type { NodeId } from '#base/ids.ts';
import { messageFields, reasonFor } from '#base/reasons.ts';
import type { Sandbox } from '#simulator/sandbox/sandbox.ts';
import { storesAsReplica } from '#store/protocol/coordinator/coordinated-request.ts';
import { type Core, trace } from '#store/protocol/core.ts';
import { isHealthy } from '#store/protocol/membership/health.ts';
import type { Overrides } from '#store/protocol/overrides.ts';
import { isSloppy } from '#store/protocol/quorum-kind.ts';
import { planTargets } from '#store/protocol/ring/preference.ts';
import type { CustomFunctionName } from '#store/protocol/settings.ts';
import { type Clock, EMPTY_CLOCK, mergeClocks } from '#store/protocol/versions/clock.ts';
import { mergeSets, summariseSiblings, type VersionSet } from '#store/protocol/versions/version-set.ts';
import { versioningOf } from '#store/protocol/versions/versioning.ts';
import {
  type Arguments,
  compileValidatedFunction,
  type Decisions,
  type PlainClock,
  type PlainReplica,
} from './signatures';

/** Calls the user's function and returns its validated result, or undefined if the function has failed. */
type Decide<Name extends CustomFunctionName> = (args: Arguments[Name], key?: string) => Decisions[Name] | undefined;

/**
 * Builds the protocol overrides that call the user's function, and traces every call. After an error the function is
 * not called again, so that an infinite loop runs only once.
 */
export function overridesOf<Name extends CustomFunctionName>(
  run: Sandbox,
  { name, source }: { readonly name: Name; readonly source: string },
  core: Core,
): Overrides {
  const evaluate = compileValidatedFunction(run, name, source);
  let hasFailed = false;
  return ADAPTERS[name](core, (args, key) => {
    if (hasFailed) return undefined;
    const { decision, output, error } = evaluate(args);
    hasFailed = error !== undefined;
    if (hasFailed || !core.metricsOnly) {
      const call = { name, key, input: JSON.stringify(args), output: JSON.stringify(output), error: error?.message };
      trace(core, { kind: 'CustomFunctionCalled', ...call, reasonData: error?.reasonData });
    }
    return decision;
  });
}

const ADAPTERS: { readonly [Name in CustomFunctionName]: (core: Core, decide: Decide<Name>) => Overrides } = {
  compareClocks: (core, decide) =>
    withCustomMerge(core, (a, b) => {
      const order = decide([plainClock(a.clock), plainClock(b.clock)]);
      return order && { before: b, after: a, equal: a, concurrent: unionOf(a, b) }[order];
    }),
  reconcile: (core, decide) =>
    withCustomMerge(core, (a, b) => {
      const kept = decide([plainReplica(a), plainReplica(b)]);
      if (kept === undefined) return undefined;
      const { clock, siblings } = unionOf(a, b);
      return {
        clock,
        siblings: siblings.filter(({ dot }) =>
          kept.some(({ node, counter }) => node === dot.actor && counter === dot.counter),
        ),
      };
    }),
  preferenceList: (core, decide) => ({
    plan(key) {
      const { ring, settings } = core;
      const keyToken = ring.tokenOf(key);
      const tokens = ring.tokens.map(({ token, node }) => ({ token: plainToken(token), node }));
      const list = decide([tokens, plainToken(ring.placeOf(keyToken)), settings.n], key);
      if (list === undefined) return undefined;
      const extended = [...new Set([...list, ...ring.walk(keyToken)])];
      return planTargets(
        extended,
        new Set(list).size,
        (node) => isHealthy(core, node),
        isSloppy(settings),
        ring.datacenters,
      );
    },
  }),
  sloppyTargets: (core, decide) => ({
    plan(key) {
      const nodes = core.ring.walk(core.ring.tokenOf(key));
      const down = nodes.filter((node) => !isHealthy(core, node));
      const targets = decide([nodes, core.settings.n, down], key)
        ?.filter(({ node }, i, sorted) => node !== sorted[i - 1]?.node)
        .map(({ node, hintFor }) => ({ node, standsInFor: hintFor }));
      if (targets === undefined) return undefined;
      const preference = nodes.slice(0, core.settings.n);
      const isSkipped = (home: NodeId) => down.includes(home) && !targets.some(({ node }) => node === home);
      const skipped = preference
        .filter(isSkipped)
        .map((node) => ({ node, fallback: targets.find(({ standsInFor }) => standsInFor === node)?.node }));
      return { preference, targets, newOwners: [], quorums: [preference], skipped };
    },
  }),
  readRepairTargets: (_, decide) => ({
    readRepairTargets(request, merged) {
      const responses = request.slots.map((slot) => ({
        node: slot.node,
        isFallback: !storesAsReplica(request, slot),
        timedOut: slot.state !== 'acknowledged',
        clock: slot.found === undefined ? null : plainClock(slot.found.clock),
      }));
      return decide([plainClock(merged.clock), responses], request.key);
    },
  }),
  merkleDiff: (core, decide) => ({
    merkleDiff(nodes, level) {
      const isLeafLevel = 2 ** level === core.settings.merkleBuckets;
      const plain = nodes.map(({ index, mine, theirs }) => ({ index, mine: mine || null, theirs: theirs || null }));
      return decide([plain, isLeafLevel])?.filter((index) => index < 2 ** (isLeafLevel ? level : level + 1));
    },
  }),
  mergeCarts: (core, decide) => ({
    versioning: versioningOf(core.settings, (base, [ours, theirs]) => {
      const value = decide([base ?? {}, ours ?? {}, theirs ?? {}]);
      return value === undefined
        ? { ok: false, error: { ...messageFields(reasonFor('code-merge-failed')), line: undefined } }
        : { ok: true, value };
    }),
  }),
};

/** Uses the custom `merge` only if both replicas have the key. Otherwise there is no conflict to resolve. */
const withCustomMerge = (
  { versioning }: Core,
  merge: (a: VersionSet, b: VersionSet) => VersionSet | undefined,
): Overrides => ({
  versioning: {
    ...versioning,
    merge: (a, b) => (a.clock.length > 0 && b.clock.length > 0 ? merge(a, b) : undefined) ?? versioning.merge(a, b),
  },
});

const unionOf = (a: VersionSet, b: VersionSet): VersionSet => ({
  clock: mergeClocks(a.clock, b.clock),
  siblings: mergeSets({ ...a, clock: EMPTY_CLOCK }, { ...b, clock: EMPTY_CLOCK }).siblings,
});

const plainClock = (clock: Clock): PlainClock =>
  Object.fromEntries(clock.map(({ actor, counter }) => [actor, counter]));

const plainReplica = ({ clock, siblings }: VersionSet): PlainReplica => ({
  clock: plainClock(clock),
  siblings: summariseSiblings(siblings).map(({ dot, value }) => ({
    node: dot.actor,
    counter: dot.counter,
    value: value?.preview ?? null,
  })),
});

/** JSON has no 64-bit integers, so user code gets a token's upper 32 bits, offset to start at 0. */
const plainToken = (token: bigint): number => Number(token >> 32n) + 2 ** 31;
