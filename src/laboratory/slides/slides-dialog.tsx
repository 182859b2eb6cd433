// Saves the story as slides, each with its picture. Like a handout, the browser prints them.

import { type RefObject, useEffect, useMemo, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { countOf } from '#base/text/count-of.ts';
import type { Stage } from '#base/view-names.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import { showBeat } from '../actions/playback-actions';
import { showError } from '../browser/toast';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { Checkbox } from '../components/fields';
import { useLab } from '../context/lab-context';
import { SlideSubject } from '../context/use-narration';
import { elementsToSvg, outerHeadline, pictureParts, toSvgBlob } from '../image-export/element-to-svg';
import { OnSlide } from '../screen/use-screen';
import { type Selection, useUiStore } from '../state/ui-store';
import { withoutHistoryEntry } from '../state/view-history';
import { NetworkDiagram } from '../views/network-diagram';
import { Overview } from '../views/overview';
import { StageView } from '../views/stage-view';
import { compactionsOf } from '../views/storage/compaction-loader';
import { useKeyModel } from '../views/versions/use-key-model';
import { VersionGraph } from '../views/versions/version-graph';
import { type Deck, type PlannedPage, planDeck } from './deck';
import { headlineOf, type Scene } from './scenes';
import { SlidePage } from './slide-page';
import type { Slide } from './slide-plan';

const LABELS = { title: 'Title: ', ring: '', caption: '', versions: 'Version graph: ', summary: 'Summary: ' } as const;

const NO_DECK: Deck = { slides: [], scenes: [], defaults: [], stageOf: () => 'ring', pagesOf: () => [] };

export function SlidesDialog({ run, onClose }: { readonly run: Run; readonly onClose: () => void }) {
  const lab = useLab();
  const { name = '' } = run;
  const [deck, setDeck] = useState(NO_DECK);
  const [ticked, setTicked] = useState<readonly Slide[]>([]);
  const [opened] = useState(run); // the Share dialog makes a new one whenever it renders
  useEffect(() => {
    planDeck(opened, lab, useUiStore.getState(), compactionsOf(lab))
      .then((planned) => {
        setDeck(planned);
        setTicked(planned.defaults);
      })
      .catch(showError);
  }, [opened, lab]);

  const { slides, scenes } = deck;
  const { canvas, drawing, drawn, print } = usePrinting(name);
  const chosen = useMemo(() => deck.pagesOf(deck.slides.filter((slide) => ticked.includes(slide))), [deck, ticked]);
  const isDrawing = drawing !== undefined;

  return (
    <DialogFrame
      wide
      title="Save as slides"
      description="Each ticked caption becomes a page. In the print dialog, choose Save as PDF and, if it asks, Landscape."
      onClose={onClose}
      footer={
        <>
          <Button disabled={isDrawing} onClick={() => setTicked(slides)}>
            All
          </Button>
          <Button disabled={isDrawing} onClick={() => setTicked([])}>
            None
          </Button>
          <p role="status" className="mr-auto text-ink-2">
            {isDrawing && `Drawing slide ${chosen.indexOf(drawing) + 1} of ${chosen.length}…`}
          </p>
          <Button look="primary" disabled={isDrawing || chosen.length === 0} onClick={() => void print(chosen)}>
            Print {countOf(chosen.length, 'slide')}
          </Button>
        </>
      }
    >
      {deck === NO_DECK && <p>Reading the run…</p>}
      {deck !== NO_DECK && slides.length === 0 && (
        <p>This run has no captions yet. Send a request or inject a fault first.</p>
      )}
      {scenes.map((scene) => (
        <SceneChoice key={scenes.indexOf(scene)} {...{ scene, ticked }} isDisabled={isDrawing} onChange={setTicked} />
      ))}
      {createPortal(
        <div data-slides="">
          {drawn.length > 0 && <style>{PAGE_STYLE}</style>}
          {isDrawing && (
            <OnSlide value>
              <div ref={canvas} inert className={CANVAS_CLASS} style={CANVAS_SIZE}>
                <SlideSubject value={drawing.subject}>
                  <SlidePicture {...drawing} />
                </SlideSubject>
              </div>
            </OnSlide>
          )}
          {drawn.map(({ slide, text, url }, i) => (
            <SlidePage
              key={slides.indexOf(slide)}
              slide={{ ...slide, text }}
              url={url}
              runName={name}
              headline={headlineOf(slide, scenes)}
              number={i + 1}
            />
          ))}
        </div>,
        document.body,
      )}
    </DialogFrame>
  );
}

interface SceneChoiceProps {
  readonly scene: Scene;
  readonly ticked: readonly Slide[];
  readonly isDisabled: boolean;
  readonly onChange: (ticked: readonly Slide[]) => void;
}

function SceneChoice({ scene, ticked, isDisabled, onChange }: SceneChoiceProps) {
  const toggle = (slides: readonly Slide[]) => ({
    checked: slides.some((slide) => ticked.includes(slide)),
    onChange: (isTicked: boolean) =>
      onChange(isTicked ? [...ticked, ...slides] : ticked.filter((each) => !slides.includes(each))),
  });

  return (
    <fieldset disabled={isDisabled} className="min-w-0 border-line py-1 not-first:border-t">
      {scene.name !== undefined && (
        <Checkbox className="gap-2 py-1 font-semibold wrap-anywhere" {...toggle(scene.slides)}>
          {scene.name}
        </Checkbox>
      )}
      <div className={scene.name === undefined ? '' : 'pl-6'}>
        {scene.slides.map((slide) => (
          <Checkbox key={scene.slides.indexOf(slide)} className="gap-2 py-1 wrap-anywhere" {...toggle([slide])}>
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
  'fixed top-0 right-full flex flex-col bg-stage [container-type:size] **:animate-none! **:transition-none!';

function SlidePicture({ slide, stage, figure }: PlannedPage) {
  if (slide.kind === 'versions') return <Graph name={slide.key} />;
  if (slide.kind === 'ring') return <NetworkDiagram enlarged />;
  return stage === 'ring' ? <Overview figure={figure} /> : <StageView stage={stage} />;
}

function Graph({ name }: { readonly name: string }) {
  const shown = useKeyModel(name);
  return (
    <div data-diagram="versions" className="flex h-full flex-col">
      <VersionGraph
        shown={shown}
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
  for (let frames = 0; frames < FRAMES_TO_DRAW;) {
    await new Promise(requestAnimationFrame);
    const isLoading = canvas.current?.childElementCount === 0 || canvas.current?.querySelector('[aria-busy=true]');
    frames = isLoading ? 0 : frames + 1;
  }
}

function show(stage: Stage, { selectedRequest, selectedNode }: Partial<Selection> = {}): void {
  withoutHistoryEntry(() => useUiStore.setState({ stage, selectedRequest, selectedNode }));
}

/** Browsers name the PDF after the page's title. */
function printAs(name: string): void {
  const { title } = document;
  const restore = (): void => {
    document.title = title;
  };
  window.addEventListener('afterprint', restore, { once: true });
  document.title = name;
  window.print();
}

/** `print` moves the playhead to each slide in turn, exports the picture in `canvas`, and opens the print dialog. */
function usePrinting(name: string) {
  const lab = useLab();
  const canvas = useRef<HTMLDivElement>(null);
  const [drawing, setDrawing] = useState<PlannedPage>();
  const [drawn, setDrawn] = useState<readonly (PlannedPage & { readonly url: string | undefined })[]>([]);

  const urls = useRef<string[]>([]);
  useEffect(() => () => urls.current.forEach(URL.revokeObjectURL), []);

  /** Resolves to the picture's object URL, or to undefined if the dialog has been closed. */
  const drawPicture = async (page: PlannedPage, beat: Beat): Promise<string | undefined> => {
    showBeat(lab, beat);
    // The page behind the dialog stays on the Overview.
    show('ring');
    flushSync(() => setDrawing(page));
    await waitUntilDrawn(canvas);

    const parts = canvas.current === null ? [] : pictureParts(canvas.current, '[data-diagram]');
    if (parts.length === 0) return undefined;
    const url = URL.createObjectURL(
      toSvgBlob(elementsToSvg(parts, { keepsSize: true, headline: outerHeadline(parts) })),
    );
    urls.current.push(url);
    return url;
  };

  /** Resolves to false if the dialog has been closed. */
  const draw = async (pages: readonly PlannedPage[]): Promise<boolean> => {
    for (const page of pages) {
      const { slide } = page;
      const url = slide.kind === 'title' ? undefined : await drawPicture(page, slide.beat);
      if (slide.kind !== 'title' && url === undefined) return false;
      flushSync(() => setDrawn((earlier) => [...earlier, { ...page, url }]));
    }

    await Promise.all([...document.querySelectorAll<HTMLImageElement>('[data-slides] img')].map((img) => img.decode()));
    return canvas.current !== null;
  };

  const print = async (pages: readonly PlannedPage[]) => {
    const { viewPosition, goTo, stage, selectedRequest, selectedNode } = useUiStore.getState();
    setDrawn([]);
    setDrawing(pages[0]);
    const isComplete = await draw(pages).catch(showError);

    flushSync(() => {
      setDrawing(undefined);
      show(stage, { selectedRequest, selectedNode }); // this changes the page's title
    });
    goTo(viewPosition);
    if (isComplete) printAs(name);
  };

  return { canvas, drawing, drawn, print };
}
