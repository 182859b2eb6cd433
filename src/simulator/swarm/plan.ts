// A swarm plan describes one run as plain data, so that it can be generated from a seed, saved to a file and minimised.

import { z } from 'zod';
import type { ErrorCode } from '#base/error-code.ts';
import { type NodeId, nodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { type PathLocator, pathText } from '#base/text/locator.ts';
import { validate } from '#base/text/parse-file.ts';
import type { Limits } from '#store/protocol/limits.ts';
import { toleratedDiskLosses } from '#store/protocol/loss-budget.ts';
import { type Settings, type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import type { DiskFault } from '#store/storage/disk/faulty-disk.ts';
import type { Command } from '../cluster/conductor/commands/command';
import { commandSchema } from '../lab/runs/command-schema';

/** An action scheduled at a lab time (µs). */
export type PlanStep =
  | {
      readonly at: number;
      readonly command: Command;
      /** The client whose last context a write uses. Without one, a write is blind unless its context is `known`. */
      readonly client?: number;
    }
  | { readonly at: number; readonly node: NodeId; readonly disk: DiskFault }
  /** `take` exports the node's disk. `put back` kills the node, restores the latest export and restarts it. */
  | { readonly at: number; readonly node: NodeId; readonly backup: 'take' | 'put back' };

export interface Plan {
  readonly seed: number;
  readonly config: SettingsInput;
  /** Nodes whose disks may be wiped or damaged. Their number decides which guarantees apply. */
  readonly mayLose: readonly NodeId[];
  /** The nodes in `mayLose` that are killed, removed from the ring and never restarted. */
  readonly gone: readonly NodeId[];
  /** Nodes that are killed and never restarted. After healing, each is replaced unless it is already leaving. */
  readonly staysDown?: readonly NodeId[] | undefined;
  /** Lowers every node's internal size limits, so that a short run reaches them. */
  readonly limits?: Partial<Limits> | undefined;
  /** The referee checks what Ringside says about this run. The run ends at `healAt`, without being healed. */
  readonly isRefereed?: boolean | undefined;
  /** When the page is reloaded: all nodes stop, and a new session opens on their disks. */
  readonly reloadAt?: number | undefined;
  /** Sorted by time. */
  readonly steps: readonly PlanStep[];
  /** When all faults are healed. The cluster must then converge. */
  readonly healAt: number;
}

const at = z.int().min(0);
const node = z.string().transform(nodeId);
const share = z.number().min(0).max(1);

const disk = z.discriminatedUnion('kind', [
  exactObject('field', { kind: z.enum(['FailCommit', 'FailRead', 'Disconnect', 'RefuseOpen', 'Full', 'ClearFaults']) }),
  exactObject('field', { kind: z.literal('TearCommit'), share }),
  exactObject('field', { kind: z.literal('NearlyFull'), bytes: z.int().min(0) }),
  exactObject('field', {
    kind: z.literal('Damage'),
    store: z.enum(['wal', 'manifest', 'sst']),
    how: z.enum(['flipped', 'truncated', 'missing', 'swapped']),
    chunk: share,
    offset: share,
  }),
  exactObject('field', { kind: z.literal('DamageMeta'), name: z.string(), offset: share }),
]);

const commandStep = z.object({ at, command: commandSchema, client: z.int().exactOptional() });
const diskStep = z.object({ at, node, disk });
const backupStep = z.object({ at, node, backup: z.enum(['take', 'put back']) });

const planSchema = exactObject('field', {
  seed: z.int(),
  config: z.looseObject({}),
  mayLose: z.array(node),
  gone: z.array(node).default([]),
  staysDown: z.array(node).optional(),
  limits: z.partialRecord(z.enum(['purgedKeys', 'unownedKeys', 'scanRecords']), z.int().min(1)).optional(),
  isRefereed: z.boolean().optional(),
  reloadAt: at.optional(),
  steps: z.array(z.looseObject({})).max(1_000_000),
  healAt: at,
});

/** Validates a plan written by `--minimise`. Throws LabError `bad-plan` or `bad-config` with the error's position. */
export function parsePlan(given: unknown, where: PathLocator = pathText): Plan {
  const parse = <T>(schema: z.ZodType<T>, value: unknown, ...prefix: PropertyKey[]): T =>
    validate(schema, value, (inner, message) => {
      const path = [...prefix, ...inner];
      const detail = `${where(path)}: ${pathText(path)} ${message}`;
      throw new LabError('bad-plan', `Invalid swarm plan (${detail}). Use a file written by --minimise.`);
    });
  const plan = parse(planSchema, given);
  settingsFrom(plan.config, 'in-process', (path) => where(['config', ...path]));
  // Parse each step by its kind, because a union of the three schemas could not name the invalid field.
  const steps = plan.steps.map((step, i) =>
    parse<PlanStep>('disk' in step ? diskStep : 'backup' in step ? backupStep : commandStep, step, 'steps', i),
  );
  return { ...plan, steps };
}

/** True if more nodes stay down than the settings tolerate. Writes that only they stored may be lost. */
export const exceedsLossBudget = ({ staysDown = [] }: Plan, settings: Settings): boolean =>
  staysDown.length > toleratedDiskLosses(settings, true);

/** Expected errors: a plan cannot predict which nodes are members or running when a command executes. */
const MEMBERSHIP_ERROR_CODES: ReadonlySet<ErrorCode> = new Set([
  'bad-ring-change',
  'still-joining',
  'dead-seed',
  'left',
  'no-such-node',
  'node-runs',
]);

/** True if a command was rejected because of the current membership. The run skips such commands. */
export const isMembershipError = (thrown: unknown): boolean =>
  thrown instanceof LabError && MEMBERSHIP_ERROR_CODES.has(thrown.code);

/** True if a request was rejected for its quorum. Plans include such requests on purpose (rule 40). */
export const isQuorumError = (thrown: unknown): boolean => thrown instanceof LabError && thrown.code === 'bad-quorum';
