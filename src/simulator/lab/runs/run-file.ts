// The run file format. Settings, seed and timed commands determine a run; the trace hash lets a replay verify it.

import { z } from 'zod';
import { isRecord, omitUndefined } from '#base/collections.ts';
import { type LabTime, labTime, type NodeId, nodeId, type RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { exactObject } from '#base/text/exact-object.ts';
import { parseJsonFile } from '#base/text/json-text.ts';
import { type PathLocator, pathText } from '#base/text/locator.ts';
import { createErrorThrower, validate } from '#base/text/parse-file.ts';
import { parseStage } from '#base/view-names.ts';
import { type Settings, type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import type { LoggedCommand } from '../../cluster/conductor/commands/command';
import type { ReplaySession } from '../../cluster/conductor/replay/replay-sessions';
import type { Lab, ObservableLab } from '../api/lab-api';
import { commandToJson, loggedCommandSchema, requestName } from './command-schema';
import { RUN_FORMAT_DEFAULTS } from './format-defaults';
import { sessionsSchema, sessionToJson } from './session-schema';

export const RUN_FORMAT = 'ringside-run';
/** Each version only added fields (docs/formats.md), so one schema reads them all. */
export const NEWEST_VERSION = 16;
const VERSIONS = Array.from({ length: NEWEST_VERSION }, (_, i) => i + 1);
/**
 * Increment this when a protocol fix changes the trace of some runs. It is used only to explain why a replay differs.
 * The protocol never reads it, and the trace hash does not cover it.
 */
export const PROTOCOL_REVISION = 9;
export const MAX_VIEW_CHANGES = 1000;
const MAX_COMMANDS = 1_000_000;
const MAX_SESSIONS_BYTES = 64 * 1024 * 1024;

export interface Run {
  readonly name: string | undefined;
  readonly settings: Settings;
  readonly seed: number;
  readonly commands: readonly LoggedCommand[];
  /** End time, exclusive; undefined for a bare list of commands. */
  readonly until: LabTime | undefined;
  /** The trace hash at `until`, if recorded. Links store only a prefix. */
  readonly trace: string | undefined;
  /** The protocol revision that produced `trace`. Absent in runs saved before revision 1. */
  readonly protocol?: number | undefined;
  readonly shown: RunSelection | undefined;
  /**
   * One session per page load, if the page was reloaded. The first may include disk snapshots. The last session's
   * commands are stored in `commands` above.
   */
  readonly sessions?: readonly ReplaySession[] | undefined;
}

/** The UI selection when the run was shared. The selected key, node or request may not exist, so check before use. */
export interface RunSelection {
  /** The displayed time; undefined means the end of the run. */
  readonly at?: LabTime | undefined;
  /** The selected event's index, negative if it precedes the last reload. Default: after all events at `at`. */
  readonly index?: number | undefined;
  readonly key?: string | undefined;
  readonly node?: NodeId | undefined;
  readonly request?: RequestId | undefined;
  /** The tab of the side column. */
  readonly tab?: string | undefined;
  /** The view in the centre of the page. Default: the ring. */
  readonly stage?: string | undefined;
  /** The figure that was kept open in the Overview. Default: the figure follows the captions. */
  readonly figure?: string | undefined;
  /** The run opens at its beginning, with its title and a Play button. `at` and `index` are then ignored. */
  readonly fromStart?: true | undefined;
  /** The views that were open, oldest first. Without them, the whole run is shown in `stage`. */
  readonly views?: readonly ViewChange[] | undefined;
}

/** A view that was open from `at` until the next change. */
export interface ViewChange {
  readonly at: LabTime;
  /** How many events of the time `at` came before the change. Default: 0. */
  readonly after?: number | undefined;
  readonly stage: string;
  /** Overview: the figure that was kept open. */
  readonly figure?: string | undefined;
  /** The node that the view was about. */
  readonly node?: NodeId | undefined;
  /** The selected key, if the view is about one. */
  readonly key?: string | undefined;
  /** Gossip: the node from whose point of view `node` was shown. */
  readonly peer?: NodeId | undefined;
  /** Merkle: the chosen range, as the list of its replicas (`n1,n4,n5`), and the chosen two of them. */
  readonly range?: string | undefined;
  readonly pair?: readonly [NodeId, NodeId] | undefined;
}

const shownTime = z.int().min(0).transform(labTime);
const shownKey = z.string().min(1).max(1024).optional();
const nodeName = z.string().min(1).max(32).transform(nodeId);
const shownNode = nodeName.optional();

export const viewChangesSchema = z
  .array(
    exactObject('field', {
      at: shownTime,
      after: z.int().min(0).optional(),
      stage: z.string().max(20),
      figure: z.string().max(20).optional(),
      node: shownNode,
      key: shownKey,
      peer: shownNode,
      range: z.string().min(1).max(4096).optional(),
      pair: z.tuple([nodeName, nodeName], 'must be a list of two nodes').optional(),
    }),
    'must be a list',
  )
  .min(1, 'must have at least one view')
  .max(MAX_VIEW_CHANGES, `must have at most ${MAX_VIEW_CHANGES} views`)
  .refine((views) => views.every(({ at }, i) => at >= (views[i - 1]?.at ?? 0)), 'must be in order of time');

const shownSchema = exactObject('field', {
  at: shownTime.optional(),
  index: z.int().optional(),
  key: shownKey,
  node: shownNode,
  request: requestName.optional(),
  tab: z.string().max(20).optional(),
  stage: z.string().max(20).optional(),
  figure: z.string().max(20).optional(),
  fromStart: z.literal(true).optional(),
  views: viewChangesSchema.optional(),
});

/** Earlier releases could name a view in `tab`, which they showed beside the ring. Traffic was called `load`. */
function withTabAsStage(shown: RunSelection): RunSelection {
  const { tab, ...rest } = shown;
  const view = tab === 'load' ? 'traffic' : parseStage(tab);
  return view === undefined ? shown : { ...rest, stage: rest.stage ?? view };
}

const runSchema = exactObject('field', {
  format: z.literal(RUN_FORMAT),
  version: z.literal(VERSIONS, `is an unsupported version: this Ringside reads 1 to ${NEWEST_VERSION}`),
  name: z.string().max(200).optional(),
  settings: z.unknown().optional(),
  seed: z.int('must be a whole number of at most 15 digits').default(1),
  commands: z
    .array(loggedCommandSchema, 'must be a list')
    .max(MAX_COMMANDS, `must have at most ${MAX_COMMANDS} commands`),
  until: z.int().min(0).transform(labTime).optional(),
  trace: z
    .string()
    .regex(/^[0-9a-f]{12,64}$/, 'must be a SHA-256 in hex, or its first 12 digits or more')
    .optional(),
  protocol: z.int('must be a whole number').min(0, 'must be at least 0').optional(),
  shown: shownSchema.transform(withTabAsStage).optional(),
  sessions: sessionsSchema.optional(),
});

/** Parses a run file. Throws LabError `bad-run` with the location, the cause and what was expected. */
export function parseRun(text: string): Run {
  const { value, where } = parseJsonFile(text, 'bad-run', 'Invalid run');
  return validateRun(value, where);
}

/** Throws LabError `bad-run` or `bad-config`. */
export function validateRun(given: unknown, where: PathLocator = pathText): Run {
  if (isStepList(given))
    throw new LabError('bad-run', 'This is a list of steps, not a run: wrap it in {"steps": […]} to make it a script.');
  const file = Array.isArray(given) ? { format: RUN_FORMAT, version: NEWEST_VERSION, commands: given } : given;
  const reject = createErrorThrower('bad-run', 'Invalid run', where);
  // A missing field has no position of its own, so the message must name it.
  const valid = validate(runSchema, file, (path, message, field, { code }) =>
    reject(path, code === 'invalid_type' && field === path.at(-1) && field ? `${field} ${message}` : message),
  );
  const { name, seed, commands, until, trace, protocol, shown, sessions } = valid;
  const named = valid.settings ?? {};
  const derived = isRecord(named) && 'replicasPerDc' in named ? { n: undefined } : {};
  const complete = isRecord(named) ? { ...RUN_FORMAT_DEFAULTS, ...derived, ...named } : named;
  const settings = settingsFrom(complete, 'in-process', (path) => where(['settings', ...path]));
  return {
    name,
    settings,
    seed,
    commands,
    until,
    trace,
    protocol,
    shown,
    ...(sessions === undefined ? {} : { sessions }),
  };
}

/** True if the value is a list of script steps rather than of logged commands, which have timestamps. */
const isStepList = (given: unknown): boolean =>
  Array.isArray(given) &&
  given.length > 0 &&
  given.every((one) => isRecord(one) && !('at' in one) && !('command' in one));

export const endOfRun = ({ until, commands }: Run): LabTime => until ?? labTime((commands.at(-1)?.at ?? 0) + 1);

/** True if the hash matches the run's recorded hash or prefix, or if the run has none. */
export const matchesTraceHash = ({ trace = '' }: Run, hash: string): boolean => hash.startsWith(trace);

/** Explains why a replay does not match the run's recorded hash. */
export function mismatchText({ protocol = 0 }: Run): string {
  if (protocol < PROTOCOL_REVISION)
    return 'This run was saved before a protocol fix. This version of Ringside replays it differently, so results may differ.';
  return protocol > PROTOCOL_REVISION
    ? 'This run was saved after a protocol fix that this version of Ringside lacks, so results may differ. Update Ringside.'
    : 'This version of Ringside replays the run differently, so results may differ. The run was edited, or a browser storage error affected it.';
}

/**
 * Captures the run so far, including events at the current lab time. Briefly pauses a playing lab. Rejects with
 * LabError `run-goes-on` if the journal is incomplete.
 */
export async function captureRun(lab: Lab & Partial<ObservableLab>, name?: string, shown?: RunSelection): Promise<Run> {
  const isPlaying = lab.status().transport === 'playing';
  if (isPlaying) await lab.pause();
  try {
    return await captureStoppedRun(lab, name, shown);
  } finally {
    if (isPlaying) await lab.play();
  }
}

/** Prefers `opened`, because the view takes long to compute, and can be an earlier session's during a replay. */
export const sessionNumberOf = (lab: Lab & { readonly opened?: { readonly session: number } }): number =>
  (lab.opened ?? lab.view('cluster')).session;

/** Like `captureRun`. REQUIRES: the lab is not playing, or its `pause` has been called. */
export async function captureStoppedRun(
  lab: Lab & Partial<ObservableLab>,
  name?: string,
  shown?: RunSelection,
): Promise<Run> {
  await lab.runFor(0.001);
  const sessions = sessionNumberOf(lab) > 1 ? { sessions: await sessionsOf(lab) } : {};
  return {
    name,
    settings: lab.config,
    seed: lab.seed,
    commands: [...lab.commandLog()],
    until: lab.now(),
    trace: await lab.traceHash(),
    protocol: PROTOCOL_REVISION,
    shown,
    ...sessions,
  };
}

export const incompleteJournalError = (): LabError =>
  new LabError(
    'run-goes-on',
    'This run cannot be replayed because its journal is incomplete. Reload the page to start a new run from the data on disk.',
  );

async function sessionsOf(lab: Partial<ObservableLab>): Promise<readonly ReplaySession[]> {
  const sessions = await lab.sessions?.(MAX_SESSIONS_BYTES);
  if (sessions === undefined) throw incompleteJournalError();
  return sessions.map(withoutLastCommands);
}

/** A `map` callback that clears the last session's commands, which are stored in `Run.commands`. */
export const withoutLastCommands = (
  session: ReplaySession,
  i: number,
  { length }: readonly unknown[],
): ReplaySession => (i < length - 1 ? session : { ...session, commands: [] });

/** True if the run includes snapshots of non-empty initial disks. */
export const hasInitialDiskData = ({ sessions: [first] = [] }: Pick<Run, 'sessions'>): boolean =>
  first?.disks.some(({ copy }) => copy !== undefined) ?? false;

/** Converts a run to JSON-safe form, omitting default settings. */
export function runToJson(run: Run): Record<string, unknown> {
  const { name, settings, seed, commands, until, trace, protocol, shown, sessions } = run;
  return omitUndefined({
    format: RUN_FORMAT,
    version: NEWEST_VERSION,
    name,
    settings: nonDefaultSettings(settings),
    seed,
    until,
    trace,
    protocol,
    shown,
    sessions: sessions?.map(sessionToJson),
    commands: commands.map(commandToJson),
  });
}

/** Serialises a run as JSON with one command per line. */
export function serialiseRun(run: Run): string {
  const { commands, sessions, ...rest } = runToJson(run) as Readonly<
    Record<'commands' | 'sessions', readonly unknown[]>
  >;
  const head = JSON.stringify(rest, undefined, 2).slice(0, -2);
  const listText = (name: string, items: readonly unknown[]): string =>
    `,\n  "${name}": [${items.map((item) => `\n    ${JSON.stringify(item)}`).join(',')}\n  ]`;
  return `${head}${sessions === undefined ? '' : listText('sessions', sessions)}${listText('commands', commands)}\n}\n`;
}

function nonDefaultSettings(settings: Settings): SettingsInput {
  const defaults: Readonly<Record<string, unknown>> = RUN_FORMAT_DEFAULTS;
  const nodes = settings.nodes.every(
    ({ id, capacity, rack, dc, tokens }, i) =>
      id === `n${i + 1}` && capacity === 1 && (rack ?? dc ?? tokens) === undefined,
  )
    ? settings.nodes.length
    : settings.nodes.map(({ id, capacity, rack, ...rest }) => ({ id, capacity, ...(rack && { rack }), ...rest }));
  const changed = Object.entries({ ...settings, nodes }).filter(
    ([name, setting]) => JSON.stringify(setting) !== JSON.stringify(defaults[name]),
  );
  return Object.fromEntries(changed) as SettingsInput;
}

/**
 * After a reload, a client's context is logged as a vector clock. That clock does not apply to a rerun or a lesson,
 * which have no reload, so there the client sends the context that it has.
 */
export function withClientsOwnContext(logged: LoggedCommand): LoggedCommand {
  const { command } = logged;
  if (command.kind !== 'Request') return logged;
  const { request } = command;
  if (request.op === 'get' || request.client === undefined || !Array.isArray(request.context)) return logged;
  return { ...logged, command: { ...command, request: { ...request, context: 'known' } } };
}
