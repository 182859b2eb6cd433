// Makes a caption wait while its picture loads. A replay stands still meanwhile, and a live lab is held by the caption.
import { readingMs } from './caption-time';
import type { Caption, Now, PictureWait, Playback } from './playback';

/** A picture that takes longer is no longer waited for. One that fails stops loading by itself. */
export const MAX_PICTURE_WAIT_MS = 20_000;
/** A waiting caption is extended by this much at a time. */
const EXTENSION_MS = 200;

export function followPicture(before: Playback, now: Now): Pick<Playback, 'caption' | 'pictureWait'> {
  const sinceMs = before.pictureWait?.sinceMs ?? now.ms;
  const isLoading = now.page.isPictureLoading && now.story !== undefined;
  const pictureWait = isLoading ? { sinceMs, isHolding: now.ms < sinceMs + MAX_PICTURE_WAIT_MS } : undefined;

  return { pictureWait, caption: extended(before, pictureWait, now) };
}

function extended({ caption, pictureWait: earlier }: Playback, wait: PictureWait | undefined, { ms }: Now): Caption {
  const { current, shownAtMs, readAtMs } = caption;
  if (current === undefined || !earlier?.isHolding || readAtMs <= earlier.sinceMs) return caption;
  if (wait?.isHolding) return readAtMs > ms ? caption : { ...caption, readAtMs: ms + EXTENSION_MS };

  // The caption gets back the reading time that it had left when the wait began.
  const readMs = Math.max(0, earlier.sinceMs - shownAtMs);
  return { ...caption, shownAtMs: ms - readMs, readAtMs: ms + readingMs(current) - readMs };
}
