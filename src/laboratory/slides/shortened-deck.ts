// Shortens a long deck by the slides that its argument needs least. A long argument stays whole.

import { keyNamedBy } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { isOutcome, isSetback } from '#simulator/trace/story/step-kinds.ts';
import { captionsIn, isWrite, type Scene, statementsOf } from './scenes';
import type { Slide } from './slide-plan';

export const WANTED_SLIDES = 25;

interface Place {
  readonly scene: Scene;
  /** The slides that are left. */
  readonly deck: readonly Slide[];
}

type Rule = (slide: Slide, place: Place) => boolean;

const ofCaption =
  (rule: (beat: CaptionedBeat, place: Place) => boolean): Rule =>
  (slide, place) =>
    slide.kind === 'caption' && rule(slide.beat, place);

const introducesView = ofCaption(({ kind }) => kind === 'view-opened');

/** A second hint or a read repair spreads the same versions, and the Overview's figure already has their graph. */
const repeatsScene: Rule = (slide, { scene }) => {
  if (slide.kind === 'versions') return !slide.isMerge;
  if (slide.kind !== 'caption') return false;
  if (scene.keySlide?.kind === 'versions') return slide.beat.request === scene.keySlide.beat.request;
  return slide.beat.form === 'hint-delivered' || (slide.beat.topic === 'read-repair' && scene.isRemarkable);
};

const repeatsQuietTraffic = ofCaption((beat, { deck }) => {
  const periods = captionsIn(deck).filter(({ kind }) => kind === 'traffic-period');
  return periods.indexOf(beat) > 0 && periods.every(({ tone }) => tone === 'success');
});

const preparesMechanism = ofCaption(({ kind }) => ['gossip-sent', 'memtable-filling', 'place-searched'].includes(kind));

const sendsOrdinaryRequest = ofCaption(({ form }, { scene }) => form === 'sent' && !scene.isRemarkable);

const introducesRing: Rule = ({ kind }) => kind === 'ring';

const sendsUnhindered = ofCaption(({ form, parts = [] }, { scene }) => {
  const isInterrupted = !scene.slides.some((slide) => slide === scene.keySlide);
  return form === 'sent' && !parts.some(isSetback) && !isInterrupted;
});

/** A conflict or a stale read needs the earlier requests for its key. */
const endsUnrelatedRequest = ofCaption((beat, { scene, deck }) => {
  const explanations = ['conflict-accepted', 'siblings-explained', 'discard-explained', 'stale-read-explained'];
  const isNeeded = captionsIn(deck).some(({ key, kind }) => key === beat.key && explanations.includes(kind));
  return isOutcome(beat) && beat.tone === 'success' && !scene.isRemarkable && !isNeeded;
});

const isRepair = (beat: CaptionedBeat): boolean =>
  statementsOf(beat).some(({ kind }) => kind === 'replica-repaired' || kind === 'siblings-stored');

/** Whether this is the first slide of the last write before a repair of its key. Without it, the repair has no cause. */
const isRepairedWrite = ofCaption((beat, { deck }) => {
  const ofKey = captionsIn(deck).filter((each) => keyNamedBy(each) === beat.key);
  const next = ofKey
    .slice(ofKey.indexOf(beat))
    .find((each) => isRepair(each) || (isWrite(each) && each.request !== beat.request));
  const isFirst = ofKey.find(({ request }) => request === beat.request) === beat;
  return isWrite(beat) && isFirst && next !== undefined && isRepair(next);
});

/** In the order in which slides are dropped. */
const RULES: readonly Rule[] = [
  introducesView,
  repeatsScene,
  repeatsQuietTraffic,
  preparesMechanism,
  sendsOrdinaryRequest,
  introducesRing,
  endsUnrelatedRequest,
  sendsUnhindered,
];

export function shortenedDeck(slides: readonly Slide[], scenes: readonly Scene[]): readonly Slide[] {
  let deck = slides;
  for (const isDispensable of RULES) {
    for (const slide of deck.toReversed()) {
      const scene = scenes.find((each) => each.slides.includes(slide));
      if (scene === undefined || deck.length <= WANTED_SLIDES) continue;

      const own = deck.filter((each) => scene.slides.includes(each));
      const isKept = slide === scene.keySlide && (scene.isRemarkable || own.length > 1);
      if (!isKept && !isRepairedWrite(slide, { scene, deck }) && isDispensable(slide, { scene, deck }))
        deck = deck.filter((each) => each !== slide);
    }
  }
  return deck;
}
