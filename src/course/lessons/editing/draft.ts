// A lesson that is being edited. The editor changes the file in place, so the fields that it does not know are kept.

import { z } from 'zod';
import { textDigest } from '#base/sha256.ts';
import { parseJsonFile } from '#base/text/json-text.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import { type Run, runToJson, withClientsOwnContext } from '#simulator/lab/runs/run-file.ts';
import { parseLesson } from '../lesson';
import { appendCommands, emptyLesson, type Recording, TICK_US } from '../lesson-from-run';
import { type LessonFile, lessonSchema } from '../lesson-schema';
import { upgradeLesson } from '../upgrade-lesson';

const MAX_SOURCES = 20;

/** Whether the editor can show the value. Texts and lists may be empty or too long, as they are while one types. */
const isEditable = (value: unknown): value is LessonFile =>
  lessonSchema.safeParse(value).error?.issues.every(({ code }) => code === 'too_small' || code === 'too_big') ?? true;

/** The part of a run that the lesson already contains: its first `count` commands, up to `untilUs`. */
const sourceSchema = z.object({ count: z.int().min(0), digest: z.string(), untilUs: z.number() });
type Source = z.output<typeof sourceSchema>;

export const draftSchema = z.object({
  lesson: z.custom<LessonFile>(isEditable).transform(upgradeLesson<LessonFile>),
  /** The runs whose further actions are appended, oldest first. */
  sources: z.array(sourceSchema),
  /** The digest of the file that was last opened or previewed. */
  origin: z.string().optional(),
  /** Whether replacing the draft would lose the author's work. */
  isEdited: z.boolean(),
});
export type Draft = z.output<typeof draftSchema>;

/** Opens a file even if it has mistakes that the editor can show. Throws LabError `bad-lesson`. */
export function draftFromFile(text: string): Draft {
  const { value } = parseJsonFile(text, 'bad-lesson', 'Invalid lesson');
  if (!isEditable(value)) parseLesson(text); // throws the error, with its line

  return { lesson: upgradeLesson(value as LessonFile), sources: [], origin: textDigest(text), isEdited: false };
}

/** Throws LabError `no-lesson`. */
export const draftFromRun = (recording: Recording): Draft =>
  withNewActions({ lesson: emptyLesson(recording.run), sources: [], isEdited: false }, recording);

/**
 * Appends the actions that the draft lacks, if the run is one of its sources. A new draft that has only text so far
 * adopts the run's cluster. Throws LabError `no-lesson`.
 */
export function withNewActions(draft: Draft, recording: Recording): Draft {
  const { run } = recording;
  const source = sourceOf(draft, run);

  if (source === undefined) {
    if (draft.origin !== undefined || draft.lesson.steps.some((step) => step.do?.length)) return draft;

    const { config, seed } = emptyLesson(run);
    const start = { count: 0, digest: runDigest(run, 0), untilUs: TICK_US };
    return withNewActions({ ...draft, lesson: { ...draft.lesson, config, seed }, sources: [start] }, recording);
  }

  const commands = commandsOf(run).slice(source.count);
  if (commands.length === 0) return draft;

  const lesson = appendCommands(draft.lesson, recording, commands, source.untilUs);
  return withSource({ ...draft, lesson, sources: draft.sources.filter((each) => each !== source) }, run);
}

/** Records that the lesson contains all of the run so far. */
export function withSource(draft: Draft, run: Run): Draft {
  const count = commandsOf(run).length;
  const source = { count, digest: runDigest(run, count), untilUs: run.until ?? 0 };
  const others = draft.sources.filter(({ digest }) => digest !== source.digest);
  return { ...draft, sources: [...others, source].slice(-MAX_SOURCES) };
}

/** Records that the lesson contains only the run's first `count` commands, and ends at `untilUs`. */
export function withShorterSource(draft: Draft, run: Run, count: number, untilUs: number): Draft {
  const others = draft.sources.filter((each) => each.count < count || runDigest(run, each.count) !== each.digest);
  return { ...draft, sources: [...others, { count, digest: runDigest(run, count), untilUs }] };
}

/** Returns the longest source that the run continues. */
export const sourceOf = ({ sources }: Draft, run: Run): Source | undefined =>
  sources.toSorted((a, b) => b.count - a.count).find(({ count, digest }) => runDigest(run, count) === digest);

function runDigest(run: Run, count: number): string {
  const commands = commandsOf(run)
    .slice(0, count)
    .map(({ at, command }) => [at, commandText(command)]);
  return textDigest(
    JSON.stringify([run.seed, runToJson({ ...run, commands: [], sessions: undefined }).settings, commands]),
  );
}

/** Returns the run's commands as if the page had never been reloaded. */
export function commandsOf({ sessions, commands }: Run): readonly LoggedCommand[] {
  if (sessions === undefined) return commands;
  return [...sessions.flatMap((session) => session.commands), ...commands].map(withClientsOwnContext);
}
