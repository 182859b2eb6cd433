// The settings of a cluster (docs/semantics.md, "Settings"): fixed when it is created, immutable while it runs.

import { z } from 'zod';
import { assert } from '#base/assert.ts';
import { MAX_CLUSTER_NODES } from '#base/cluster-size.ts';
import { dcField } from '#base/dc-field.ts';
import { configuredLinks } from '#base/default-link.ts';
import { type NodeId, nodeId } from '#base/ids.ts';
import { describeReason } from '#base/reasons.ts';
import { exactObject, issueText } from '#base/text/exact-object.ts';
import { type PathLocator, pathText } from '#base/text/locator.ts';
import { ConfigError, type ConfigProblem } from './config-error';
import { dcAssignmentError, dcLinkErrors, dcShortageError } from './datacenter-rules';
import { tokenError, tokensField, withTokens } from './ring/chosen-tokens';
import { mergeCallSchema, mergeFunctionSchema, mergeImportsSchema } from './versions/merge-function-source';

export const MAX_WORKER_NODES = 64;
/** The allowed numbers of leaves in a Merkle tree. */
const MERKLE_BUCKETS: readonly number[] = [4, 8, 16, 32, 64, 128, 256, 512, 1024];
export const NODE_NAME = /^[A-Za-z0-9][A-Za-z0-9_-]{0,31}$/;

const byteCountSchema = (min: number) =>
  z
    .number()
    .int()
    .min(min)
    .max(64 * 1024 * 1024, 'must be at most 64 MiB');

const durationSchema = z.number('must be a number of milliseconds').positive('must be more than 0 ms');

const millisecondsSchema = (what: string) =>
  z.number(`${what} must be a number of milliseconds`).positive(`${what} must be more than 0 ms`);

export const latencySchema = exactObject('setting', {
  minMs: millisecondsSchema('the minimum latency').min(0.001, 'the minimum latency must be at least 0.001 ms'),
  maxMs: millisecondsSchema('the maximum latency'),
}).refine((range) => range.minMs <= range.maxMs, 'the minimum latency must not exceed the maximum');

const probabilitySchema = (what: string) =>
  z.number().min(0, `${what} must be a probability from 0 to 1`).max(1, `${what} must be a probability from 0 to 1`);

export const linkSchema = exactObject('setting', {
  latency: latencySchema.default({ minMs: 5, maxMs: 15 }),
  loss: probabilitySchema('loss').default(0),
  duplicate: probabilitySchema('duplicate').default(0),
});

const INTER_DC_LATENCY = { minMs: 35, maxMs: 45 };
const interDcLinkSchema = exactObject('setting', {
  ...linkSchema.shape,
  latency: latencySchema.default(INTER_DC_LATENCY),
});

/** Every pair of 16 datacenters fits. */
const MAX_DC_LINKS = 120;
const fixedLatencySchema = z
  .number()
  .min(0.001, 'must be at least 0.001 ms')
  .transform((ms) => ({ minMs: ms, maxMs: ms }));
const dcLinkSchema = exactObject('setting', {
  between: z.tuple([z.string(), z.string()], 'must name two datacenters, such as ["us", "eu"]').readonly(),
  latency: z
    .union([fixedLatencySchema, latencySchema], 'must be a number of milliseconds, or {"minMs": 40, "maxMs": 45}')
    .optional(),
  loss: probabilitySchema('loss').optional(),
  duplicate: probabilitySchema('duplicate').optional(),
});
const dcLinksSchema = z
  .array(dcLinkSchema, 'must be a list such as [{"between": ["us", "eu"], "latency": 40}]')
  .max(MAX_DC_LINKS, `must have at most ${MAX_DC_LINKS} entries: interDcLink covers the other pairs`)
  .readonly();

const replicasPerDcSchema = z
  .record(
    z.string(),
    z.number().int().min(1),
    'must map each datacenter to its number of replicas, such as {"east": 3}',
  )
  .refine((counts) => Object.keys(counts).length > 0, 'must name at least one datacenter');

const MAX_CHOSEN_TOKENS = 64;
/** Bounds the work of placing and checking chosen tokens, which is quadratic. */
const MAX_NODES_WITH_TOKENS = 64;
const tokenSchema = z
  .int('a token must be a whole number')
  .refine((token) => Math.abs(token) < 1e15, 'a token has at most 15 digits');

export const nodeSchema = exactObject('setting', {
  id: z.string().regex(NODE_NAME, 'a node name has 1–32 letters, digits, - or _, and starts with a letter or digit'),
  capacity: z.number().int('a capacity must be a whole number').min(1).max(64).default(1),
  rack: z.string().min(1).max(32).optional(),
  dc: z
    .string()
    .regex(NODE_NAME, 'a datacenter name has 1–32 letters, digits, - or _, and starts with a letter or digit')
    .optional(),
  tokens: z
    .array(tokenSchema, 'must be a list of numbers, such as [22, 51]')
    .max(MAX_CHOSEN_TOKENS, `a node has at most ${MAX_CHOSEN_TOKENS} chosen tokens`)
    .readonly()
    .optional(),
});

const nodesSchema = z.union(
  [
    z.number().int('the number of nodes must be a whole number').min(1).max(MAX_CLUSTER_NODES),
    z
      .array(nodeSchema)
      .min(1, 'must name at least one node')
      .max(MAX_CLUSTER_NODES, `must be at most ${MAX_CLUSTER_NODES}`),
  ],
  'must be a number of nodes, or a list of them',
);

export const MAX_FUNCTION_CHARACTERS = 20_000;

/** A student's function that replaces one of the protocol's algorithms (overrides.ts). */
const customFunctionSchema = exactObject('setting', {
  name: z.enum([
    'compareClocks',
    'reconcile',
    'preferenceList',
    'sloppyTargets',
    'readRepairTargets',
    'merkleDiff',
    'mergeCarts',
  ]),
  source: z.string().max(MAX_FUNCTION_CHARACTERS),
});

export type CustomFunctionName = z.output<typeof customFunctionSchema>['name'];

const settingsSchema = exactObject('setting', {
  nodes: nodesSchema.default(5),
  n: z.number().int().min(1).default(3),
  r: z.number().int().min(1).default(2),
  w: z.number().int().min(1).default(2),
  consistency: z.enum(['ap', 'cp', 'ca']).default('ap'),
  replication: z.enum(['peer-to-peer', 'primary-secondary']).default('peer-to-peer'),
  placement: z.enum(['modulo', 'consistent-hash', 'virtual-nodes', 'equal-partitions']).default('virtual-nodes'),
  tokensPerNode: z.number().int().min(1).max(1024).default(16),
  partitions: z.number().int().min(1).max(65_536).default(64),
  conflicts: z.enum(['siblings', 'last-write-wins', 'merge']).default('siblings'),
  mergeFunction: mergeFunctionSchema.optional(),
  mergeCall: mergeCallSchema.optional(),
  mergeImports: mergeImportsSchema.optional(),
  customFunction: customFunctionSchema.optional(),
  versioning: z.enum(['dotted', 'plain']).default('dotted'),
  clockLimit: z.number().int().min(1).max(1000).default(10),
  readRepair: z.boolean().default(true),
  antiEntropy: z.boolean().default(true),
  hintedHandoff: z.boolean().default(true),
  tombstoneReap: z.enum(['confirmed', 'grace-only']).default('confirmed'),
  gossipIntervalMs: durationSchema.default(1000),
  fanout: z.number().int().min(1).max(64).default(3),
  suspectAfterMs: durationSchema.default(5000),
  confirmations: z.number().int().min(1).max(64).default(2),
  hintWindowMs: durationSchema.default(3 * 3_600_000),
  hintLimit: z.number().int('must be a whole number of hints').min(1).max(1_000_000).default(10_000),
  tombstoneGraceMs: durationSchema.default(10 * 86_400_000),
  antiEntropyIntervalMs: durationSchema.default(10_000),
  merkleBuckets: z
    .number()
    .min(Math.min(...MERKLE_BUCKETS))
    .max(Math.max(...MERKLE_BUCKETS))
    .refine((buckets) => MERKLE_BUCKETS.includes(buckets), `must be a power of two, ${MERKLE_BUCKETS.join(', ')}`)
    .default(64),
  replicaTimeoutMs: durationSchema.default(100),
  requestTimeoutMs: durationSchema.default(1000),
  link: linkSchema.default({ latency: { minMs: 5, maxMs: 15 }, loss: 0, duplicate: 0 }),
  disk: latencySchema.default({ minMs: 1, maxMs: 1 }),
  durability: z.enum(['strict', 'relaxed']).default('strict'),
  compaction: z.enum(['levelled', 'size-tiered']).default('levelled'),
  compression: z.enum(['none', 'snappy']).default('none'),
  memtableBytes: byteCountSchema(256).default(256 * 1024),
  cacheBytes: byteCountSchema(0).default(1024 * 1024),
  serviceRate: z
    .number('must be a number of replica reads and writes per second, or null for unlimited')
    .int('must be a whole number')
    .min(1, 'must be at least 1')
    .max(100_000, 'must be at most 100000')
    .nullable()
    .default(null),
  tokenRange: z
    .tuple([tokenSchema, tokenSchema], 'must be the lowest and the highest token, such as [0, 63]')
    .refine(([low, high]) => low < high, 'the lowest token must be less than the highest')
    .readonly()
    .optional(),
  keyTokens: z.record(z.string(), tokenSchema, 'must map keys to tokens, such as {"lamp": 41}').optional(),
  replicasPerDc: replicasPerDcSchema.optional(),
  dcLinks: dcLinksSchema.optional(),
  interDcLink: interDcLinkSchema.optional(),
});

export const SETTING_NAMES: readonly string[] = Object.keys(settingsSchema.shape);

/** Returns the bounds of a numeric setting, named by its path, such as `link.loss`. */
export function settingBounds(path: string): { readonly min: number; readonly max: number | undefined } {
  let schema: unknown = settingsSchema;
  for (const name of path.split('.')) {
    if (schema instanceof z.ZodRecord) schema = schema.valueType;
    else if (schema instanceof z.ZodObject) schema = innerSchemaOf(schema.shape[name]);
  }
  assert(schema instanceof z.ZodNumber, `${path} must be a numeric setting`);

  const { minValue, maxValue } = schema;
  return { min: minValue ?? 0, max: maxValue !== null && maxValue < Number.MAX_SAFE_INTEGER ? maxValue : undefined };
}

/** Strips a schema of its default and optionality. Of a union, returns the first option. */
function innerSchemaOf(schema: unknown): unknown {
  if (schema instanceof z.ZodUnion) return schema.options[0];

  const isWrapper =
    schema instanceof z.ZodDefault || schema instanceof z.ZodOptional || schema instanceof z.ZodNullable;
  return isWrapper ? innerSchemaOf(schema.unwrap()) : schema;
}

/** Settings as supplied by the user. Every field is optional. */
export type SettingsInput = z.input<typeof settingsSchema>;

export interface NodeSettings {
  readonly id: NodeId;
  readonly capacity: number;
  readonly rack: string | undefined;
  readonly dc?: string;
  /** Numbers in `tokenRange`. Absent if the node's tokens are hashed. */
  readonly tokens?: readonly number[];
}

/** Validated settings with defaults applied. `nodes` is in the order given, not in ring order. */
export type Settings = Readonly<Omit<z.output<typeof settingsSchema>, 'nodes'>> & {
  readonly nodes: readonly NodeSettings[];
};

/** Each disk access takes a uniformly random lab time between `minMs` and `maxMs`. */
export type DiskLatency = Settings['disk'];

/** The minimum R and W: a majority in `cp`, and N in `ca` (rules 18, 19). Lower values are raised to it. */
const minQuorum = ({ consistency, n }: Pick<Settings, 'consistency' | 'n'>): number =>
  consistency === 'cp' ? Math.floor(n / 2) + 1 : consistency === 'ca' ? n : 1;

const totalReplicas = (replicasPerDc: Readonly<Record<string, number>>): number =>
  Object.values(replicasPerDc).reduce((sum, replicas) => sum + replicas, 0);

/** Applies the defaults that depend on `replicasPerDc`. */
function withDatacenterDefaults(parsed: z.output<typeof settingsSchema>, given: unknown): typeof parsed {
  if (parsed.replicasPerDc === undefined) return parsed;
  const { n = totalReplicas(parsed.replicasPerDc) } = given as SettingsInput;
  // Keep `interDcLink` last. The trace hash depends on field order, which must survive reparsing a saved run.
  const { interDcLink = interDcLinkSchema.parse({}), ...rest } = parsed;
  return { ...rest, n, interDcLink };
}

function withMinQuorums(s: Settings): Settings {
  const min = Math.min(minQuorum(s), s.n);
  return { ...s, r: Math.max(s.r, min), w: Math.max(s.w, min) };
}

/**
 * Validates settings and applies defaults. Throws LabError `bad-config` listing every problem. `where` maps a setting
 * to its position in a source file, for the error message.
 */
export function settingsFrom(
  given: unknown,
  executor: 'workers' | 'in-process' = 'in-process',
  where?: PathLocator,
): Settings {
  const parsed = settingsSchema.safeParse(given ?? {});
  if (!parsed.success) {
    const issues = lastIssuePerPath(parsed.error.issues.flatMap(flattenUnionIssues));
    throw new ConfigError(issues.map((issue) => issueProblem(issue, where)));
  }
  const settings = withMinQuorums({
    ...withDatacenterDefaults(parsed.data, given),
    nodes: withAllTokens(parsed.data, expandNodeSettings(parsed.data.nodes)),
  });
  const problems = settingErrors(settings, executor).map((each) => (typeof each === 'string' ? { text: each } : each));
  if (problems.length > 0) throw new ConfigError(problems);
  return settings;
}

type Issue = z.core.$ZodIssue;

// For a union such as `nodes` (a number or a list), keeps only the issues of the branch that has the input's type.
function flattenUnionIssues(issue: Issue): readonly Issue[] {
  if (issue.code !== 'invalid_union') return [issue];
  const matchesType = (inner: readonly Issue[]): boolean =>
    !inner.some(({ code, path }) => code === 'invalid_type' && path.length === 0);
  const meant = issue.errors.find(matchesType) ?? [issue];
  return meant.map((inner) => (inner === issue ? issue : { ...inner, path: [...issue.path, ...inner.path] }));
}

// Keeps only each setting's last issue. Earlier issues report only generic limits, such as the safe integer range.
const lastIssuePerPath = (issues: readonly Issue[]): readonly Issue[] => [
  ...new Map(issues.map((issue) => [issue.path.join('.'), issue])).values(),
];

function issueProblem(issue: Issue, where?: PathLocator): ConfigProblem {
  const message = issueText(issue);
  const unknown = issue.code === 'unrecognized_keys' ? issue.keys.slice(0, 1) : [];
  const place = where === undefined ? '' : `at ${where([...issue.path, ...unknown])} `;
  const setting = pathText(issue.path);
  return setting === '' ? { text: `${place}${message}` } : { setting, text: `${place}${setting}: ${message}` };
}

/** A plain text is a problem that no single field of a form can correct. */
type Problems = (ConfigProblem | string)[];

const about = (setting: keyof Settings, predicate: string): ConfigProblem => ({
  setting,
  text: `${setting} ${predicate}`,
});

export const nodeSettingsOf = ({ id, capacity, rack, dc, tokens }: z.output<typeof nodeSchema>): NodeSettings => ({
  id: nodeId(id),
  capacity,
  rack,
  ...dcField(dc),
  ...tokensField(tokens),
});

const expandNodeSettings = (given: z.output<typeof nodesSchema>): readonly NodeSettings[] =>
  typeof given === 'number'
    ? Array.from({ length: given }, (_, i) => ({ id: nodeId(`n${i + 1}`), capacity: 1, rack: undefined }))
    : given.map(nodeSettingsOf);

function withAllTokens(s: Omit<Settings, 'nodes'>, given: readonly NodeSettings[]): readonly NodeSettings[] {
  if (s.tokenRange === undefined || given.length > MAX_NODES_WITH_TOKENS) return given;
  const nodes = [...given];
  for (const [i, node] of given.entries()) nodes[i] = withTokens(s, nodes, node);
  return nodes;
}

/** An idle replica must be able to respond within the timeout, over the slowest link. */
function replicaTimeoutErrors(s: Settings): Problems {
  const slowestMs = Math.max(...configuredLinks(s).map(({ latency }) => latency.maxMs));
  const roundTripMs = 2 * slowestMs + 3 * s.disk.maxMs;
  if (s.replicaTimeoutMs > roundTripMs) return [];

  const pair = s.dcLinks?.find(({ latency }) => latency?.maxMs === slowestMs)?.between.join(' and ');
  const setting = pair === undefined ? 'interDcLink' : 'dcLinks';
  const where = pair === undefined ? '' : ` between ${pair}`;
  const advice = slowestMs === s.link.latency.maxMs ? 'raise it' : `raise it, or lower the latency in ${setting}`;

  return [
    about(
      'replicaTimeoutMs',
      `is ${s.replicaTimeoutMs} but one round trip${where} can take ${roundTripMs} ms (two network hops and three disk accesses): ${advice}`,
    ),
  ];
}

function settingErrors(s: Settings, executor: 'workers' | 'in-process'): Problems {
  const count = s.nodes.length;
  const names = s.nodes.map((node) => node.id);
  return [
    ...(s.n > count ? [about('n', `is ${s.n} but there are only ${count} nodes: lower n or add nodes`)] : []),
    ...(s.r > s.n ? [about('r', `is ${s.r} but n is ${s.n}: r must not exceed n`)] : []),
    ...(s.w > s.n ? [about('w', `is ${s.w} but n is ${s.n}: w must not exceed n`)] : []),
    ...(new Set(names).size < count ? ['two nodes have the same name'] : []),
    ...(names.includes(nodeId('lab'))
      ? ["no node may be called 'lab': that is the conductor's name in the trace"]
      : []),
    ...(executor === 'workers' && count > MAX_WORKER_NODES
      ? [`${count} nodes are too many for Web Workers (at most ${MAX_WORKER_NODES}): use the in-process executor`]
      : []),
    ...placementErrors(s),
    ...chosenTokenErrors(s),
    ...conflictSettingErrors(s),
    ...mergeCodeErrors(s),
    ...datacenterErrors(s),
    ...dcLinkErrors(s.replicasPerDc, s.dcLinks),
    ...customFunctionErrors(s),
    ...serviceRateErrors(s),
    ...replicaTimeoutErrors(s),
    ...(s.requestTimeoutMs < s.replicaTimeoutMs
      ? [about('requestTimeoutMs', 'must be at least replicaTimeoutMs')]
      : []),
    ...(s.suspectAfterMs <= s.gossipIntervalMs ? [about('suspectAfterMs', 'must be more than gossipIntervalMs')] : []),
  ];
}

/** With fewer, the second phase of a `cp` request would not fit into the queue behind its own first phase. */
const MIN_OPERATIONS_PER_TIMEOUT = 5;

export const minServiceRate = ({ requestTimeoutMs }: Settings): number =>
  Math.ceil((MIN_OPERATIONS_PER_TIMEOUT * 1000) / requestTimeoutMs);

function serviceRateErrors(s: Settings): Problems {
  const min = minServiceRate(s);
  if (s.serviceRate === null || s.serviceRate >= min) return [];

  return [
    about(
      'serviceRate',
      `is ${s.serviceRate} but must be at least ${min} for queued requests to finish within requestTimeoutMs: raise either`,
    ),
  ];
}

function customFunctionErrors({ customFunction, consistency, conflicts, mergeFunction }: Settings): string[] {
  const needed = customFunction?.name === 'mergeCarts' ? 'merge' : 'siblings';
  return customFunction === undefined || (consistency === 'ap' && conflicts === needed && mergeFunction === undefined)
    ? []
    : [`customFunction ${customFunction.name} requires consistency: 'ap', conflicts: '${needed}' and no mergeFunction`];
}

const mergeCodeErrors = (s: Settings): string[] =>
  (['mergeCall', 'mergeImports'] as const)
    .filter((name) => s[name] !== undefined && s.mergeFunction === undefined)
    .map((name) => `${name} requires mergeFunction`);

function conflictSettingErrors({ conflicts, mergeFunction, consistency, versioning }: Settings): string[] {
  const unused =
    mergeFunction !== undefined && conflicts !== 'merge'
      ? [`mergeFunction requires conflicts: 'merge'; got '${conflicts}'`]
      : [];
  if (conflicts === 'siblings') return unused;
  return [
    ...unused,
    ...(consistency === 'cp'
      ? [`in 'cp' a key is a register with one value, so there are no conflicts for '${conflicts}' to resolve`]
      : []),
    ...(versioning === 'plain'
      ? [`'plain' vectors demonstrate sibling explosion, and '${conflicts}' would hide it: choose 'dotted'`]
      : []),
  ];
}

function placementErrors({ placement, partitions, nodes }: Settings): Problems {
  const capacity = nodes.reduce((sum, node) => sum + node.capacity, 0);
  return [
    ...(placement === 'consistent-hash' && capacity > nodes.length
      ? ["'consistent-hash' gives each node one token, whatever its capacity: give every node capacity 1"]
      : []),
    ...(placement === 'equal-partitions' && partitions < capacity
      ? [
          about(
            'partitions',
            `is ${partitions} but the capacities add up to ${capacity}: each unit of capacity needs a partition`,
          ),
        ]
      : []),
  ];
}

function chosenTokenErrors(s: Settings): string[] {
  const { nodes, placement, tokenRange, keyTokens } = s;
  if (tokenRange === undefined) {
    if (keyTokens !== undefined) return ['keyTokens needs a tokenRange, such as [0, 63]'];
    const chosen = nodes.find(({ tokens }) => tokens !== undefined);
    const error = chosen && tokenError(s, [], chosen);
    return error === undefined ? [] : [describeReason(error)];
  }
  const [low, high] = tokenRange;
  if (nodes.length > MAX_NODES_WITH_TOKENS) return [`tokenRange supports at most ${MAX_NODES_WITH_TOKENS} nodes`];
  if (placement === 'equal-partitions') return ["tokenRange cannot be used with 'equal-partitions'"];
  if (placement === 'modulo' && low < 0) return ["tokenRange cannot be negative with 'modulo'"];
  return [
    ...nodes.flatMap((node, i) => tokenError(s, nodes.slice(0, i), node) ?? []).map((error) => describeReason(error)),
    ...Object.entries(keyTokens ?? {})
      .filter(([, token]) => token < low || token > high)
      .map(([key, token]) => `keyTokens: ${JSON.stringify(key)} is at ${token}, outside tokenRange ${low} to ${high}`),
  ];
}

function datacenterErrors({ nodes, n, replicasPerDc, interDcLink }: Settings): Problems {
  const misplaced = dcAssignmentError(replicasPerDc, nodes) ?? dcShortageError(replicasPerDc, nodes);
  if (misplaced !== undefined) return [describeReason(misplaced)];
  if (replicasPerDc === undefined)
    return interDcLink === undefined
      ? []
      : ['interDcLink needs datacenters: set replicasPerDc and give each node a dc'];
  const total = totalReplicas(replicasPerDc);
  return n === total ? [] : [about('n', `is ${n} but replicasPerDc adds up to ${total}: omit n`)];
}
