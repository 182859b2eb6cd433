// Options for generated load, with validation and defaults.

import { z } from 'zod';
import { omitUndefined } from '#base/collections.ts';
import type { NodeId, RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { validate } from '#base/text/parse-file.ts';
import { quorumField } from '#store/protocol/quorum-levels.ts';
import { checkKey, MAX_VALUE_BYTES } from '#store/protocol/value.ts';
import type { LoadPlan } from '../../cluster/wire/load';
import { loadQuorumFields } from './quorum-schema';

/** Half an hour, to stay well below the timeout of an awaited call (one hour of lab time). */
const MAX_DURATION_MS = 1_800_000;

export const LOAD_LIMITS = { keys: 1_000_000, valueBytes: MAX_VALUE_BYTES, timeoutMs: 60_000, retries: 10 };

const clients = z.int().min(1).max(100_000);
const perSecond = z.number().min(0.01).max(1_000_000);
const timeoutMs = z.number().min(1).max(LOAD_LIMITS.timeoutMs);
const retries = z.int().min(0).max(LOAD_LIMITS.retries);
const rest = {
  durationMs: z.number().min(1).max(MAX_DURATION_MS),
  reads: z.number().min(0).max(1),
  blind: z.boolean(),
  keys: z.int().min(1).max(LOAD_LIMITS.keys),
  prefix: z.string(),
  skew: z.enum(['uniform', 'zipf']),
  valueBytes: z.int().min(0).max(MAX_VALUE_BYTES),
};
const trace = z.union(
  [z.enum(['all', 'counts']), z.int().min(1).max(1_000_000)],
  "must be 'all', 'counts', or a whole number n to trace one request in n",
);

export const loadOptionsSchema = exactObject('field', {
  clients,
  perSecond,
  ...rest,
  via: z.union([z.string(), z.array(z.string()).min(1, 'must name a node')]),
  trace,
  ...loadQuorumFields,
  failover: z.boolean(),
  untilStopped: z.boolean(),
  timeoutMs,
  retries,
  dc: z.union([z.string(), z.array(z.string()).min(1, 'must name a datacenter')]),
}).partial();

/** Describes a generated workload. Durations are in lab time. */
export type LoadOptions = z.input<typeof loadOptionsSchema>;

/** A load plan as stored in the command log. The field order must match the trace event's. */
export const loadPlanSchema = exactObject('field', {
  load: z.string().regex(/^load[\d.]{1,20}$/, 'must be the name of a load: load1, load2, …'),
  clients: clients.optional(),
  perSecond: perSecond.optional(),
  ...rest,
  via: z.array(z.string().min(1).max(32)).min(1).optional(),
  trace,
  quorum: exactObject('field', loadQuorumFields).optional(),
  failover: z.literal(true).optional(),
  untilStopped: z.literal(true).optional(),
  timeoutMs: timeoutMs.optional(),
  retries: retries.optional(),
  dc: z.array(z.string().min(1).max(32)).min(1).optional(),
})
  .refine((plan) => (plan.clients === undefined) !== (plan.perSecond === undefined), 'must have clients or perSecond')
  .refine((plan) => !plan.failover || plan.perSecond !== undefined, 'must have perSecond to use failover');

export const DEFAULT_LOAD = {
  clients: 10,
  durationMs: 10_000,
  reads: 0.5,
  blind: false,
  keys: 1000,
  prefix: 'load:',
  skew: 'uniform',
  valueBytes: 100,
  trace: 'all',
} as const satisfies LoadOptions;

/** Throws LabError `bad-load`, or the error from `nodeNamed` for an unknown node. */
export function loadPlanFrom(given: unknown, load: RequestId, nodeNamed: (name: string) => NodeId): LoadPlan {
  const options = validate(loadOptionsSchema, given, (path, message, _field, { code }) => {
    throw loadError(code === 'unrecognized_keys' ? message : `${path.join('.') || 'it'} ${message}`);
  });
  const { clients: wanted, perSecond: rate, via, ...others } = options;
  if (wanted !== undefined && rate !== undefined) throw loadError('set either clients or perSecond, not both');
  if (via !== undefined && others.dc !== undefined) throw loadError('set either via or dc, not both');
  if (others.failover && rate === undefined) throw loadError('failover needs perSecond');
  if (others.untilStopped && others.durationMs !== undefined)
    throw loadError('set either durationMs or untilStopped, not both');

  const plan = { ...DEFAULT_LOAD, ...omitUndefined(others) };
  checkKey(`${plan.prefix}${plan.keys}`);
  return {
    load,
    clients: rate === undefined ? (wanted ?? DEFAULT_LOAD.clients) : undefined,
    perSecond: rate,
    durationMs: plan.durationMs,
    reads: plan.reads,
    blind: plan.blind,
    keys: plan.keys,
    prefix: plan.prefix,
    skew: plan.skew,
    valueBytes: plan.valueBytes,
    via: via === undefined ? undefined : [...new Set([via].flat())].map(nodeNamed),
    trace: plan.trace,
    ...quorumField('load', others),
    ...(others.failover && { failover: true }),
    ...(others.untilStopped && { untilStopped: true }),
    ...(others.timeoutMs !== undefined && { timeoutMs: others.timeoutMs }),
    ...(others.retries !== undefined && others.retries > 0 && { retries: others.retries }),
    ...(others.dc !== undefined && { dc: [...new Set([others.dc].flat())] }),
  };
}

const loadError = (why: string): LabError =>
  new LabError(
    'bad-load',
    `Invalid load options: ${why}. The options are ${Object.keys(loadOptionsSchema.shape).join(', ')}; all are optional.`,
  );
