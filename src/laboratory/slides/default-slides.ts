// Chooses the slides that a deck has by default.

import { type Beat, keyNamedBy } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { involvesSiblings, isOutcome, isSetback } from '#simulator/trace/story/step-kinds.ts';
import { rulesOf } from '../views/view-table';
import { captionsIn, isSampleWriting, isWrite, type Scene, statementsOf } from './scenes';
import { shortenedDeck, WANTED_SLIDES } from './shortened-deck';
import type { Slide } from './slide-plan';

/** The picture of the next slide shows these, or they only prepare what the lecturer wanted to show. */
const MINOR_KINDS = [
  'seen-up',
  'suspicion-confirmed',
  'gossip-continues',
  'memtable-full',
  'merkle-roots-agree',
  'repairs-summarised',
  'disk-rebuilt',
  'timed-out',
  'node-added',
  'removal-proposed',
  'keys-sent',
  'key-copied',
  'node-left',
];
/** One example of each of these is enough for a lecture. */
const SHOWN_ONCE = [
  'gossip-sent',
  'gossip-merged',
  'node-suspected',
  'hint-stored',
  'hint-delivery-stored',
  'memtable-filling',
  'memtable-flushed',
  'key-handed-off',
];

type StageOf = (beat: Beat) => string;

export function defaultSlides(scenes: readonly Scene[], stageOf: StageOf): readonly Slide[] {
  const slides = withBriefTraffic(
    scenes.flatMap((scene) => scene.slides),
    stageOf,
  );
  if (slides.length <= WANTED_SLIDES) return slides;

  const captions = captionsIn(slides);
  const kept = new Set(notableCaptions(captions, stageOf));
  for (const beat of remarkableOutcomes(scenes, captions)) kept.add(beat);
  for (const beat of examplesOfViews(captions, kept, stageOf)) kept.add(beat);
  for (const beat of outcomesBeforeCuts(captions)) kept.add(beat);

  const graphs = slides.filter((slide) => slide.kind === 'versions');
  for (const beat of [...kept, ...graphs.map((graph) => graph.beat)])
    for (const earlier of introductionsOf(beat, captions)) kept.add(earlier);

  // In Versions, a merge's own captions have the same graph, with replicas that still wait for the write.
  const merges = graphs.flatMap(({ isMerge, beat }) => (isMerge ? beat.request : []));
  for (const beat of kept) if (merges.includes(beat.request) && stageOf(beat) === 'versions') kept.delete(beat);

  const notable = slides.filter((slide) => {
    if (slide.kind !== 'caption') return true;
    return kept.has(slide.beat) || (slide.beat.topic === 'fault' && hasConsequence(slide.beat, captions, kept));
  });
  const keySlides = scenes
    .filter((scene) => scene.slides.some((slide) => notable.includes(slide)))
    .map(({ keySlide }) => keySlide);
  return shortenedDeck(
    slides.filter((slide) => notable.includes(slide) || keySlides.includes(slide)),
    scenes,
  );
}

/** Returns each remarkable outcome once, and the success of each write that makes a conflict. */
function remarkableOutcomes(scenes: readonly Scene[], captions: readonly CaptionedBeat[]): readonly Beat[] {
  const outcomes = captionsIn(scenes.flatMap(({ keySlide, isRemarkable }) => (isRemarkable && keySlide) || []));
  const concurrent = outcomes.filter((beat) => statementsOf(beat).some(involvesSiblings)).map(({ request }) => request);

  return captions.filter(
    (beat) =>
      outcomes.find(({ text }) => text === beat.text) === beat ||
      (isOutcome(beat) && concurrent.includes(beat.request)),
  );
}

/** Each period of traffic has one slide. Its plot also shows the faults and the examples. */
function withBriefTraffic(slides: readonly Slide[], stageOf: StageOf): readonly Slide[] {
  const periods = captionsIn(slides).filter(({ kind }) => kind === 'traffic-period');

  return slides.filter((slide) => {
    if (slide.kind !== 'caption' || periods.length === 0 || periods.includes(slide.beat)) return true;
    if (stageOf(slide.beat) === 'traffic') return false;
    return slide.beat.topic !== 'traffic' || slide.beat.kind === 'view-opened';
  });
}

/** Returns a caption for each visit to a view that would have no slide. A return to the Overview needs none. */
function examplesOfViews(captions: readonly Beat[], kept: ReadonlySet<Beat>, stageOf: StageOf): readonly Beat[] {
  const visits: { readonly stage: string; readonly beats: Beat[] }[] = [];
  for (const beat of captions) {
    if (visits.at(-1)?.stage !== stageOf(beat)) visits.push({ stage: stageOf(beat), beats: [] });
    visits.at(-1)?.beats.push(beat);
  }

  const missing = visits.filter(({ stage, beats }) => stage !== 'ring' && !beats.some((beat) => kept.has(beat)));
  return missing.flatMap(({ beats }) => beats.findLast(isOutcome) ?? beats.slice(-1));
}

/** A client's card shows its last request from before a partition, so that request needs a slide. */
function outcomesBeforeCuts(captions: readonly Beat[]): readonly Beat[] {
  return captions.filter((beat, position) => isOutcome(beat) && captions[position + 1]?.kind === 'link-cut');
}

/** Returns the first caption about the beat's key, and the first in which its latest write has been stored. */
function introductionsOf(beat: Beat, captions: readonly CaptionedBeat[]): readonly Beat[] {
  const key = keyNamedBy(beat);
  const earlier = captions.filter((each) => each.request !== undefined && each.key === key && each.index <= beat.index);
  const write = earlier.findLast(isWrite);
  const isOnlySent = (each: CaptionedBeat) => statementsOf(each).every(({ kind }) => kind === 'request-sent');
  return [earlier[0], earlier.find((each) => each.request === write?.request && !isOnlySent(each))].filter(
    (each) => each !== undefined,
  );
}

/** Leaves out routine failure detection, filler keys, repeated ordinary requests and the middle levels of a descent. */
function notableCaptions(captions: readonly CaptionedBeat[], stageOf: StageOf): readonly Beat[] {
  const overwritten = captions.filter(({ kind, tone }) => kind === 'key-merged' && tone === 'waiting');
  const mergedExample = overwritten.find(({ key }) => key !== undefined) ?? overwritten[0];
  const seen = new Set<string>();
  const isNew = (subject: string) => !seen.has(subject) && Boolean(seen.add(subject));

  const isWorthShowing = (beat: CaptionedBeat, position: number): boolean => {
    const { kind, statement, topic, request } = beat;
    if (kind === 'view-opened') return true;
    if (MINOR_KINDS.includes(kind) || topic === 'fault' || isSampleWriting(beat)) return false;
    if (kind === 'key-merged') return beat === mergedExample;
    if (SHOWN_ONCE.includes(kind)) return isNew(kind);
    if (kind === 'marked-down') return captions.slice(position - 2, position).some(isSuspicion) && isNew(kind);
    if (statement.kind === 'merkle-level') return statement.level === 1 || statement.isLast;
    if (request === undefined || topic !== 'request') return true;
    if (kind === 'siblings-explained' || kind === 'conflict-accepted' || kind === 'changes-dropped')
      return isNew(beat.text);
    if (kind === 'write-succeeded' && rulesOf(stageOf(beat)).mechanism === 'storage' && isNew('write path'))
      return true;

    const statements = statementsOf(beat);
    const own = captions.filter((each) => each.request === request && each.topic === 'request');
    const outcome = own.find(isOutcome);
    if (statements.some(involvesSiblings) || (beat.form === 'sent' && beat.parts?.some(isSetback) && isNew('setback')))
      return true;
    if (outcome?.statement.kind === 'request-unknown') return true;

    // The first put and the first get are shown in full. Later ones only where the outcome is remarkable.
    const isOrdinary = outcome?.tone === 'success' && !statementsOf(outcome).some(({ kind }) => kind === 'hint-stored');
    if (isOrdinary && isNew(`${outcome.kind}`)) seen.add(request);
    if (isOrdinary) return seen.has(request) || outcome.statement.kind === 'read-reveals-write';
    return beat.form !== 'sent' && isNew(beat.text);
  };

  return captions.filter(isWorthShowing);
}

const isSuspicion = ({ kind }: Beat): boolean => kind === 'node-suspected';

/** A crash and its restart are left out if no slide comes between them. A restart is shown if a request or a hint then needs its node. */
function hasConsequence(fault: Beat, captions: readonly Beat[], kept: ReadonlySet<Beat>): boolean {
  if (MINOR_KINDS.includes(fault.kind)) return false;

  const position = captions.indexOf(fault);
  const sharesNode = (kind: Beat['kind']) => (other: Beat) =>
    other.kind === kind && other.nodes.some((node) => fault.nodes.includes(node));
  const next = captions.slice(position + 1).find((each) => kept.has(each) || sharesNode('node-restarted')(each));
  if (fault.kind === 'node-crashed') return next === undefined || kept.has(next);
  if (fault.kind !== 'node-restarted') return true;

  const previous = captions.slice(0, position).findLast((each) => kept.has(each) || sharesNode('node-crashed')(each));
  const isNeeded =
    (next?.request !== undefined || next?.topic === 'hint') && next.nodes.some((node) => fault.nodes.includes(node));
  return isNeeded && (previous === undefined || kept.has(previous));
}
