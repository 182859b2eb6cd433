// Decides which commands a student may issue in an exercise.

import type { Action } from '#laboratory/guidance/parts.ts';
import type { Command, LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import type { Exercise } from './exercise';

/** The action that an exercise must allow, or the wording for a command that no exercise can allow. */
type Permission = Action | { readonly forbidden: string };

const PERMISSION_OF: Readonly<Record<Exclude<Command['kind'], 'Request'>, Permission>> = {
  Kill: 'kill',
  Start: 'kill',
  Wipe: 'wipe',
  PauseNode: 'pause',
  ResumeNode: 'pause',
  SetClock: 'clock',
  AddNode: 'ring',
  RemoveNode: 'ring',
  Cut: 'cut',
  Heal: 'cut',
  SetLink: 'slow',
  // Never allowed. Grading replays other seeds, where a specific message or disk fault does not carry over.
  Message: { forbidden: 'manipulate individual messages' },
  FlipBit: { forbidden: 'damage disks' },
  ImportDisk: { forbidden: 'import disks' },
  SetDisk: { forbidden: 'change disk settings' },
  Load: { forbidden: 'generate load' },
  StopLoad: { forbidden: 'stop load' },
  // These would bypass goals that ask for a recovery from the log, or for a repair by the cluster itself.
  Flush: { forbidden: 'request a flush' },
  Compact: { forbidden: 'request a compaction' },
  Repair: { forbidden: 'request a repair' },
};

export const ACTION_LABELS: Readonly<Record<Action, string>> = {
  kill: 'crash and restart nodes',
  cut: 'cut and heal links',
  slow: 'change link settings',
  pause: 'pause nodes',
  clock: 'set node clocks',
  ring: 'add and remove nodes',
  wipe: 'wipe disks',
  quorum: 'set per-request quorums',
};

/** Returns why a command is forbidden, or undefined if it is allowed. */
export function forbiddenReason(actions: readonly Action[], command: Command): string | undefined {
  const { kind } = command;
  if (kind === 'Request' && actions.includes('quorum')) return undefined;
  // Unless the exercise allows them, per-request quorums are forbidden, because they would bypass its R and W.
  if (kind === 'Request')
    return command.request.quorum && "In this exercise, requests use the cluster's R and W. Omit r, w, pr and pw.";

  const permission = PERMISSION_OF[kind];
  if (typeof permission === 'string' && actions.includes(permission)) return undefined;
  const what = typeof permission === 'string' ? ACTION_LABELS[permission] : permission.forbidden;
  return `In this exercise you cannot ${what}. ${describeAllowedActions(actions)}`;
}

/** Mentions only the requests that the page offers. Returns an empty string if there is nothing to mention. */
export const describeAllowedActions = (actions: readonly Action[], needs?: Exercise['needs']): string => {
  const requests = needs === undefined || needs.includes('delete') ? 'put, get and delete' : 'put and get';
  const all = [
    ...(needs?.includes('requests') === false ? [] : [requests]),
    ...actions.map((action) => ACTION_LABELS[action]),
  ];
  if (all.length === 0) return '';
  return `You can ${all.length === 1 ? all[0] : `${all.slice(0, -1).join(', ')}, and ${all.at(-1)}`}.`;
};

/** Counts the student's moves. Simultaneous link commands of the same kind, as in a partition, count as one. */
export function countMoves(commands: readonly LoggedCommand[]): number {
  return commands.filter(({ at, command }, i) => {
    const before = commands[i - 1];
    return !('links' in command) || before?.at !== at || before.command.kind !== command.kind;
  }).length;
}
