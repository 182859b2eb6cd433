// Keeps the draft lesson in step with an Undo or a Redo in a run whose actions it has recorded.

import { LabError } from '#base/lab-error.ts';
import type { UndoFollower } from '#laboratory/actions/undo-choice.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import { useRuns } from '#laboratory/state/runs.ts';
import { isEqual } from '#laboratory/state/work-document.ts';
import type { CommandRange, LabState } from '#simulator/lab/browser-session/lab-state.ts';
import { type Run, withoutLastCommands } from '#simulator/lab/runs/run-file.ts';
import { storedLessonDraft, useRecordingRun } from './lesson-draft';

type StoredDraft = typeof storedLessonDraft.value;

const FOLLOWED = 'Your draft lesson no longer has this action.';
const NOT_FOUND = 'Your draft lesson has no step with exactly this action.';

export const DRAFT_FOLLOWER: UndoFollower = { planUndo: planDraftUndo, onRedo: redoInDraft };

/** The drafts around an Undo, by the state to which its Redo returns. */
const undoneDrafts = new WeakMap<LabState, { readonly before: StoredDraft; readonly after: StoredDraft }>();

/**
 * Resolves to a function that takes the action out of the draft, and returns a note if the draft had recorded it. In the
 * lesson's own cluster, which must stay as the lesson leaves it, rejects with LabError `not-allowed` if the draft cannot
 * follow.
 */
async function planDraftUndo(present: LabState, { from, to }: CommandRange) {
  if ((await storedLessonDraft.refresh()).lesson === undefined) return undefined;

  const [{ draftSchema }, { withoutUndoneActions }] = await withChunkRetry(() =>
    Promise.all([import('../../lessons/editing/draft'), import('../../lessons/editing/undone-actions')]),
  );
  const shorten = (stored: StoredDraft) => {
    const draft = draftSchema.safeParse(stored).data;
    return draft && withoutUndoneActions(draft, wholeRun(present), to - from);
  };

  const isOwnCluster = useRecordingRun.getState() === useRuns.getState().shown;
  if (isOwnCluster && shorten(storedLessonDraft.value)?.isComplete === false)
    throw new LabError('not-allowed', `${NOT_FOUND} Change that step in the editor, and choose “Add actions” again.`);

  return (): string | undefined => {
    const before = storedLessonDraft.value; // the teacher may have typed while the run was replayed
    const shortened = shorten(before);
    if (shortened === undefined) return undefined;

    undoneDrafts.set(present, { before, after: shortened.draft });
    storedLessonDraft.set(shortened.draft);
    return shortened.isComplete ? FOLLOWED : NOT_FOUND;
  };
}

/** If the draft has changed since the Undo, it stays, and the editor appends the action like a new one. */
function redoInDraft(state: LabState): void {
  const { before, after } = undoneDrafts.get(state) ?? {};
  if (before !== undefined && isEqual(storedLessonDraft.value.lesson, after?.lesson)) storedLessonDraft.set(before);
}

/** The journal has the sessions before a reload even if their history has not been replayed yet. */
const wholeRun = ({ run, source }: LabState): Run =>
  source === undefined ? run : { ...run, sessions: source.sessions.map(withoutLastCommands) };
