// Defines the arguments and valid results of each user-written function (docs/exercises.md). Validation checks only
// that the protocol can use a result, not that it is correct. Results are normalised, so that equivalent ones are equal
// as JSON.

import { z } from 'zod';
import type { NodeId } from '#base/ids.ts';
import { messageFields, type ReasonArgs, type ReasonCode, reasonFor } from '#base/reasons.ts';
import { type CallResult, compileNamedFunction } from '#simulator/sandbox/calls/named-function.ts';
import type { Sandbox } from '#simulator/sandbox/sandbox.ts';
import type { CustomFunctionName } from '#store/protocol/settings.ts';

export type PlainClock = Readonly<Record<string, number>>;

interface PlainDot {
  readonly node: string;
  readonly counter: number;
}

export interface PlainReplica {
  readonly clock: PlainClock;
  readonly siblings: readonly (PlainDot & { readonly value: string | null })[];
}

export interface Arguments {
  compareClocks: [a: PlainClock, b: PlainClock];
  reconcile: [local: PlainReplica, incoming: PlainReplica];
  preferenceList: [ring: readonly { token: number; node: string }[], keyToken: number, n: number];
  sloppyTargets: [nodes: readonly string[], n: number, down: readonly string[]];
  readRepairTargets: [
    merged: PlainClock,
    responses: readonly { node: string; isFallback: boolean; timedOut: boolean; clock: PlainClock | null }[],
  ];
  merkleDiff: [nodes: readonly { index: number; mine: string | null; theirs: string | null }[], isLeafLevel: boolean];
  mergeCarts: [base: unknown, ours: unknown, theirs: unknown];
}

export interface Decisions {
  compareClocks: 'before' | 'after' | 'equal' | 'concurrent';
  reconcile: readonly PlainDot[];
  preferenceList: readonly NodeId[];
  sloppyTargets: readonly { node: NodeId; hintFor: NodeId | undefined }[];
  readRepairTargets: readonly NodeId[];
  merkleDiff: readonly number[];
  mergeCarts: Readonly<Record<string, number>>;
}

/** Serialises a reason, so that it can travel as a zod error message. */
const encodedReason = <Code extends ReasonCode>(code: Code, ...args: ReasonArgs<Code>): string =>
  JSON.stringify(reasonFor(code, ...args));

const nodeNameSchema = (nodes: readonly string[]) =>
  z.custom<NodeId>((given) => nodes.some((node) => node === given), encodedReason('must-be-node', [...new Set(nodes)]));

const arraySchema = <Item>(item: z.ZodType<Item>) => z.array(item, encodedReason('must-be-array'));

const sortBy = <Item>(items: readonly Item[], rank: (item: Item) => number): Item[] =>
  [...items].sort((a, b) => rank(a) - rank(b));

const RESULTS: { readonly [Name in CustomFunctionName]: (...args: Arguments[Name]) => z.ZodType<Decisions[Name]> } = {
  compareClocks: () => z.enum(['before', 'after', 'equal', 'concurrent'], encodedReason('must-be-order')),
  reconcile(local, incoming) {
    const all = [...local.siblings, ...incoming.siblings];
    const indexOf = (dot: PlainDot) =>
      all.findIndex(({ node, counter }) => node === dot.node && counter === dot.counter);
    const message = encodedReason('must-be-known-sibling');
    const sibling = z.object({ node: z.string(message), counter: z.number(message) }, encodedReason('must-be-sibling'));
    return arraySchema(sibling.refine((dot) => indexOf(dot) >= 0, message))
      .refine((dots) => new Set(dots.map(indexOf)).size === dots.length, encodedReason('must-be-distinct'))
      .transform((dots) => sortBy(dots, indexOf));
  },
  preferenceList: (ring) => arraySchema(nodeNameSchema(ring.map(({ node }) => node))),
  sloppyTargets(nodes) {
    const target = z
      .object(
        { node: nodeNameSchema(nodes), hintFor: nodeNameSchema(nodes).nullish() },
        encodedReason('must-be-target'),
      )
      .refine(({ node, hintFor }) => node !== hintFor, encodedReason('must-be-other-node'))
      .transform(({ node, hintFor }) => ({ node, hintFor: hintFor ?? undefined }));
    return arraySchema(target).transform((targets) => sortBy(targets, ({ node }) => nodes.indexOf(node)));
  },
  readRepairTargets: (_, responses) =>
    arraySchema(nodeNameSchema(responses.map(({ node }) => node))).transform((nodes) => [...new Set(nodes)].sort()),
  merkleDiff: () =>
    arraySchema(z.int(encodedReason('must-be-index')).min(0, encodedReason('must-be-non-negative'))).transform(
      (indexes) => sortBy([...new Set(indexes)], (index) => index),
    ),
  mergeCarts: () =>
    z
      .record(z.string(), z.number(encodedReason('must-be-number')), encodedReason('must-be-cart'))
      .transform((cart) => Object.fromEntries(Object.entries(cart).sort(([a], [b]) => (a < b ? -1 : 1)))),
};

/** The outcome of one call to the user's function: either a validated `decision` or an `error`. */
export interface Evaluation<Name extends CustomFunctionName = CustomFunctionName> extends CallResult {
  readonly decision?: Decisions[Name];
}

export function compileValidatedFunction<Name extends CustomFunctionName>(
  run: Sandbox,
  name: Name,
  source: string,
): (args: Arguments[Name]) => Evaluation<Name> {
  const call = compileNamedFunction(run, name, source);
  return (args) => {
    const result = call(args);
    if (result.error !== undefined) return result;
    if (result.output === undefined) return { ...result, error: messageFields(reasonFor('code-no-result')) };
    const parsed = RESULTS[name](...args).safeParse(result.output, { jitless: true });
    if (parsed.success) return { ...result, decision: parsed.data };
    const { path = [], message = '' } = parsed.error.issues[0] ?? {};
    const where = z.core.toDotPath(['result', ...path]);
    return { ...result, error: messageFields(reasonFor('code-invalid-result', where, JSON.parse(message))) };
  };
}
