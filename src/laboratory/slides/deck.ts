// A run's deck: its slides and scenes, the picture of each slide, and the slides that are ticked by default.
import { type Mechanism, parseMechanism, parseStage, type Stage } from '#base/view-names.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { endOfRun, type Run } from '#simulator/lab/runs/run-file.ts';
import { type Beat, keyNamedBy } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { currentNodes } from '../context/nodes';
import { figureNeededBy, figureOfCaption } from '../playback/figure';
import { keyOfCaption } from '../playback/narrated';
import type { Subject } from '../playback/playback';
import { subjectIn } from '../playback/subject';
import { storageNode } from '../selectors/subject';
import type { UiState } from '../state/ui-store';
import { Narrator } from '../story/narrator';
import { recordedKey } from '../story/recorded-views';
import type { CompactionLoader } from '../views/storage/compaction-loader';
import { rulesOf, subjectOfCaption } from '../views/view-table';
import { defaultSlides } from './default-slides';
import { captionsIn, type Scene, scenesOf } from './scenes';
import { planSlides, type Slide } from './slide-plan';

export interface Deck {
  readonly slides: readonly Slide[];
  readonly scenes: readonly Scene[];
  readonly defaults: readonly Slide[];
  /** The view of a slide's picture. */
  stageOf(slide: Slide): Stage;
  /** Returns the pages that these slides make. It rewinds the trace. */
  pagesOf(slides: readonly Slide[]): readonly PlannedPage[];
}

/** A page has the texts of the slides in a row that have its picture. `slide` is the last of them. */
export interface PlannedPage {
  readonly slide: Slide;
  readonly text: string;
  readonly stage: Stage;
  readonly subject: Subject;
  readonly figure: Mechanism | undefined;
}

export async function planDeck(
  run: Run,
  lab: ObservableLab,
  { narratedKey, selectedNode, showsEveryStep, showsDetails }: Partial<UiState>,
  compactions?: CompactionLoader,
): Promise<Deck> {
  const { views, stage: fixed = 'ring' } = run.shown ?? {};
  const cluster = { view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config };
  const needsNode = rulesOf(fixed).pictureOf === 'node';
  const node = needsNode ? storageNode(cluster, { node: selectedNode, key: narratedKey }, false) : selectedNode;
  const until = endOfRun(run);

  const recording = views && { views, until };
  const narrator = new Narrator(lab.trace, { compactions, followsRequests: true, isComplete: true, drawnUntil: until });
  const choice = { key: narratedKey, open: { stage: fixed, node }, recording, showsEveryStep, showsDetails };
  const captions = () => narrator.narrate(choice).beats;
  if (captions().some(({ isLoading }) => isLoading)) await compactions?.loaded;
  const beats = captions().filter(({ at }) => at <= until);

  const viewOf = (beat: Beat) => {
    const view = narrator.recordedView(recording, beat) ?? { stage: fixed, node };
    const stage = views && substituteStage(beat, view.stage, beats);
    return stage === undefined ? view : { stage };
  };
  // The first slide and the summary are about the replicas, which the Overview shows.
  const viewOfSlide = (slide: Slide) =>
    slide.kind === 'title' || slide.kind === 'ring' || (slide.kind === 'summary' && views !== undefined)
      ? { stage: 'ring' }
      : viewOf(slide.beat);
  const stageOf = (slide: Slide): Stage => parseStage(viewOfSlide(slide).stage) ?? 'ring';

  /** A picture follows the captions that are `printed`, so that it shows no key or figure that the deck has left out. */
  const pageOf = (slide: Slide, printed: readonly CaptionedBeat[]): PlannedPage => {
    const page = { slide, text: slide.text, stage: stageOf(slide) };
    if (slide.kind === 'title') return { ...page, subject: {}, figure: undefined };

    const { beat: caption } = slide;
    const keyed = printed.some(keyNamedBy) ? printed : beats;
    // A slide has no link to another key, so its picture has the key that its text names.
    const key =
      keyNamedBy(caption) ?? recordedKey(run, caption, lab.trace) ?? keyOfCaption(caption, keyed) ?? run.shown?.key;
    const named = subjectOfCaption(caption, { ...viewOfSlide(slide), isRecorded: true });
    const subject = { ...named, ...subjectIn(lab.trace.copyAtIndex(caption.index), { key, caption }) };

    const needed = slide.kind === 'caption' ? figureNeededBy(caption) : undefined;
    const kept = parseMechanism((narrator.recordedView(recording, caption) ?? run.shown)?.figure);
    // A slide is read on its own, so the trees of an earlier repair would seem to answer its sentence.
    const followed = figureOfCaption(caption, printed);
    return { ...page, subject, figure: needed ?? kept ?? (followed === 'merkle' ? 'ring' : followed) };
  };

  // With Versions open, the caption's own slide has the graph of the siblings.
  const slides = planSlides(run.name ?? '', beats, lab.trace, lab.now()).filter(
    (slide) => slide.kind !== 'versions' || slide.isMerge || stageOf(slide) !== 'versions',
  );
  const scenes = scenesOf(slides, stageOf);
  const pagesOf: Deck['pagesOf'] = (chosen) => {
    const printed = captionsIn(chosen);
    return joinEqualPictures(chosen.map((slide) => pageOf(slide, printed)));
  };
  return { slides, scenes, defaults: defaultSlides(scenes, (beat) => viewOf(beat).stage), stageOf, pagesOf };
}

/** A longer text would take the picture's room. */
const MAX_JOINED_CHARACTERS = 200;

function joinEqualPictures(pages: readonly PlannedPage[]): readonly PlannedPage[] {
  const joined: PlannedPage[] = [];
  for (const page of pages) {
    const previous = joined.at(-1);
    const text = `${previous?.text} ${page.text}`;
    if (previous !== undefined && text.length <= MAX_JOINED_CHARACTERS && haveOnePicture(previous, page))
      joined[joined.length - 1] = { ...page, text };
    else joined.push(page);
  }
  return joined;
}

/** A view that inspects the nodes sees them only at the end of an instant, and the others after each event. */
function haveOnePicture(first: PlannedPage, second: PlannedPage): boolean {
  if (first.slide.kind !== 'caption' || second.slide.kind !== 'caption') return false;

  const pictureOf = ({ stage, subject, figure }: PlannedPage, { at, index, subject: step, messages }: Beat) =>
    JSON.stringify([
      stage,
      subject,
      step,
      at,
      rulesOf(stage).inspects ? [] : [index, messages],
      stage === 'ring' && figure,
    ]);
  return pictureOf(first, first.slide.beat) === pictureOf(second, second.slide.beat);
}

/** Returns another view for a caption whose recorded view would make a misleading still. */
function substituteStage(beat: Beat, recorded: string, beats: readonly Beat[]): Stage | undefined {
  // Only Traffic can show a whole period in one still.
  if (beat.kind === 'traffic-period') return 'traffic';
  if (beat.topic !== 'fault') return undefined;

  const position = beats.findIndex(({ id }) => id === beat.id);
  const lastPeriod = beats.findLastIndex(({ kind }) => kind === 'traffic-period');
  // No period's plot has a fault that comes after the traffic.
  return recorded === 'traffic' && lastPeriod >= 0 && position > lastPeriod ? 'ring' : undefined;
}
