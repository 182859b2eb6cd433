// Turns the displayed run into a lesson. Steps come from the run and the user writes the text.

import { useEffect, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import { lessonFromRun } from '../../../../course/lessons/lesson-from-run';
import type { LessonFile } from '../../../../course/lessons/lesson-schema';
import { LESSON_STAGES } from '../../../../course/lessons/lesson-schema';
import { saveJson } from '../../../browser/download';
import { showError } from '../../../browser/toast';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { Input, Labelled } from '../../../components/fields';
import { toFileName } from '../../../format/file-name';
import { startLesson } from '../../../session/start-lesson';
import { useUiStore } from '../../../state/ui-store';
import { LinkField } from '../../laboratory/sharing/link-field';
import { lessonLink } from '../../laboratory/sharing/run-names-and-links';
import { useSharedRun } from '../../laboratory/sharing/use-shared-run';
import { changeDraft, useDraft } from './draft';
import { DraftStep } from './draft-step';

export function LessonEditorDialog({ onClose }: { readonly onClose: () => void }) {
  const draft = useDraft((state) => state.draft);
  return draft === undefined ? <DraftLoader onClose={onClose} /> : <LessonEditor draft={draft} onClose={onClose} />;
}

function DraftLoader({ onClose }: { readonly onClose: () => void }) {
  const shared = useSharedRun();
  const [error, setError] = useState<string>();
  useEffect(() => {
    if (shared.is === 'failed') setError(shared.message);
    if (shared.is !== 'ready') return;
    try {
      const stage = LESSON_STAGES.find((each) => each === useUiStore.getState().stage);
      useDraft.setState({ draft: lessonFromRun(shared.run, undefined, stage) });
    } catch (thrown) {
      setError(thrownMessage(thrown));
    }
  }, [shared]);
  return (
    <DialogFrame
      title="Create a lesson from this run"
      onClose={onClose}
      footer={<Button onClick={onClose}>Close</Button>}
    >
      {error !== undefined ? <p role="alert">{error}</p> : <p className="text-ink-2">Creating the draft…</p>}
    </DialogFrame>
  );
}

const draftFileText = (draft: LessonFile): string => `${JSON.stringify(draft, undefined, 2)}\n`;

function LessonEditor({ draft, onClose }: { readonly draft: LessonFile; readonly onClose: () => void }) {
  const renderTextField = (label: string, name: 'title' | 'about' | 'try') => (
    <Labelled label={label}>
      <Input
        value={draft[name]}
        onChange={(text) => changeDraft((now) => ({ ...now, [name]: text }))}
        className="h-8 font-sans"
      />
    </Labelled>
  );
  const preview = () => {
    onClose();
    startLesson(draftFileText(draft)).catch(showError);
  };
  const save = () => saveJson(draftFileText(draft), `${toFileName(draft.title, 'lesson')}.json`);
  return (
    <DialogFrame
      title="Create a lesson from this run"
      description="Each step plays with your text. Placeholders in braces are filled in from the run."
      wide
      onClose={onClose}
      footer={
        <>
          <Button look="link" className="mr-auto" onClick={() => useDraft.setState({ draft: undefined })}>
            Start over from the current run
          </Button>
          <Button onClick={save}>Download file</Button>
          <Button look="primary" onClick={preview}>
            Preview
          </Button>
        </>
      }
    >
      <div className="space-y-4">
        <div className="grid gap-3 sm:grid-cols-2">
          {renderTextField('Title', 'title')}
          {renderTextField('Summary', 'about')}
        </div>
        <ol aria-label="Steps" className="space-y-3">
          {draft.steps.map((step, place) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: steps are identified by index, and their inputs are stateless
            <DraftStep key={place} step={step} place={place} isLast={place === draft.steps.length - 1} />
          ))}
        </ol>
        {renderTextField('Follow-up task', 'try')}
        <LinkField {...lessonLink(JSON.stringify(draft))} />
      </div>
    </DialogFrame>
  );
}
