// Dialog for sharing the displayed run as a link, file, embed or picture, or saving the run in this browser.

import { type ReactNode, useState } from 'react';
import { STAGE_NAMES, STAGES } from '#base/view-names.ts';
import { type Run, serialiseRun, type ViewChange } from '#simulator/lab/runs/run-file.ts';
import { saveRun } from '#simulator/lab/runs/saved-runs.ts';
import { pageUrl } from '../browser/address';
import { saveJson } from '../browser/download';
import { showError } from '../browser/toast';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Input, Labelled, Select } from '../components/fields';
import { SegmentedControl } from '../components/segmented-control';
import { useViewSelector } from '../context/lab-context';
import { useProductList } from '../context/products';
import { useScreenSlots } from '../context/screen-slots';
import { useNarration } from '../context/use-narration';
import { clockText } from '../format/numbers';
import { useGuidance } from '../guidance/guidance';
import { SaveImageButtons } from '../image-export/save-image-buttons';
import { useScreen } from '../screen/use-screen';
import { requestPersistence } from '../state/persistent-storage';
import { shownRun, useRuns } from '../state/runs';
import { useUiStore } from '../state/ui-store';
import { type EmbedContent, EmbedForm, SHARE_FORMATS } from './embed-form';
import { ExportMenu } from './export-menu';
import { LinkField } from './link-field';
import { defaultRunName, runFileName, runLink } from './run-names-and-links';
import { UnansweredNotice } from './unanswered-notice';
import { type CapturedRun, useSharedRun } from './use-shared-run';

interface ShareDialogProps {
  /** Returns the dialog that saves the run as slides. It draws the views, which this folder must not import. */
  readonly slidesDialog: (run: Run) => ReactNode;
  readonly onClose: () => void;
}

export function ShareDialog({ slidesDialog, onClose }: ShareDialogProps) {
  const { ShareDialog: TourDialog } = useScreenSlots();
  const isTour = useGuidance(({ tour }) => tour !== undefined);
  const runDialog = <RunShareDialog {...{ slidesDialog, onClose }} />;

  return isTour && TourDialog ? <TourDialog {...{ runDialog, onClose }} /> : runDialog;
}

function RunShareDialog({ slidesDialog, onClose }: ShareDialogProps) {
  const { shared, runOn } = useSharedRun();
  if (shared.is === 'ready')
    return <SharedRunDialog captured={shared} onRunOn={runOn} {...{ slidesDialog, onClose }} />;
  return (
    <DialogFrame title="Share this run" onClose={onClose} footer={<Button onClick={onClose}>Close</Button>}>
      {shared.is === 'failed' ? <p role="alert">{shared.message}</p> : <p className="text-ink-2">Preparing the run…</p>}
    </DialogFrame>
  );
}

/** Offers the displayed task before its run. */
function embedContents(run: Run): [EmbedContent, ...EmbedContent[]] {
  const content = { ...runLink(run), label: 'Run', title: run.name ?? 'run' };
  const task = useGuidance.getState().task?.embed;
  if (task === undefined) return [content];

  return [{ label: task.label, title: task.title, address: pageUrl(task.hash), note: undefined }, content];
}

const STARTS = [
  { value: 'beginning', label: 'From the beginning' },
  { value: 'moment', label: 'At this moment' },
] as const;

/** The key and the view stay selected. A selected node or request would distract from the story. */
function fromBeginning({ shown: { key, keys, stage, figure } = {}, ...run }: Run): Run {
  return { ...run, shown: { key, keys, stage, figure, tab: 'story', fromStart: true } };
}

const AS_SHOWN = 'as shown';
const VIEW_CHOICES = [
  [AS_SHOWN, 'The views as shown'] as const,
  ...STAGES.map((stage) => [stage, `Only ${STAGE_NAMES[stage]}`] as const),
];

/** A moment that the user is looking at in another view than it had keeps that view, and so its caption. */
function defaultChoiceAt(run: Run, views: readonly ViewChange[]): string {
  const { at = Number.POSITIVE_INFINITY, stage = 'ring', figure } = run.shown ?? {};
  const recorded = views.findLast((view) => view.at < at) ?? views[0];
  return recorded?.stage === stage && (stage !== 'ring' || recorded.figure === figure) ? AS_SHOWN : stage;
}

/** A list of views fixes the recipient's captions, so a run that was shown in one view gets none. */
function withViews(run: Run, choice: string, views: readonly ViewChange[]): Run {
  if (choice !== AS_SHOWN) return { ...run, shown: { ...run.shown, stage: choice } };
  return views.length > 1 ? { ...run, shown: { ...run.shown, views } } : run;
}

interface SharedRunDialogProps extends ShareDialogProps {
  readonly captured: CapturedRun;
  readonly onRunOn: () => Promise<void>;
}

function SharedRunDialog({
  captured: { run, sketch, unanswered, views },
  onRunOn,
  slidesDialog,
  onClose,
}: SharedRunDialogProps) {
  const [start, setStart] = useState<'beginning' | 'moment'>('beginning');
  const [chosenView, setViewChoice] = useState<string>();
  const viewChoice = chosenView ?? (start === 'moment' ? defaultChoiceAt(run, views) : AS_SHOWN);
  const [wantsSlides, setWantsSlides] = useState(false);
  const isGuided = useScreen(({ guide }) => guide !== undefined); // it has a handout instead
  const isOwnRun = useScreen(({ shows }) => shows.mechanisms) && !isGuided; // not in the course or an embed
  const shareLinks = useProductList('shareLinks');
  const [format, setFormat] = useState<'link' | 'embed'>('link');
  const [typed, setTyped] = useState('');
  const [defaultName] = useState(() => shownRun(useRuns.getState())?.name ?? defaultRunName());
  const [saved, setSaved] = useState<string>();
  const [isSaving, setSaving] = useState(false);

  const name = typed.trim();
  const opened = start === 'beginning' ? fromBeginning(run) : run;
  const named = { ...withViews(opened, viewChoice, isGuided ? [] : views), name: name === '' ? defaultName : name };
  const saveInBrowser = async () => {
    setSaving(true); // prevent a double click from saving twice
    requestPersistence();
    await saveRun(named, sketch).then(() => setSaved(named.name), showError);
    setSaving(false);
  };

  if (wantsSlides) return slidesDialog(named);

  const opening =
    start === 'beginning'
      ? 'Recipients press Play, watch the run with its captions, and can then take over.'
      : `Recipients open the run at ${clockText(sketch.at)} and can continue from there.`;

  return (
    <DialogFrame
      title="Share this run"
      description={format === 'link' ? opening : 'Paste the code into a course page, a blog post or a slide.'}
      onClose={onClose}
      footer={
        <>
          <p role="status" className="basis-full text-xs text-ink-2 empty:sr-only">
            {saved !== undefined && 'To reopen it, choose it under Runs, beside the clock.'}
          </p>
          {!isGuided && <Button onClick={() => setWantsSlides(true)}>Save as slides…</Button>}
          <Button onClick={() => saveJson(serialiseRun(named), runFileName(named.name))}>Download file</Button>
          <Button disabled={isSaving || saved === named.name} onClick={() => void saveInBrowser()}>
            {saved === named.name ? 'Saved' : 'Save in this browser'}
          </Button>
        </>
      }
    >
      <div className="space-y-4">
        <UnansweredNotice requests={unanswered} onRunOn={onRunOn} />
        <div className="flex flex-wrap gap-2">
          <SegmentedControl label="Share as" value={format} options={SHARE_FORMATS} onChange={setFormat} />
          <SegmentedControl label="Opens" value={start} options={STARTS} onChange={setStart} />
        </div>
        <div className="grid gap-3 sm:grid-cols-[1fr_auto]">
          <Labelled label="Name">
            <Input value={typed} placeholder={defaultName} maxLength={100} onChange={setTyped} />
          </Labelled>
          <Labelled label="Shows">
            <Select value={viewChoice} options={VIEW_CHOICES} onChange={setViewChoice} />
          </Labelled>
          {viewChoice === AS_SHOWN && !isGuided && (
            <p className="-mt-2 text-xs text-ink-2 sm:col-span-2">
              Views are recorded only while the run plays. A brief visit during a pause is left out.
            </p>
          )}
        </div>
        {format === 'embed' ? (
          <EmbedForm contents={embedContents(named)} />
        ) : (
          <>
            <div data-focus-first>
              <LinkField {...runLink(named)} />
            </div>
            <div className="flex flex-wrap items-center justify-between gap-2">
              <ExportMenu name={named.name} />
              <PictureButtons />
            </div>
          </>
        )}
        {isOwnRun &&
          shareLinks.map(({ lead, label, open }) => (
            <p key={label} className="text-ink-2">
              {lead}{' '}
              <Button look="link" onClick={open}>
                {label}
              </Button>
              .
            </p>
          ))}
      </div>
    </DialogFrame>
  );
}

/** Saves the view that is on the stage. */
function PictureButtons() {
  const at = useViewSelector((shown) => shown.at);
  const stage = useUiStore((ui) => ui.stage);
  const key = useUiStore((ui) => (ui.stage === 'versions' ? ui.selectedKey || undefined : undefined));
  const caption = useNarration(({ current }) => current?.text);
  const [isDrawn] = useState(() => document.querySelector(`[data-diagram="${stage}"]`) !== null);
  if (!isDrawn) return <p className="text-ink-2">To save a picture, first open a view that shows one.</p>;

  return (
    <p className="flex items-center gap-2">
      <span className="text-ink-2">Picture of {STAGE_NAMES[stage]}</span>
      <SaveImageButtons
        diagram={stage}
        caption={caption}
        name={`${stage}${key === undefined ? '' : ` of ${key}`} at ${clockText(at)}`}
      />
    </p>
  );
}
