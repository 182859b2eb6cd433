// The teacher's draft lesson. The browser's tabs share it.

import { create } from 'zustand';
import { textDigest } from '#base/sha256.ts';
import { countOf } from '#base/text/count-of.ts';
import {
  type Draft,
  draftFromFile,
  draftFromRun,
  draftSchema,
  sourceOf,
  withNewActions,
} from '../../lessons/editing/draft';
import { withoutUnsentSelections } from '../../lessons/editing/step-edits';
import { withRecordedResults } from '../../lessons/editing/ticked-answers';
import type { Recording } from '../../lessons/lesson-from-run';
import type { LessonFile, StepFile } from '../../lessons/lesson-schema';
import type { NarratedStep } from '../../lessons/narrate-lesson';
import { storedLessonDraft } from '../state/lesson-draft';

const MAX_UNDOABLE = 50;

interface Edit {
  readonly what: string;
  readonly before: LessonFile;
}

interface DraftState {
  readonly draft: Draft | undefined;
  /** Replaces the draft once the teacher agrees. */
  readonly replacement?: Draft | undefined;
  /** Oldest first. Typing clears the list, so that undoing never discards typed text. */
  readonly undoable?: readonly Edit[] | undefined;
}

const readState = (): DraftState => ({ draft: draftSchema.safeParse(storedLessonDraft.value).data });

export const useDraft = create<DraftState>()(readState);

storedLessonDraft.useValue.subscribe((stored) => {
  if (stored !== useDraft.getState().draft) useDraft.setState(readState(), true);
});
storedLessonDraft.offerDisplaced('draft lesson');

export function setDraft(draft: Draft, undoable?: DraftState['undoable']): void {
  useDraft.setState({ draft, undoable }, true);
  storedLessonDraft.set(draft);
}

/** A change with a description, `what`, can be undone. */
export function changeLesson(change: (lesson: LessonFile) => LessonFile, what?: string): void {
  const { draft, undoable = [] } = useDraft.getState();
  if (draft === undefined) return;

  const before = draft.lesson;
  const edits = what === undefined ? [] : [...undoable, { what, before }].slice(-MAX_UNDOABLE);
  setDraft({ ...draft, lesson: change(before), isEdited: true }, edits);
}

/** Records the results of newly ticked answers. That is not an edit, so it neither adds to nor clears the undo list. */
export function recordResults(lesson: LessonFile, played: readonly NarratedStep[]): void {
  const { draft, undoable } = useDraft.getState();
  const recorded = withRecordedResults(lesson, played);
  if (draft?.lesson === lesson && recorded !== lesson) setDraft({ ...draft, lesson: recorded }, undoable);
}

export function undoEdit(): void {
  const { draft, undoable = [] } = useDraft.getState();
  const last = undoable.at(-1);
  if (draft === undefined || last === undefined) return;

  setDraft({ ...draft, lesson: last.before, isEdited: true }, undoable.slice(0, -1));
}

export const setStep = (index: number, step: StepFile, what?: string): void =>
  changeLesson((lesson) => ({ ...lesson, steps: lesson.steps.with(index, step) }), what);

/** Returns the props of a button that replaces the steps with the result of an edit, unless that is impossible. */
export const editButton = (steps: readonly StepFile[] | undefined, what: string) => ({
  disabled: steps === undefined,
  onClick: () => steps && changeLesson((lesson) => ({ ...lesson, steps: withoutUnsentSelections(steps) }), what),
});

/** Asks first if the current draft has been edited. */
export function replaceDraft(replacement: Draft): void {
  if (useDraft.getState().draft?.isEdited) useDraft.setState({ replacement });
  else setDraft(replacement);
}

/** Opens a lesson file, unless the draft already comes from it. Returns whether it does. Throws a LabError. */
export function editLesson(text: string): boolean {
  const { draft } = useDraft.getState();
  const isDraft = draft?.origin === textDigest(text) || JSON.stringify(draft?.lesson) === text;

  if (!isDraft) replaceDraft(draftFromFile(text));
  return isDraft;
}

/** Appends the run's new actions, or starts a draft if there is none to keep. Throws LabError `no-lesson`. */
export function takeActions(recording: Recording): void {
  const { draft } = useDraft.getState();
  if (draft === undefined || isSuperseded(draft, recording)) {
    setDraft(draftFromRun(recording));
    return;
  }

  const next = withNewActions(draft, recording);
  const added = next.lesson.steps.length - draft.lesson.steps.length;
  if (added > 0) setDraft(next, [{ what: `Added ${countOf(added, 'step')} at the end.`, before: draft.lesson }]);
  else if (next !== draft) setDraft(next);
}

/** Whether the teacher has recorded in another cluster, without ever touching the draft. */
const isSuperseded = (draft: Draft, { run }: Recording): boolean =>
  !draft.isEdited && draft.origin === undefined && run.commands.length > 0 && sourceOf(draft, run) === undefined;
