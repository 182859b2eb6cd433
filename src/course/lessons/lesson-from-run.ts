// Drafts a lesson from a recorded run. Groups the commands into steps and writes starter text for the author to edit.

import type { LabTime } from '../../base/ids';
import { LabError } from '../../base/lab-error';
import type { Command, LoggedCommand, RequestCommand } from '../../cluster/conductor/commands/command';
import { commandText } from '../../lab/runs/command-text';
import { type Run, runToJson } from '../../lab/runs/run-file';
import { commandToSteps } from './command-to-steps';
import { LESSON_FORMAT, type LessonFile, type LessonStage, MAX_STEPS } from './lesson-schema';

/** Commands share a lesson step if they are simultaneous, or of the same kind and less than this far apart. */
const PAUSE_US = 1_000_000;
const MAX_DESCRIBED_COMMANDS = 3;

/** Every step of the lesson shows the view `stage`. Throws LabError `no-lesson` if the run cannot be converted. */
export function lessonFromRun(run: Run, title = run.name ?? 'My lesson', stage: LessonStage = 'ring'): LessonFile {
  if (run.sessions !== undefined)
    throw new LabError(
      'no-lesson',
      'The page was reloaded during this run, but a lesson must start from a new cluster. Create one and repeat the steps there.',
    );
  const groups = groupCommands(run.commands);
  if (groups.length === 0)
    throw new LabError('no-lesson', 'This run has no commands. Put a value or kill a node first.');
  const end = Math.max(run.until ?? 0, (run.commands.at(-1)?.at ?? 0) + 2) - 1;
  return {
    format: LESSON_FORMAT,
    version: 3,
    name: nameFromTitle(title),
    title: title.slice(0, 80),
    about: 'Made from a run',
    part: 'My lessons',
    minutes: Math.max(1, Math.round(groups.length / 2)),
    config: runToJson(run).settings,
    seed: run.seed,
    steps: groups.map((group, i) => stepFromCommands(group, (groups[i + 1]?.[0]?.at ?? end) as LabTime, stage)),
    try: 'Continue experimenting with this cluster.',
  };
}

const nameFromTitle = (title: string): string =>
  title
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, '-')
    .slice(0, 60)
    .replace(/^-+|-+$/g, '') || 'my-lesson';

function groupCommands(commands: readonly LoggedCommand[]): readonly (readonly LoggedCommand[])[] {
  const groups: LoggedCommand[][] = [];
  for (const logged of commands) {
    const group = groups.at(-1);
    const last = group?.at(-1);
    const pause = logged.at - (last?.at ?? Number.NEGATIVE_INFINITY);
    if (pause === 0 || (last !== undefined && pause < PAUSE_US && commandKind(last) === commandKind(logged)))
      group?.push(logged);
    else groups.push([logged]);
  }
  const each = Math.ceil(groups.length / MAX_STEPS);
  return Array.from({ length: Math.ceil(groups.length / each) || 0 }, (_, i) =>
    groups.slice(i * each, (i + 1) * each).flat(),
  );
}

const commandKind = ({ command }: LoggedCommand): string =>
  command.kind === 'Request' ? command.request.op : command.kind;

function stepFromCommands(
  group: readonly LoggedCommand[],
  end: LabTime,
  stage: LessonStage,
): LessonFile['steps'][number] {
  const actions = group.flatMap(({ at, command }, i) => [
    ...(group[i - 1]?.at === at ? [] : [{ at: at / 1000 }]),
    ...commandToSteps(command),
  ]);
  const descriptions = group.slice(0, MAX_DESCRIBED_COMMANDS).map(({ command }) => describeCommand(command));
  const more = group.length - descriptions.length;
  const request = group.map(({ command }) => command).findLast((command) => command.kind === 'Request')
    ?.request.request;
  return {
    do: [...actions, { at: end / 1000 }],
    say: [...descriptions, ...(more === 0 ? [] : [`And ${more} more.`])].join(' '),
    show: request === undefined ? { stage } : { stage, request, panels: ['history'] },
  };
}

function describeCommand(command: Command): string {
  if (command.kind === 'Request') return describeRequest(command);
  const text = commandText(command);
  const node = command.kind === 'AddNode' ? command.member.id : 'node' in command ? command.node : undefined;
  if (node !== undefined && text.startsWith(node)) return `${text}.`; // do not capitalise a node name
  return `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;
}

function describeRequest({ request: { request, client, op } }: RequestCommand): string {
  const who = client === undefined ? 'A client' : `{${request}.client}`;
  if (op === 'get') return `${who} gets {${request}.key}: {${request}.values}.`;
  const what = op === 'put' ? `puts {${request}.value} under` : 'deletes';
  return `${who} ${what} {${request}.key}; the outcome is {${request}.outcome}.`;
}
