// A task is an exercise plus the overrides in its link, which may fix settings, limit actions and hide hints.
import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { ACTIONS, type Action } from '#laboratory/guidance/parts.ts';
import { type Settings, type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { EXERCISES, getExercise } from '../content/exercises/index';
import type { Exercise } from '../exercises/exercise';
import { createVariant, type Variant } from '../exercises/variant';
import { decodeCustomExercise } from './custom-exercise';

export const HIDEABLE = ['hints', 'last-hint', 'par', 'settings'] as const;
export type Hidden = (typeof HIDEABLE)[number];

export interface Task {
  /** The URL fragment that opens this task. */
  readonly link: string;
  readonly exercise: Exercise;
  readonly hides: readonly Hidden[];
  /** The id of the assignment that this task belongs to. */
  readonly assignment: string | undefined;
  /** The student's variant, if `exercise` was personalised for an assignment. */
  readonly personal: Variant | undefined;
}

const NOT_SETTINGS = ['exercise', 'allow', 'hide', 'definition', 'part-of', 'student'];

/**
 * Parses a URL fragment such as `exercise=two-truths&r=1&allow=cut&hide=hints,par`; other parameters are settings.
 * An assignment adds `part-of` (its id), `student` (the variant's seed) and, for a custom exercise, `definition`.
 * Returns undefined if it names no exercise. Throws LabError `no-such-exercise`, `bad-task` or `bad-config`.
 */
export function parseTaskLink(link: string): Task | undefined {
  const fields = new URLSearchParams(link.replace(/^#/, ''));
  const name = fields.get('exercise');
  if (name === null) return undefined;
  if (fields.has('definition') && EXERCISES.some((builtIn) => builtIn.name === name.trim()))
    throw new LabError('bad-task', `'${name}' is a built-in exercise. Give the custom exercise another name.`);
  const exercise = decodeCustomExercise(name, link) ?? getExercise(name.trim());
  const pinned = [...fields].filter(([field]) => !NOT_SETTINGS.includes(field));
  const allowed = fields.get('allow');
  const hides = parseList<Hidden>('hide', fields.get('hide') ?? '', HIDEABLE);
  const given: Exercise = {
    ...exercise,
    hints: hides.includes('last-hint') ? exercise.hints.slice(0, -1) : exercise.hints,
    settings: {
      ...exercise.settings,
      ...Object.fromEntries(pinned.map(([field, text]) => [field, parseSetting(text)])),
    },
    // With other settings or actions, a solution may need any part of the page.
    needs: pinned.length === 0 && allowed === null ? exercise.needs : undefined,
    actions: allowed === null ? exercise.actions : parseList<Action>('allow', allowed, ACTIONS),
  };
  const settings = settingsOf(given, 0);
  const student = fields.get('student');
  const personal = student === null ? undefined : createVariant(given, settings, student);
  return {
    link: fields.toString(),
    exercise: personal?.exercise ?? given,
    hides,
    assignment: fields.get('part-of') ?? undefined,
    personal,
  };
}

/** Like `parseTaskLink`, for a link that is known to name an exercise. */
export function requireTask(link: string): Task {
  const task = parseTaskLink(link);
  if (task === undefined) throw new Error(`broken invariant: no exercise leads to ${link}`);
  return task;
}

interface Changes {
  readonly actions: readonly Action[];
  readonly hides: readonly Hidden[];
  readonly settings: SettingsInput;
}

/** Builds a link to the exercise with these changes, omitting values that equal its defaults. */
export function taskLink({ link, exercise: { name } }: Task, { actions, hides, settings }: Changes): string {
  const fields = new URLSearchParams(link);
  const original = getExercise(name);
  const defaults = new Map<string, unknown>(Object.entries(settingsOf(original, 0)));
  const setUnlessDefault = (field: string, text: string, isDefault: boolean): void =>
    isDefault ? fields.delete(field) : fields.set(field, text);
  setUnlessDefault(
    'allow',
    actions.join(),
    ACTIONS.every((action) => actions.includes(action) === original.actions.includes(action)),
  );
  setUnlessDefault('hide', hides.join(), hides.length === 0);
  for (const [setting, value] of Object.entries(settings))
    setUnlessDefault(setting, String(value), defaults.get(setting) === value);
  return fields.toString().replaceAll('%2C', ',');
}

/** Returns the exercise's settings with the given choice applied. Throws LabError `bad-config`. */
export const settingsOf = ({ settings, choices }: Exercise, choice: number): Settings =>
  settingsFrom({ ...settings, ...choices?.[choice]?.settings }, 'in-process');

function parseSetting(text: string): unknown {
  const value = tryParseJson(text);
  return value === undefined ? text : value;
}

function parseList<Word extends string>(field: string, text: string, known: readonly Word[]): readonly Word[] {
  const words = text.split(/[\s,]+/).filter((word) => word !== '');
  return words.map((word) => {
    const found = known.find((each) => each === word.toLowerCase());
    if (found !== undefined) return found;
    throw new LabError(
      'bad-task',
      `This link has an unknown value: ${field}=${word}${didYouMean(word, known)}. Valid values: ${known.join(', ')}.`,
    );
  });
}
