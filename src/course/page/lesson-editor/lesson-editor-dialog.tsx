// Opens the lesson editor on the displayed lesson, or on the draft with the displayed run's new actions.

import { type ReactNode, useEffect, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { Alert } from '#laboratory/components/alert.tsx';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { useLab } from '#laboratory/context/lab-context.tsx';
import { capturePageRun } from '#laboratory/playback/capture.ts';
import { useHeldClock } from '#laboratory/playback/store.ts';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { hasInitialDiskData } from '#simulator/lab/runs/run-file.ts';
import { commandsOf, type Draft, sourceOf } from '../../lessons/editing/draft';
import type { Recording } from '../../lessons/lesson-from-run';
import { LESSON_STAGES } from '../../lessons/lesson-schema';
import { downloadLesson } from '../lessons/lesson-share-dialog';
import { shownLesson } from '../session/commands';
import { editLesson, setDraft, takeActions, useDraft } from './draft-store';
import { LessonEditor } from './lesson-editor';
import { LessonSources } from './lesson-sources';

interface Opened {
  /** Undefined while a lesson drives the cluster. */
  readonly recording?: Recording | undefined;
  readonly error?: string;
}

export function LessonEditorDialog({ onClose }: { readonly onClose: () => void }) {
  const opened = useOpenedDraft();
  const { draft, replacement } = useDraft();

  const frame = (content: ReactNode) => (
    <DialogFrame title="Lesson editor" wide onClose={onClose}>
      {content}
    </DialogFrame>
  );
  if (opened === undefined) return frame(<p className="text-ink-2">Preparing the draft…</p>);

  const note = opened.error ?? (draft && opened.recording && runNote(draft, opened.recording));
  const header = (
    <>
      <LessonSources recording={opened.recording} />
      <Alert text={note} className="mt-3 rounded-md bg-raised px-3 py-2" />
    </>
  );

  if (draft === undefined) return frame(header);
  if (replacement !== undefined) return <ReplaceDialog draft={draft} replacement={replacement} />;
  return <LessonEditor draft={draft} header={header} onClose={onClose} />;
}

/** Also pauses the cluster, so that the time spent typing does not become part of the lesson. */
function useOpenedDraft(): Opened | undefined {
  const lab = useLab();
  const [opened, setOpened] = useState<Opened>();

  useEffect(() => {
    let isOpen = true;

    void openDraft(lab).then((result) => {
      if (isOpen) setOpened(result);
    });

    return () => {
      isOpen = false;
      useDraft.setState({ replacement: undefined, undoable: undefined });
    };
  }, [lab]);
  useHeldClock(lab, 'lesson-editor', opened?.recording !== undefined);

  return opened;
}

async function openDraft(lab: ObservableLab): Promise<Opened> {
  try {
    const lesson = shownLesson();
    const continuesDraft = lesson === undefined || editLesson(lesson.text);
    if (useScreen.getState().guide !== undefined) return {};

    const run = await capturePageRun(lab);
    if (hasInitialDiskData(run))
      return {
        error:
          'This cluster has data whose history is no longer stored. To record actions, choose Cluster → New cluster… first.',
      };

    const stage = LESSON_STAGES.find((each) => each === useUiStore.getState().stage) ?? 'ring';
    const recording = { run, requests: lab.view('requests').recent, stage };
    if (continuesDraft) takeActions(recording);
    return { recording };
  } catch (thrown) {
    return { error: thrownMessage(thrown) };
  }
}

function runNote(draft: Draft, { run }: Recording): string | undefined {
  if (commandsOf(run).length === 0 || shownLesson() !== undefined) return undefined;
  if (sourceOf(draft, run) === undefined)
    return 'This draft has its own cluster, so the actions of the current run are not part of it.';
  if (run.sessions === undefined) return undefined;
  return 'Reloading the page restarted the nodes. The lesson leaves that out, so check the result of any later action.';
}

function ReplaceDialog({ draft: { lesson }, replacement }: { readonly draft: Draft; readonly replacement: Draft }) {
  const keep = () => useDraft.setState({ replacement: undefined });

  return (
    <DialogFrame
      title="Replace your draft?"
      onClose={keep}
      footer={
        <>
          <Button className="mr-auto" onClick={() => downloadLesson(JSON.stringify(lesson), lesson.title)}>
            Download my draft
          </Button>
          <Button onClick={keep}>Keep my draft</Button>
          <Button look="primary" onClick={() => setDraft(replacement)}>
            Replace
          </Button>
        </>
      }
    >
      <p className="wrap-anywhere">
        This browser keeps one draft. Replacing “{lesson.title}” erases its steps and text. Links that you have shared
        keep working.
      </p>
    </DialogFrame>
  );
}
