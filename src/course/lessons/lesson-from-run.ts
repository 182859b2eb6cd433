// Drafts a lesson from a recorded run: one step for each action, with starter text for the author to edit.

import { type RequestId, requestId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Command, GivenContext, LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import { type Run, runToJson } from '#simulator/lab/runs/run-file.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import { escapeTemplate } from '../formulas/template';
import { commandToSteps } from './command-to-steps';
import {
  LESSON_FORMAT,
  LESSON_VERSION,
  type LessonFile,
  type LessonStage,
  MAX_STEPS,
  type StepFile,
} from './lesson-schema';

/** This many commands of one kind in quick succession are one action, such as an import. */
const MIN_BURST = 10;
const BURST_PAUSE_US = 1_000_000;
const MAX_DESCRIPTION_LENGTH = 300;

/** The player lets this much time pass at the start of a lesson, and after each list of actions. */
export const TICK_US = 1;

export interface Recording {
  readonly run: Run;
  readonly requests: ClusterView['requests']['recent'];
  /** The view of the new steps. */
  readonly stage: LessonStage;
}

/** Throws LabError `no-lesson` if the run cannot be converted. */
export function lessonFromRun(run: Run, requests: Recording['requests']): LessonFile {
  if (run.sessions !== undefined)
    throw new LabError(
      'no-lesson',
      'The page was reloaded during this run, but a lesson must start from a new cluster. Create one and repeat the steps there.',
    );
  if (run.commands.length === 0)
    throw new LabError('no-lesson', 'This run has no commands. Put a value or kill a node first.');

  return appendCommands(emptyLesson(run), { run, requests, stage: 'ring' }, run.commands, TICK_US);
}

/** Returns a lesson on the run's cluster. It is invalid until it has a step. */
export function emptyLesson(run: Run): LessonFile {
  const title = run.name ?? 'My lesson';

  return {
    format: LESSON_FORMAT,
    version: LESSON_VERSION,
    name: nameFromTitle(title),
    title: title.slice(0, 80),
    about: 'Follow what the cluster does, step by step.',
    part: 'My lessons',
    minutes: 1,
    config: runToJson(run).settings,
    seed: run.seed,
    steps: [],
    try: 'Continue experimenting with this cluster.',
  };
}

export const nameFromTitle = (title: string): string =>
  title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 60)
    .replace(/^-+|-+$/g, '') || 'my-lesson';

/**
 * Appends steps for the last `commands` of a recording. The lesson so far ends at the recording's time `sinceUs`.
 * Times are relative, so a step keeps its length wherever it is moved. Throws LabError `no-lesson`.
 */
export function appendCommands(
  lesson: LessonFile,
  recording: Recording,
  commands: readonly LoggedCommand[],
  sinceUs: number,
): LessonFile {
  const { run, requests, stage } = recording;
  const rename = requestRenamer(lesson, requests);
  const groups = groupCommands(commands, run, Math.max(1, MAX_STEPS - lesson.steps.length));
  const steps = [...lesson.steps];
  let lastResponseUs = -1;
  let key = steps.at(-1)?.show?.key;

  for (const [i, group] of groups.entries()) {
    const actions: object[] = [];
    const startUs = group[0]?.at ?? 0;
    let nowUs = startUs;
    let show: StepFile['show'] = { stage, key };

    for (const { at, command } of group) {
      const renamed = rename(command);
      if (at > nowUs) actions.push({ runFor: (at - nowUs) / 1000 });
      actions.push(...commandToSteps(renamed));
      nowUs = at;

      if (command.kind !== 'Request' || renamed.kind !== 'Request') continue;

      // The ring shows one request itself. A panel that comes and goes would resize it at every step.
      const needsHistory = stage !== 'ring' || group.length > 1 || lastResponseUs >= at;
      lastResponseUs = Math.max(
        lastResponseUs,
        requests.get(command.request.request)?.answeredAt ?? Number.POSITIVE_INFINITY,
      );
      key = escapeTemplate(command.request.key);
      show = { stage, key, request: renamed.request.request, ...(needsHistory && { panels: ['history'] }) };
    }

    // A step awaits its requests, unless the author's next action came before their responses.
    const nextUs = groups[i + 1]?.[0]?.at;
    const waitMs = pauseMs(nowUs, nextUs ?? run.until ?? nowUs);
    const overlapsNext = nextUs !== undefined && lastResponseUs >= nextUs;
    actions.push(overlapsNext ? { advance: waitMs } : { runFor: waitMs });

    const leadIn = i === 0 && startUs > sinceUs ? { setup: [{ runFor: pauseMs(sinceUs, startUs) }] } : {};
    steps.push({ ...leadIn, do: actions, literal: true, say: describeGroup(group), show });
  }

  return { ...lesson, steps, minutes: Math.max(lesson.minutes, Math.round(steps.length / 2)) };
}

const pauseMs = (fromUs: number, toUs: number): number => Math.max(0, toUs - fromUs - TICK_US) / 1000;

/** Returns a function that gives each request in turn a name that the lesson does not use yet. */
function requestRenamer({ steps }: LessonFile, requests: Recording['requests']): (command: Command) => Command {
  const used = [...JSON.stringify(steps).matchAll(/"as":"r(\d{1,9})"/g)];
  const highest = used.reduce((most, [, number]) => Math.max(most, Number(number)), 0);
  const names = new Map<RequestId, RequestId>();

  const renameContext = (context: GivenContext, request: RequestId): GivenContext => {
    if (typeof context !== 'object' || !('answer' in context)) return context;
    const answer = names.get(context.answer);
    return answer === undefined ? (requests.get(request)?.given ?? context) : { answer };
  };

  return (command) => {
    if (command.kind !== 'Request') return command;

    const sent = command.request;
    const request = requestId(`r${highest + names.size + 1}`);
    names.set(sent.request, request);

    if (sent.op === 'get') return { ...command, request: { ...sent, request } };
    return { ...command, request: { ...sent, request, context: renameContext(sent.context, sent.request) } };
  };
}

type Group = readonly LoggedCommand[];

/** Returns the commands of each action. Neighbouring actions share a group if there are more than `limit`. */
function groupCommands(commands: Group, { settings }: Run, limit: number): readonly Group[] {
  // One action on several links, or on a datacenter, is logged as simultaneous commands.
  const compoundKinds = ['Cut', 'Heal', 'SetLink', ...(settings.replicasPerDc ? ['Kill', 'Start'] : [])];
  const bursts = groupNeighbours(
    commands,
    (a, b) => isHealAndRepair(a, b) || (commandKind(a) === commandKind(b) && b.at - a.at < BURST_PAUSE_US),
  );
  const actions = bursts.flatMap((burst) => {
    if (burst.length >= MIN_BURST) return [burst];
    return groupNeighbours(burst, (a, b) => a.at === b.at && compoundKinds.includes(a.command.kind));
  });

  const each = Math.max(1, Math.ceil(actions.length / limit));
  return Array.from({ length: Math.ceil(actions.length / each) }, (_, i) =>
    actions.slice(i * each, (i + 1) * each).flat(),
  );
}

const isHealAndRepair = (a: LoggedCommand, b: LoggedCommand): boolean =>
  a.at === b.at && a.command.kind === 'Heal' && b.command.kind === 'Repair';

function groupNeighbours(commands: Group, belongTogether: (a: LoggedCommand, b: LoggedCommand) => boolean): Group[] {
  const groups: LoggedCommand[][] = [];
  for (const logged of commands) {
    const last = groups.at(-1)?.at(-1);
    if (last !== undefined && belongTogether(last, logged)) groups.at(-1)?.push(logged);
    else groups.push([logged]);
  }
  return groups;
}

const commandKind = ({ command }: LoggedCommand): string =>
  command.kind === 'Request' ? command.request.op : command.kind;

/** Names no outcome, because editing other steps can change it. */
export function describeGroup([first, ...others]: Group): string {
  const text = first === undefined ? '' : describeCommand(first.command).slice(0, MAX_DESCRIPTION_LENGTH);
  return others.length === 0 ? `${text}.` : `${text}, and ${others.length} more.`;
}

function describeCommand(command: Command): string {
  if (command.kind === 'Request')
    return commandText({ ...command, request: { ...command.request, client: command.request.client ?? 'A client' } });

  const text = commandText(command);
  const startsWithNode = command.kind === 'AddNode' || ('node' in command && text.startsWith(command.node));
  return startsWithNode ? text : `${text.slice(0, 1).toUpperCase()}${text.slice(1)}`;
}
