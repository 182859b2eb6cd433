// Says which action Undo would take back, and which one Redo would bring back. An action is a range of a lab's command
// log. A command that is in no recorded range, such as a request or a program's call, is an action by itself.

import { create } from 'zustand';
import { getOrInsert } from '#base/collections.ts';
import { truncateEnd } from '#base/text/truncate.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import type { CommandRange, LabState } from '#simulator/lab/browser-session/lab-state.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import { useGuidance } from '../guidance/guidance';
import { labOf, useRuns } from './runs';

export interface PastAction extends CommandRange {
  /** Such as `crash n2` or `the put of “cart”`. */
  readonly label: string;
  /** The key of a request. */
  readonly key?: string | undefined;
}

/** An action that is still running has no end. */
type RecordedAction = Omit<PastAction, 'at' | 'to'> & Partial<Pick<PastAction, 'at' | 'to'>>;

/** A place in the command log of one session. */
export interface LogPosition {
  readonly session: number;
  readonly index: number;
}

export interface History {
  /** Oldest first. */
  readonly actions: readonly RecordedAction[];
  /** Where the last live class ended. The commands before it include students' requests. */
  readonly classEnd?: LogPosition | undefined;
  /** The action that Redo would bring back, as long as the log has this many commands. */
  readonly undone?: { readonly action: PastAction; readonly commands: number; readonly before: Revision } | undefined;
}

/** A state of a lab, and the history that it had then. */
export interface Revision {
  readonly state: LabState;
  readonly history: History;
}

const MAX_RECORDED_ACTIONS = 1000;
const MAX_SAVED_ACTIONS = 50;
const MAX_KEY_CHARACTERS = 24;
const MAX_COMMAND_CHARACTERS = 48;

const histories = new WeakMap<ObservableLab, History>();

/** `changes` counts the changes of all histories, so that components can subscribe to them. */
export const useUndoState = create<{ readonly changes: number; readonly isRewinding: boolean }>()(() => ({
  changes: 0,
  isRewinding: false,
}));

export const historyOf = (lab: ObservableLab): History => getOrInsert(histories, lab, () => inheritedHistory(lab));

export function setHistory(lab: ObservableLab, history: History): void {
  histories.set(lab, history);
  useUndoState.setState(({ changes }) => ({ changes: changes + 1 }));
}

/** A branch knows the actions of its parent. */
function inheritedHistory(lab: ObservableLab): History {
  const { fork, source } = useRuns.getState().runs.find((run) => run.lab === lab) ?? {};
  const parent = fork && labOf(fork.run);
  if (parent === undefined || source === undefined) return { actions: [] };

  const session = sessionOf(lab);
  const { actions, classEnd } = historyOf(parent);
  const own = actions.filter((action) => action.session === session);
  return historyUntil({ actions: own, classEnd }, { session, index: source.commands.length });
}

/** Returns the history of a lab whose log ends at `end`. */
export function historyUntil({ actions, classEnd }: History, end: LogPosition): History {
  const kept = actions.filter(({ session, from }) => isBefore({ session, index: from }, end));
  return {
    actions: kept.map((action) =>
      action.session === end.session ? { ...action, to: Math.min(action.to ?? end.index, end.index) } : action,
    ),
    classEnd: classEnd && (isBefore(end, classEnd) ? end : classEnd),
  };
}

export const isBefore = (a: LogPosition, b: LogPosition): boolean =>
  a.session < b.session || (a.session === b.session && a.index < b.index);

const sessionOf = (lab: ObservableLab): number => lab.view('cluster').session;

const endOfLog = (lab: ObservableLab): LogPosition => ({
  session: sessionOf(lab),
  index: lab.commandLog().length,
});

/** Records the commands that are logged until `work` ends as one action. */
export async function asOneAction<T>(lab: ObservableLab, label: string, work: () => Promise<T>): Promise<T> {
  const { session, index: from } = endOfLog(lab);
  const running: RecordedAction = { session, from, label };
  const setActions = (actions: readonly RecordedAction[]) => setHistory(lab, { ...historyOf(lab), actions });

  setActions([...historyOf(lab).actions, running].slice(-MAX_RECORDED_ACTIONS));
  try {
    return await work();
  } finally {
    const ended = { ...running, to: lab.commandLog().length };
    setActions(historyOf(lab).actions.map((action) => (action === running ? ended : action)));
  }
}

const beginnings = new WeakMap<ObservableLab, Promise<void>>();

/** Notes that an action has begun, which may first have to load something. Returns its `result`. */
export function noteBeginning<T>(lab: ObservableLab, result: Promise<T>): Promise<T> {
  const commands = lab.commandLog().length;
  const logged = new Promise<void>((resolve) => {
    const end = (): void => {
      for (const unsubscribe of subscriptions) unsubscribe();
      resolve();
    };
    const check = () => lab.commandLog().length > commands && end();
    const subscriptions = [lab.on('events', check), lab.on('status', check)];
    result.then(end, end);
  });

  beginnings.set(lab, logged);
  return result;
}

/** Resolves when the action that began last has logged a command, or has ended. */
export const whenLastActionLogged = (lab: ObservableLab): Promise<void> | undefined => beginnings.get(lab);

/** Returns the action whose last command is the one before `index`. At 0, that is an action from before a reload. */
export function actionBefore(lab: ObservableLab, index = lab.commandLog().length): PastAction | undefined {
  const log = lab.commandLog();
  const session = sessionOf(lab);
  const { actions } = historyOf(lab);
  const last = log[index - 1];
  if (last === undefined) return earlierActions(lab).at(-1);

  const recorded = actions.findLast(
    (action) => action.session === session && action.from < index && index <= (action.to ?? index),
  );
  const first = recorded && log[recorded.from];
  if (recorded !== undefined && first !== undefined) return { ...recorded, to: index, at: first.at };

  const { at, command } = last;
  const range = { session, from: index - 1, to: index, at };
  if (command.kind !== 'Request')
    return { ...range, label: `“${truncateEnd(commandText(command), MAX_COMMAND_CHARACTERS)}”` };

  const { op, key } = command.request;
  return { ...range, key, label: `the ${op} of “${truncateEnd(key, MAX_KEY_CHARACTERS)}”` };
}

function earlierActions(lab: ObservableLab): readonly PastAction[] {
  const session = sessionOf(lab);
  return historyOf(lab).actions.flatMap(({ at, to, ...action }) =>
    action.session < session && at !== undefined && to !== undefined ? { ...action, at, to } : [],
  );
}

/** Returns the latest actions, oldest first. A reload keeps these, because the log then begins again. */
export function latestActions(lab: ObservableLab): readonly PastAction[] {
  const actions: PastAction[] = [];
  let index = lab.commandLog().length;
  while (index > 0 && actions.length < MAX_SAVED_ACTIONS) {
    const action = actionBefore(lab, index);
    if (action === undefined) break;
    actions.unshift(action);
    index = action.from;
  }
  return [...earlierActions(lab), ...actions].slice(-MAX_SAVED_ACTIONS);
}

export function undoneAction(lab: ObservableLab): History['undone'] {
  const { undone } = historyOf(lab);
  return undone?.commands === lab.commandLog().length ? undone : undefined;
}

/** During a class, its end is the end of the log. */
export const classEndOf = (lab: ObservableLab): LogPosition | undefined =>
  useGuidance.getState().hasGuests ? endOfLog(lab) : historyOf(lab).classEnd;

useGuidance.subscribe(({ hasGuests }, before) => {
  if (hasGuests || !before.hasGuests) return;

  const { mainLab, runs } = useRuns.getState();
  for (const lab of [mainLab, ...runs.map((run) => run.fork && run.lab)])
    if (lab !== undefined) setHistory(lab, { ...historyOf(lab), classEnd: endOfLog(lab), undone: undefined });
});
