// Marks the captions of a kind that the run has already had, which play faster. The marks depend only on the run, so a
// link plays alike for every viewer.
import { trailOf } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { isAboutConcurrentWrites, isBadNews } from '#simulator/trace/story/step-kinds.ts';

/** The levels of one comparison, or the places that one get searches, are different steps and no repeats. */
function kindsOf(caption: CaptionedBeat): readonly string[] {
  const { kind, parts = [caption], subject } = caption;
  const step = subject && 'step' in subject ? subject.step : undefined;
  return parts.map((part) => [kind, part.kind, step].join());
}

/** A caption about traffic has new counts each time, among them those of its failures. */
const needsFullTime = (caption: CaptionedBeat): boolean =>
  caption.tone === 'failure' || caption.topic === 'traffic' || isBadNews(caption) || isAboutConcurrentWrites(caption);

export function withRepeats(captions: readonly CaptionedBeat[]): readonly CaptionedBeat[] {
  const seen = new Set<string>();

  return captions.map((caption) => {
    if (caption.kind === 'reloaded') seen.clear();
    if (needsFullTime(caption) || trailOf(caption) !== undefined) return caption;

    const kinds = kindsOf(caption);
    const isRepeat = kinds.every((kind) => seen.has(kind));
    for (const kind of kinds) seen.add(kind);
    return isRepeat ? { ...caption, isRepeat } : caption;
  });
}
