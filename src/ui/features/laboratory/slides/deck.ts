// A run's deck: its slides and scenes, the picture of each slide, and the slides that are ticked by default.
import { type Mechanism, parseMechanism, parseStage, type Stage } from '../../../../base/view-names';
import type { ObservableLab } from '../../../../lab/api/lab-api';
import { endOfRun, type Run } from '../../../../lab/runs/run-file';
import type { Beat } from '../../../../trace/story/beat';
import { currentNodes } from '../../../context/nodes';
import { figureOfCaption } from '../../../playback/figure';
import { storageNode } from '../../../selectors/subject';
import type { Subject } from '../../../state/story-store';
import type { UiState } from '../../../state/ui-store';
import type { CompactionLoader } from '../../../views/storage/compaction-loader';
import { rulesOf, subjectOfCaption } from '../../../views/view-table';
import { StoryFeed } from '../story/story-feed';
import { defaultSlides } from './default-slides';
import { type Scene, scenesOf } from './scenes';
import { planSlides, type Slide } from './slide-plan';

export interface Deck {
  readonly slides: readonly Slide[];
  readonly scenes: readonly Scene[];
  readonly defaults: readonly Slide[];
  /** The view of a slide's picture, and what that is about. */
  pictureOf(slide: Slide): { readonly stage: Stage; readonly subject: Subject; readonly figure?: Mechanism };
}

export async function planDeck(
  run: Run,
  lab: ObservableLab,
  { selectedKey, selectedNode, showsEveryStep, showsDetails = false }: Partial<UiState>,
  compactions?: CompactionLoader,
): Promise<Deck> {
  const { views, stage: fixed = 'ring' } = run.shown ?? {};
  const cluster = { view: lab.trace.latest(), nodes: currentNodes(lab), settings: lab.config };
  const needsNode = rulesOf(fixed).pictureOf === 'node';
  const node = needsNode ? storageNode(cluster, { node: selectedNode, key: selectedKey }, false) : selectedNode;
  const until = endOfRun(run);

  const feed = new StoryFeed(lab.trace, compactions);
  feed.recording = views && { views, until };
  feed.followsRequests = true;
  feed.hasDetails = showsDetails;
  feed.catchUp(selectedKey, { stage: fixed, node });
  feed.story.finish();
  const captions = () => feed.captions({ view: fixed, node }, showsEveryStep ? 'every-step' : 'key-moments');
  if (captions().some(({ isLoading }) => isLoading)) await compactions?.loaded;
  const beats = captions().filter(({ at }) => at <= until);

  const viewOf = (beat: Beat) => {
    const view = feed.recordedView(beat) ?? { stage: fixed, node };
    const stage = views && substituteStage(beat, view.stage, beats);
    return stage === undefined ? view : { stage };
  };
  const pictureOf: Deck['pictureOf'] = (slide) => {
    if (slide.kind === 'title') return { stage: 'ring', subject: {} };

    // The first slide and the summary are about the replicas, which the Overview shows.
    const isOnRing = slide.kind === 'ring' || (slide.kind === 'summary' && views !== undefined);
    const view = isOnRing ? { stage: 'ring' } : viewOf(slide.beat);
    const subject = subjectOfCaption(slide.beat, beats, { ...view, isRecorded: true });
    const kept = parseMechanism((feed.recordedView(slide.beat) ?? run.shown)?.figure);
    return { stage: parseStage(view.stage) ?? 'ring', subject, figure: kept ?? figureOfCaption(slide.beat, beats) };
  };

  // With Versions open, the caption's own slide has the graph of the siblings.
  const slides = planSlides(run.name ?? '', beats, lab.trace, lab.now()).filter(
    (slide) => slide.kind !== 'versions' || slide.isMerge || pictureOf(slide).stage !== 'versions',
  );
  const scenes = scenesOf(slides, (slide) => pictureOf(slide).stage);
  return { slides, scenes, defaults: defaultSlides(scenes, (beat) => viewOf(beat).stage), pictureOf };
}

/** Returns another view for a caption whose recorded view would make a misleading still. */
function substituteStage(beat: Beat, recorded: string, beats: readonly Beat[]): Stage | undefined {
  // Only Traffic can show a whole period in one still.
  if (beat.kind === 'traffic-period') return 'traffic';
  if (beat.topic !== 'fault') return undefined;

  const position = beats.findIndex(({ id }) => id === beat.id);
  const lastPeriod = beats.findLastIndex(({ kind }) => kind === 'traffic-period');
  // No period's plot has a fault that comes after the traffic.
  if (recorded === 'traffic' && lastPeriod >= 0 && position > lastPeriod) return 'ring';

  // The tree would show the result of the comparison that begins on the next slide.
  const isComparedNext =
    ['disk-wiped', 'node-restarted'].includes(beat.kind) && beats[position + 1]?.topic === 'anti-entropy';
  return recorded === 'merkle' && isComparedNext ? 'ring' : undefined;
}
