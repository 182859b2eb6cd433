// The form that edits a draft lesson. Only a lesson without mistakes can be previewed or shared.

import { type ReactNode, useEffect, useRef, useState } from 'react';
import { textDigest } from '#base/sha256.ts';
import { countOf } from '#base/text/count-of.ts';
import { useAnnouncement } from '#laboratory/announcer/announcer.ts';
import { showError } from '#laboratory/browser/toast.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { startPlaying } from '#laboratory/playback/store.ts';
import { openRun } from '#laboratory/state/open-run.ts';
import { closeRun, labOf, useRuns } from '#laboratory/state/runs.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { type Draft, withSource } from '../../lessons/editing/draft';
import { type LessonTextField, withLessonText } from '../../lessons/editing/text-edits';
import { LessonShareDialog } from '../lessons/lesson-share-dialog';
import { leaveLesson, startLesson } from '../session/commands';
import { useRecordingRun } from '../state/lesson-draft';
import { lessonHash } from '../state/lesson-links';
import { DraftField, MistakeAt, Mistakes } from './draft-field';
import { DraftStep, textStepButton } from './draft-step';
import { changeLesson, recordResults, setDraft, undoEdit, useDraft } from './draft-store';
import { type DraftCheck, useDraftCheck } from './use-draft-check';

interface LessonEditorProps {
  readonly draft: Draft;
  readonly header: ReactNode;
  readonly onClose: () => void;
}

export function LessonEditor({ draft, header, onClose }: LessonEditorProps) {
  const { lesson } = draft;
  const { steps } = lesson;
  const check = useDraftCheck(lesson);
  const run = check.rehearsal?.run;
  const form = useRef<HTMLDivElement>(null);
  const [isSharing, setSharing] = useState(false);
  useEffect(() => recordResults(lesson, check.rehearsal?.steps ?? []), [lesson, check.rehearsal]);

  if (isSharing && check.isValid)
    return (
      <LessonShareDialog text={JSON.stringify(lesson)} title={lesson.title} onClose={() => setSharing(false)}>
        <Button onClick={() => setSharing(false)}>Back to the editor</Button>
      </LessonShareDialog>
    );

  const preview = (step: number) => {
    onClose();
    if (run !== undefined) previewDraft(draft, run, step).catch(showError);
  };
  const record = () => {
    onClose();
    if (run !== undefined) recordActions(draft, run).catch(showError);
  };
  const showMistake = () => {
    const message = form.current?.querySelector('[data-mistake]');
    message?.parentElement?.querySelector<HTMLElement>(':scope > [data-field], [type=radio]')?.focus();
    message?.scrollIntoView({ block: 'center' });
  };
  const renderField = (field: LessonTextField, label: string) => (
    <DraftField
      field={field}
      label={label}
      value={lesson[field]}
      onChange={(text) => changeLesson((now) => withLessonText(now, field, text))}
    />
  );

  return (
    <DialogFrame
      title="Lesson editor"
      description="Each action in the cluster becomes a step. This browser keeps your draft."
      wide
      onClose={onClose}
      footer={
        <>
          <DraftStatus check={steps.length > 0 ? check : { ...check, mistakes: [] }} onShowMistake={showMistake} />
          <Button {...(steps.length === 0 && { look: 'primary' })} disabled={run === undefined} onClick={record}>
            Add actions
          </Button>
          <Button disabled={!check.isValid} onClick={() => preview(0)}>
            Preview
          </Button>
          <Button look="primary" disabled={!check.isValid} onClick={() => setSharing(true)}>
            Share or embed
          </Button>
        </>
      }
    >
      <Mistakes value={check.mistakes}>
        <div ref={form} className="space-y-3">
          {header}
          <div className="grid gap-3 sm:grid-cols-2">
            {renderField('title', 'Title')}
            {renderField('about', 'Objective')}
          </div>
          <Button look="link" className="text-xs" {...textStepButton(steps, 0)}>
            Add a text step at the start
          </Button>
          <ol aria-label="Steps" className="space-y-3">
            {steps.map((step, index) => (
              <DraftStep
                // biome-ignore lint/suspicious/noArrayIndexKey: steps are identified by index, and their inputs are controlled
                key={index}
                {...{ steps, step, index }}
                played={check.rehearsal?.steps[index]}
                onPreview={check.isValid ? preview : undefined}
              />
            ))}
          </ol>
          {steps.length === 0 ? (
            <p>
              There are no steps yet. Choose “Add actions”, then put a value or crash a node. For other settings, start
              with Cluster → New cluster.
            </p>
          ) : (
            <MistakeAt place="" />
          )}
          {renderField('takeaway', 'Takeaway (optional)')}
          {renderField('try', 'Follow-up task, for which students get the cluster (optional)')}
        </div>
      </Mistakes>
    </DialogFrame>
  );
}

function DraftStatus({ check, onShowMistake }: { readonly check: DraftCheck; readonly onShowMistake: () => void }) {
  const undoable = useDraft((state) => state.undoable?.at(-1));
  const { mistakes, rehearsal } = check;
  const isUnfinished = mistakes.every(({ isBlank }) => isBlank);

  const todo = `${isUnfinished ? 'Fill in' : 'Fix'} ${countOf(mistakes.length, isUnfinished ? 'field' : 'mistake')} to share`;
  useAnnouncement(mistakes.length > 0 ? `${todo}.` : undefined, 'routine');

  return (
    <p className="flex min-h-4 flex-1 flex-wrap gap-x-3 text-xs text-ink-2 max-sm:basis-full">
      {undoable !== undefined && (
        <span>
          <span role="status">{undoable.what}</span>{' '}
          <Button look="link" onClick={undoEdit}>
            Undo
          </Button>
        </span>
      )}
      {mistakes.length > 0 && (
        <Button look="link" className={isUnfinished ? '' : 'text-bad!'} onClick={onShowMistake}>
          {todo}
        </Button>
      )}
      {mistakes.length === 0 && rehearsal === undefined && 'Checking…'}
    </p>
  );
}

/** Plays the lesson at the students' address. Actions after its end are appended to the draft. */
async function previewDraft(draft: Draft, run: Run, step: number): Promise<void> {
  const text = JSON.stringify(draft.lesson);

  setDraft({ ...withSource(draft, run), origin: textDigest(text) });
  if (await startLesson(text, { step, hash: lessonHash(text) })) replaceRecordingRun(undefined);
}

/** Hands the teacher the lesson's cluster as its last step leaves it. */
async function recordActions(draft: Draft, run: Run): Promise<void> {
  setDraft({ ...withSource(draft, run), isEdited: true });
  leaveLesson();
  if (!(await openRun(run, { name: draft.lesson.title || 'Lesson', onShow: replaceRecordingRun }))) return;

  startPlaying(labOf(useRuns.getState().shown));
}

function replaceRecordingRun(run: string | undefined): void {
  const previous = useRecordingRun.getState();
  useRecordingRun.setState(run, true);
  if (previous !== undefined) closeRun(previous);
}
