// Saves the story as slides: a page for each chosen caption, with its picture. Like a handout, the browser prints them.
import { useEffect, useRef, useState } from 'react';
import { createPortal, flushSync } from 'react-dom';
import { showError } from '../../../browser/toast';
import { usePageTitle } from '../../../browser/use-page-title';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { Checkbox } from '../../../components/fields';
import { useActions } from '../../../context/lab-context';
import { countText } from '../../../format/numbers';
import { type CaptionedBeat, captionText, useStoryStore } from '../../../state/story-store';
import { useUiStore } from '../../../state/ui-store';
import { StageView } from '../../../views/stage-view';
import { elementToSvg, toSvgBlob } from '../image-export/element-to-svg';

interface Slide {
  readonly beat: CaptionedBeat;
  /** The object URL of the picture. */
  readonly url: string;
}

export function SlidesDialog({ name, onClose }: { readonly name: string; readonly onClose: () => void }) {
  const [beats] = useState(() => useStoryStore.getState().navigator?.latestBeats() ?? []);
  const [unticked, setUnticked] = useState<readonly CaptionedBeat[]>([]);
  const { canvas, slides, isDrawing, print } = useSlides(name);
  const stage = useUiStore((ui) => ui.stage);
  const chosen = beats.filter((beat) => !unticked.includes(beat));

  return (
    <DialogFrame
      wide
      title="Save as slides"
      description="Each ticked caption becomes a page with its picture. In the print dialog, choose Save as PDF."
      onClose={onClose}
      footer={
        <>
          <p role="status" className="mr-auto text-ink-2">
            {isDrawing && `Drawing slide ${Math.min(slides.length + 1, chosen.length)} of ${chosen.length}…`}
          </p>
          <Button look="primary" disabled={isDrawing || chosen.length === 0} onClick={() => void print(chosen)}>
            Print {countText(chosen.length, 'slide')}
          </Button>
        </>
      }
    >
      {beats.length === 0 && <p>This run has no captions yet. Send a request or inject a fault first.</p>}
      {beats.map((beat) => (
        <Checkbox
          key={beat.id}
          className="gap-2 py-1 wrap-anywhere"
          disabled={isDrawing}
          checked={!unticked.includes(beat)}
          onChange={(isTicked) =>
            setUnticked(isTicked ? unticked.filter((each) => each !== beat) : [...unticked, beat])
          }
        >
          {captionText(beat)}
        </Checkbox>
      ))}
      {createPortal(
        <div data-slides="">
          {isDrawing && (
            <div ref={canvas} inert className={CANVAS_CLASS}>
              <StageView stage={stage} />
            </div>
          )}
          {slides.map(({ beat, url }, i) => (
            <section key={beat.id} className={SLIDE_CLASS}>
              <img src={url} alt="" className="min-h-0 w-full flex-1 object-contain" />
              <h2 className="flex h-[4.5rem] items-center justify-center text-center text-[1.75rem] leading-tight font-semibold text-balance">
                {captionText(beat)}
              </h2>
              <p className="flex justify-between text-sm text-ink-2">
                <span className="truncate">{name}</span> {i + 1}
              </p>
            </section>
          ))}
        </div>,
        document.body,
      )}
    </DialogFrame>
  );
}

/** The pictures are drawn off screen, so that they do not depend on the window's size. */
const CANVAS_CLASS =
  'fixed top-0 right-full flex h-[540px] w-[1120px] flex-col bg-stage [container-type:size] **:animate-none! **:transition-none!';
const SLIDE_CLASS = 'paper hidden h-screen flex-col px-10 py-4 [page:slide] not-last:break-after-page print:flex';

const nextFrame = () => new Promise(requestAnimationFrame);

/** `print` moves the playhead to each beat in turn, exports the picture in `canvas`, and opens the print dialog. */
function useSlides(name: string) {
  const { backToNow } = useActions();
  const canvas = useRef<HTMLDivElement>(null);
  const [slides, setSlides] = useState<readonly Slide[]>([]);
  const [isDrawing, setDrawing] = useState(false);

  const urls = useRef<string[]>([]);
  useEffect(() => () => urls.current.forEach(URL.revokeObjectURL), []);
  usePageTitle(name); // browsers name the PDF after it

  /** Resolves to false if the dialog has been closed. */
  const draw = async (beats: readonly CaptionedBeat[]): Promise<boolean> => {
    for (const beat of beats) {
      useStoryStore.getState().navigator?.goTo(beat);
      await nextFrame();
      await nextFrame(); // the messages are drawn in the frame after the cards
      const diagram = canvas.current?.querySelector('[data-diagram]');
      if (!diagram) return false;

      const url = URL.createObjectURL(toSvgBlob(await elementToSvg(diagram, true)));
      urls.current.push(url);
      flushSync(() => setSlides((drawn) => [...drawn, { beat, url }]));
    }

    await Promise.all([...document.querySelectorAll<HTMLImageElement>('[data-slides] img')].map((img) => img.decode()));
    return canvas.current !== null;
  };

  const print = async (beats: readonly CaptionedBeat[]) => {
    const { viewPosition, goTo } = useUiStore.getState();
    setSlides([]);
    setDrawing(true);
    const isComplete = await draw(beats).catch(showError);

    flushSync(() => setDrawing(false));
    if (viewPosition === 'live') backToNow();
    else goTo(viewPosition);
    if (isComplete) window.print();
  };

  return { canvas, slides, isDrawing, print };
}
