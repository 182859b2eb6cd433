// Branches a run at a point in time, to continue it differently or to replay its commands under other settings.

import { addTime, type LabTime, type RequestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import type { LoggedCommand } from '../../cluster/conductor/commands/command';
import type { ReplaySession } from '../../cluster/conductor/replay/replay-sessions';
import type { LabEvent } from '../../trace/events/event';
import { isRoutine } from '../../trace/events/routine';
import { describeEvent } from '../../trace/text/describe-event';
import type { Lab, ObservableLab } from '../api/lab-api';
import { WatchedLab } from '../tabs/watched-lab';
import { checkJournal } from './command-schema';
import {
  hasInitialDiskData,
  incompleteJournalError,
  type Run,
  sessionNumberOf,
  withClientsOwnContext,
  withoutLastCommands,
} from './run-file';

/** A larger journal would take too long to replay. */
const MAX_JOURNAL_BYTES = 64 * 1024 * 1024;

/**
 * Returns the run up to and including `at`. If the settings change, the commands of all sessions (page loads) are
 * joined into one session that starts from the run's initial disks. Rejects with LabError `run-goes-on`, `watching`,
 * `unreadable` or `bad-config`.
 */
export async function branchOf(lab: ObservableLab, at: LabTime, changes: SettingsInput = {}): Promise<Run> {
  const { config, seed } = lab;
  const settings = settingsFrom({ ...config, nodes: [...config.nodes], ...changes });
  const hasNewSettings = JSON.stringify(settings) !== JSON.stringify(config);
  const sessions = (await sessionsOf(lab)).filter(({ standing }) => standing === undefined || standing.at <= at);
  const branch: Run = {
    name: undefined,
    settings,
    seed,
    commands: (sessions.at(-1)?.commands ?? []).filter((logged) => logged.at <= at),
    until: addTime(at, 1),
    trace: undefined,
    shown: undefined,
    ...(sessions.length > 1 || hasInitialDiskData({ sessions }) ? { sessions: sessions.map(withoutLastCommands) } : {}),
  };
  return hasNewSettings ? withoutReloads(branch) : branch;
}

/** Joins the commands of all sessions into one session that starts from the run's initial disks. */
export function withoutReloads({ sessions, ...run }: Run): Run {
  if (sessions === undefined) return run;

  const commands = sessions.flatMap((session, i) => {
    const next = sessions[i + 1];
    const own = next === undefined ? run.commands : session.commands;
    return [...(i === 0 ? own : own.map(withClientsOwnContext)), ...stopsAtReload(own, next)];
  });
  const start = hasInitialDiskData({ sessions }) && { sessions: sessions.slice(0, 1).map(withoutLastCommands) };
  return { ...run, ...start, commands, trace: undefined };
}

/** A reload ends every load. A rerun has no reload, so it stops those that would otherwise never end. */
function stopsAtReload(commands: readonly LoggedCommand[], next: ReplaySession | undefined): readonly LoggedCommand[] {
  const at = next?.standing?.at;
  if (at === undefined) return [];

  const running = new Set<RequestId>();
  for (const { command } of commands) {
    if (command.kind === 'Load' && command.plan.untilStopped) running.add(command.plan.load);
    if (command.kind === 'StopLoad') running.delete(command.load);
  }
  return [...running].map((load) => ({ at, command: { kind: 'StopLoad', load } }));
}

/** Returns all sessions, including the current session's commands. */
async function sessionsOf(lab: ObservableLab): Promise<readonly ReplaySession[]> {
  if (lab instanceof WatchedLab)
    throw new LabError('watching', 'This tab is read-only and has no command log: take over to branch.');
  const commands = lab.commandLog();
  const session = sessionNumberOf(lab);
  if (session === 1) return [{ session, standing: undefined, disks: [], commands }];
  const sessions = await lab.sessions(MAX_JOURNAL_BYTES);
  const last = sessions?.at(-1);
  if (sessions === undefined || last === undefined) throw incompleteJournalError();
  checkJournal(sessions);
  return [...sessions.slice(0, -1), { ...last, commands }];
}

/**
 * Checks that the branch reproduces its parent's trace, up to and including the time `to`. They can differ if a real
 * disk failure affected the parent.
 */
export function matchesParent(parent: Lab, branch: Lab, to: LabTime = branch.now()): boolean {
  // The two may have dropped different routine events.
  const events = branch.events({ to }).filter((event) => !isRoutine(event));
  const { session } = branch.view('cluster');
  const theirs = parent
    .events({ from: events[0]?.at ?? 0, to: events.at(-1)?.at ?? 0 })
    .filter((event) => !isRoutine(event));
  const begin = theirs.findIndex((event) => event.kind === 'LabOpened' && event.session === session);
  if (begin === -1) return true; // the parent has already dropped that part of its trace
  return events.every((event, i) => {
    const there = theirs[begin + i];
    return there === undefined || JSON.stringify(there) === JSON.stringify(event);
  });
}

/** Describes the ring changes that started in the parent but could not start under the branch's settings. */
export function describeUnappliedChanges(branch: Lab, parent: Lab): readonly string[] {
  const begun = new Set(branch.events({ kind: 'RingChangeBegun' }).map(ringChangeKeyOf));
  const refusals = new Map(
    [...branch.events({ kind: 'RingChangeWaits' }), ...branch.events({ kind: 'RingChangeRefused' })].map((event) => [
      ringChangeKeyOf(event),
      describeEvent(event),
    ]),
  );
  return parent.events({ kind: 'RingChangeBegun' }).flatMap((event) => {
    const change = ringChangeKeyOf(event);
    return begun.has(change) ? [] : (refusals.get(change) ?? []);
  });
}

const ringChangeKeyOf = (event: LabEvent): string | undefined =>
  'change' in event ? JSON.stringify(event.change) : undefined;
