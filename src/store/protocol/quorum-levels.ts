// Per-request quorum levels: Riak's r, w, pr and pw, and Cassandra's datacenter levels (rules 38 to 40, 44, 45).
import { LabError } from '#base/lab-error.ts';
import { isStrict } from './quorum-kind';
import type { Settings } from './settings';

export const QUORUM_NAMES = ['one', 'quorum', 'all', 'local_quorum', 'each_quorum'] as const;
export type QuorumLevel = number | (typeof QUORUM_NAMES)[number];

export interface ReadQuorum {
  /** The responses to wait for, including those of fallbacks. Default: the cluster's R. */
  readonly r?: QuorumLevel | undefined;
  /** The responses that must come from home replicas. Default: 0. */
  readonly pr?: QuorumLevel | undefined;
}

export interface WriteQuorum {
  /** The acknowledgements to wait for, including those of fallbacks. Default: the cluster's W. */
  readonly w?: QuorumLevel | undefined;
  /** The acknowledgements that must come from home replicas. Default: 0. */
  readonly pw?: QuorumLevel | undefined;
}

export type QuorumOptions = ReadQuorum & WriteQuorum;
type QuorumOption = keyof QuorumOptions;
type RequestKind = 'get' | 'put' | 'delete';

const OPTIONS = { get: ['r', 'pr'], put: ['w', 'pw'], delete: ['w', 'pw'], load: ['r', 'w', 'pr', 'pw'] } as const;

/**
 * Returns `{ quorum }` with the options that apply to `kind`, in a fixed order. Returns undefined if none apply, so
 * that an empty field does not change the trace hash.
 */
export function quorumField(
  kind: RequestKind | 'load',
  given: QuorumOptions | undefined,
): { readonly quorum: QuorumOptions } | undefined {
  if (given === undefined) return undefined;
  let quorum: QuorumOptions | undefined;
  for (const option of OPTIONS[kind]) if (given[option] !== undefined) quorum = { ...quorum, [option]: given[option] };
  return quorum && { quorum };
}

/** A number of replicas, in one datacenter or (without `dc`) anywhere. */
interface ReplicaCount {
  readonly dc?: string;
  readonly needed: number;
}

export interface QuorumCondition extends ReplicaCount {
  readonly option: QuorumOption;
  readonly level: QuorumLevel;
}

/** A request's quorum levels, translated into replica counts. The request succeeds when all conditions hold. */
export interface RequestQuorum {
  /** The larger of R and PR, or of W and PW, summed over datacenters. */
  readonly needed: number;
  readonly conditions: readonly QuorumCondition[];
}

export const countsOnlyHomeReplicas = (option: QuorumOption): boolean => option === 'pr' || option === 'pw';

const majorityOf = (replicas: number): number => Math.floor(replicas / 2) + 1;
const totalNeeded = (counts: readonly ReplicaCount[]): number => counts.reduce((sum, { needed }) => sum + needed, 0);

function replicaCountsFor({ n, replicasPerDc = {} }: Settings, level: QuorumLevel, localDc?: string): ReplicaCount[] {
  if (typeof level === 'number') return [{ needed: level }];
  if (level !== 'local_quorum' && level !== 'each_quorum')
    return [{ needed: { one: 1, quorum: majorityOf(n), all: n }[level] }];
  const majorities = Object.entries(replicasPerDc).map(([dc, replicas]) => ({ dc, needed: majorityOf(replicas) }));
  if (level === 'each_quorum') return majorities;
  return majorities.filter(({ dc }) => dc === localDc);
}

/**
 * Translates quorum levels into replica counts. `localDc` is the datacenter of the node that the client contacted.
 * REQUIRES: `checkQuorum` accepts `given`.
 */
export function resolveQuorum(
  settings: Settings,
  op: RequestKind,
  given: QuorumOptions,
  localDc: string | undefined,
): RequestQuorum {
  const conditionsOf = (option: QuorumOption, level: QuorumLevel): QuorumCondition[] =>
    replicaCountsFor(settings, level, localDc).map((count) => ({ ...count, option, level }));
  const [anyOption, homeOption] = OPTIONS[op];
  const any = conditionsOf(anyOption, given[anyOption] ?? settings[anyOption]);
  const home = conditionsOf(homeOption, given[homeOption] ?? 0);
  return { needed: Math.max(totalNeeded(any), totalNeeded(home)), conditions: [...any, ...home] };
}

/** Returns the per-request R or W if one is given, else the cluster's. */
export const quorumSizeFor = (settings: Settings, op: RequestKind, quorum: RequestQuorum | undefined): number =>
  quorum?.needed ?? (op === 'get' ? settings.r : settings.w);

/** Throws LabError `bad-quorum` if a level is malformed or not allowed in this cluster. */
export function checkQuorum(settings: Settings, given: QuorumOptions | undefined): void {
  if (given === undefined) return;
  for (const option of OPTIONS.load) {
    const level = given[option];
    if (level === undefined) continue;
    const reason = levelError(settings, option, level) ?? weakQuorumError(settings, option, level);
    if (reason === undefined) continue;
    const text = typeof level === 'string' ? `'${level.slice(0, 40)}'` : String(level).slice(0, 40);
    throw new LabError('bad-quorum', `Invalid quorum ${option} = ${text}: ${reason}.`);
  }
}

function levelError(settings: Settings, option: QuorumOption, level: QuorumLevel): string | undefined {
  const { n, replicasPerDc, replication } = settings;
  const min = countsOnlyHomeReplicas(option) ? 0 : 1;
  const isValid =
    typeof level === 'number' ? Number.isInteger(level) && level >= min && level <= n : QUORUM_NAMES.includes(level);
  if (!isValid) return `use a whole number from ${min} to N = ${n}, or one of '${QUORUM_NAMES.join("', '")}'`;
  if ((level === 'local_quorum' || level === 'each_quorum') && replicasPerDc === undefined)
    return "this cluster has no datacenters. Use 'quorum', or create a cluster with replicasPerDc";
  if (level === 'local_quorum' && option === 'w' && replication === 'primary-secondary')
    return "with 'primary-secondary' replication, the key's primary may be in another datacenter. Use another level or 'peer-to-peer'";
  return undefined;
}

// In `cp` or `ca` mode, returns an error if a level waits for fewer than min(R, W) replicas. Even a majority can be too
// few, because a rebuild after disk loss assumes that min(R, W) replicas have each version (rebuilding.ts).
function weakQuorumError(settings: Settings, option: QuorumOption, level: QuorumLevel): string | undefined {
  if (!isStrict(settings) || countsOnlyHomeReplicas(option)) return undefined;
  const { consistency, n, r, w, replicasPerDc } = settings;
  const entryDcs = replicasPerDc === undefined ? [undefined] : Object.keys(replicasPerDc);
  const fewest = Math.min(...entryDcs.map((dc) => totalNeeded(replicaCountsFor(settings, level, dc))));
  const required = Math.min(r, w);
  if (fewest >= required) return undefined;
  const guarantee = consistency === 'cp' ? `at least ${required} to stay linearizable` : 'all of them';
  return `it waits for ${fewest} of ${n} replicas, but this '${consistency}' cluster needs ${guarantee}. Raise it, or use an 'ap' cluster`;
}
