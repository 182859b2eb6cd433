// Saves the story as slides, each with its picture. Like a handout, the browser prints them.
import { type RefObject, useEffect, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { parseStage } from '../../../../base/view-names';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { endOfRun, type Run } from '../../../../lab/runs/run-file';
import { showError } from '../../../browser/toast';
import { usePageTitle } from '../../../browser/use-page-title';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { Checkbox } from '../../../components/fields';
import { useActions, useLab } from '../../../context/lab-context';
import { currentNodes } from '../../../context/nodes';
import { countText } from '../../../format/numbers';
import { storageNode } from '../../../selectors/subject';
import { OnSlide } from '../../../session/use-screen';
import { useStoryStore } from '../../../state/story-store';
import { type UiState, useUiStore } from '../../../state/ui-store';
import { withoutHistoryEntry } from '../../../state/view-history';
import { StageView } from '../../../views/stage-view';
import { useKeyModel } from '../../../views/versions/use-key-model';
import { VersionGraph } from '../../../views/versions/version-graph';
import { elementToSvg, toSvgBlob } from '../image-export/element-to-svg';
import { keyOfCaption, viewOfBeat } from '../story/recorded-views';
import { StoryFeed } from '../story/story-feed';
import { SlidePage } from './slide-page';
import { planSlides, type Scene, type Slide, scenesOf } from './slide-plan';

const LABELS = { title: 'Title: ', caption: '', versions: 'Version graph: ', summary: 'Summary: ' } as const;

/** What the picture of a slide is about. */
type Subject = Pick<UiState, 'stage' | 'selectedKey' | 'selectedNode'>;

function planDeck(run: Run, lab: ObservableLab) {
  const { selectedKey, selectedNode, showsEveryStep } = useUiStore.getState();
  const { views, stage: fixed = 'ring' } = run.shown ?? {};
  const cluster = { view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config };
  const node =
    fixed === 'storage' ? storageNode(cluster, { node: selectedNode, key: selectedKey }, false) : selectedNode;
  const until = endOfRun(run);

  const feed = new StoryFeed(lab.trace);
  feed.recording = views && { views, until };
  feed.followsRequests = true;
  feed.catchUp(selectedKey);
  const all = feed.captions({ view: fixed, node }, showsEveryStep ? 'every-step' : 'key-moments');
  const beats = all.filter(({ at }) => at <= until);

  const subjectOf = (slide: Slide): Subject | undefined => {
    if (slide.kind === 'title') return undefined;

    // The summary is about the replicas, which the Ring shows.
    const recorded = slide.kind === 'summary' ? undefined : views && viewOfBeat(views, slide.beat, lab.trace);
    const view = views === undefined ? { stage: fixed, node } : recorded;
    const key = keyOfCaption(slide.beat, beats) ?? selectedKey;
    return { stage: parseStage(view?.stage) ?? 'ring', selectedNode: view?.node, selectedKey: key };
  };

  // With Versions open, the caption's own slide has the graph.
  const slides = planSlides(run.name ?? '', beats, lab.trace, lab.now()).filter(
    (slide) => slide.kind !== subjectOf(slide)?.stage,
  );
  return { slides, subjectOf };
}

export function SlidesDialog({ run, onClose }: { readonly run: Run; readonly onClose: () => void }) {
  const lab = useLab();
  const { name = '' } = run;
  const [{ slides, subjectOf }] = useState(() => planDeck(run, lab));
  const [unticked, setUnticked] = useState<readonly Slide[]>([]);
  const { canvas, drawing, drawn, print } = usePrinting(name, subjectOf);
  const chosen = slides.filter((slide) => !unticked.includes(slide));
  const isDrawing = drawing !== undefined;

  return (
    <DialogFrame
      wide
      title="Save as slides"
      description="Each ticked caption becomes a page. In the print dialog, choose Save as PDF and, if it asks, Landscape."
      onClose={onClose}
      footer={
        <>
          <p role="status" className="mr-auto text-ink-2">
            {isDrawing && `Drawing slide ${chosen.indexOf(drawing) + 1} of ${chosen.length}…`}
          </p>
          <Button look="primary" disabled={isDrawing || chosen.length === 0} onClick={() => void print(chosen)}>
            Print {countText(chosen.length, 'slide')}
          </Button>
        </>
      }
    >
      {slides.length === 0 && <p>This run has no captions yet. Send a request or inject a fault first.</p>}
      {scenesOf(slides).map((scene, number) => (
        <SceneChoice
          key={slides.indexOf(scene[0])}
          {...{ scene, number, unticked }}
          isDisabled={isDrawing}
          onChange={setUnticked}
        />
      ))}
      {createPortal(
        <div data-slides="">
          {drawn.length > 0 && <style>{PAGE_STYLE}</style>}
          {isDrawing && (
            <OnSlide value>
              <div ref={canvas} inert className={CANVAS_CLASS} style={CANVAS_SIZE}>
                {drawing.kind === 'versions' ? (
                  <Graph name={drawing.key} />
                ) : (
                  <StageView stage={subjectOf(drawing)?.stage ?? 'ring'} />
                )}
              </div>
            </OnSlide>
          )}
          {drawn.map(({ slide, url }, i) => (
            <SlidePage key={slides.indexOf(slide)} {...{ slide, url }} runName={name} number={i + 1} />
          ))}
        </div>,
        document.body,
      )}
    </DialogFrame>
  );
}

interface SceneChoiceProps {
  readonly scene: Scene;
  readonly number: number;
  readonly unticked: readonly Slide[];
  readonly isDisabled: boolean;
  readonly onChange: (unticked: readonly Slide[]) => void;
}

function SceneChoice({ scene, number, unticked, isDisabled, onChange }: SceneChoiceProps) {
  const toggle = (slides: readonly Slide[]) => ({
    checked: slides.some((slide) => !unticked.includes(slide)),
    onChange: (isTicked: boolean) =>
      onChange(isTicked ? unticked.filter((each) => !slides.includes(each)) : [...unticked, ...slides]),
  });

  return (
    <fieldset
      disabled={isDisabled}
      className="grid items-start border-line py-1 not-first:border-t sm:grid-cols-[7rem_1fr]"
    >
      {scene[0].kind === 'caption' && (
        <Checkbox className="gap-2 py-1 font-semibold" {...toggle(scene)}>
          Scene {number}
        </Checkbox>
      )}
      <div className="sm:col-start-2">
        {scene.map((slide) => (
          <Checkbox key={scene.indexOf(slide)} className="gap-2 py-1 wrap-anywhere" {...toggle([slide])}>
            {LABELS[slide.kind]}
            {slide.text}
          </Checkbox>
        ))}
      </div>
    </fieldset>
  );
}

/** A browser that ignores this prints on the paper that the user chooses. */
const PAGE_STYLE = '@page { size: 320mm 180mm; margin: 0 }';

/** The pictures are drawn off screen, so that they do not depend on the window's size. */
const CANVAS_SIZE = { width: 1120, height: 540 };
const CANVAS_CLASS =
  'fixed top-0 right-full flex flex-col bg-stage [container-type:size] **:animate-none! **:transition-none! **:data-heartbeat:hidden';

function Graph({ name }: { readonly name: string }) {
  const { model, wholeValueOf } = useKeyModel(name);
  return (
    <div data-diagram="versions" className="flex h-full flex-col">
      <VersionGraph
        {...{ model, wholeValueOf }}
        room={CANVAS_SIZE}
        isBrief
        comparison={undefined}
        picked={[]}
        onPick={() => undefined}
      />
    </div>
  );
}

/** A view measures its room, draws its cards, and then its messages. Each takes a frame. */
const FRAMES_TO_DRAW = 3;

/** Merkle and Storage first have to inspect a replay of the run, which ends in a result or in a problem. */
async function waitUntilDrawn(canvas: RefObject<HTMLElement | null>): Promise<void> {
  for (let frames = 0; frames < FRAMES_TO_DRAW; ) {
    await new Promise(requestAnimationFrame);
    const isLoading = canvas.current?.childElementCount === 0 || canvas.current?.querySelector('[aria-busy=true]');
    frames = isLoading ? 0 : frames + 1;
  }
}

const select = (subject: Partial<UiState>): void => withoutHistoryEntry(() => useUiStore.setState(subject));

/** `print` moves the playhead to each slide in turn, exports the picture in `canvas`, and opens the print dialog. */
function usePrinting(name: string, subjectOf: (slide: Slide) => Subject | undefined) {
  const { backToNow } = useActions();
  const canvas = useRef<HTMLDivElement>(null);
  const [drawing, setDrawing] = useState<Slide>();
  const [drawn, setDrawn] = useState<readonly { readonly slide: Slide; readonly url: string | undefined }[]>([]);

  const urls = useRef<string[]>([]);
  useEffect(() => () => urls.current.forEach(URL.revokeObjectURL), []);
  usePageTitle(name); // browsers name the PDF after it

  /** Resolves to the picture's object URL, or to undefined if the dialog has been closed. */
  const drawPicture = async (slide: Exclude<Slide, { kind: 'title' }>): Promise<string | undefined> => {
    useStoryStore.getState().navigator?.goTo(slide.beat);
    // The page behind the dialog stays on the Ring, which needs no inspection.
    select({ ...subjectOf(slide), stage: 'ring', selectedRequest: undefined });
    flushSync(() => setDrawing(slide));
    await waitUntilDrawn(canvas);

    const diagram = canvas.current?.querySelector('[data-diagram]');
    if (!diagram) return undefined;
    const url = URL.createObjectURL(toSvgBlob(await elementToSvg(diagram, true)));
    urls.current.push(url);
    return url;
  };

  /** Resolves to false if the dialog has been closed. */
  const draw = async (slides: readonly Slide[]): Promise<boolean> => {
    for (const slide of slides) {
      const url = slide.kind === 'title' ? undefined : await drawPicture(slide);
      if (slide.kind !== 'title' && url === undefined) return false;
      flushSync(() => setDrawn((earlier) => [...earlier, { slide, url }]));
    }

    await Promise.all([...document.querySelectorAll<HTMLImageElement>('[data-slides] img')].map((img) => img.decode()));
    return canvas.current !== null;
  };

  const print = async (slides: readonly Slide[]) => {
    const { viewPosition, goTo, stage, selectedKey, selectedNode, selectedRequest } = useUiStore.getState();
    setDrawn([]);
    setDrawing(slides[0]);
    const isComplete = await draw(slides).catch(showError);

    flushSync(() => setDrawing(undefined));
    select({ stage, selectedKey, selectedNode, selectedRequest });
    if (viewPosition === 'live') backToNow();
    else goTo(viewPosition);
    if (isComplete) window.print();
  };

  return { canvas, drawing, drawn, print };
}
