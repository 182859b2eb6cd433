// What the screen says and shows, as a function of a lab's playback. No store holds a copy of it.

import type { CaptionedBeat } from '../../trace/story/captioned-beat';
import type { Focus, Playback, Subject } from './playback';

const NO_BEATS: readonly CaptionedBeat[] = [];

export type Narrated = ReturnType<typeof narrated>;

/** `slide` takes the place of the user's choice. */
export function narrated({ story, caption: { current }, focus, steppedTo }: Playback, slide?: Subject) {
  const { subject, keyCaption, recalled }: Partial<Focus> = slide === undefined ? focus : { subject: slide };
  const described = recalled === undefined ? current : recalled.caption;

  return {
    isNarrated: story !== undefined,
    beats: story?.beats ?? NO_BEATS,
    steps: story?.steps ?? NO_BEATS,
    outline: story?.outline ?? NO_BEATS,
    /** The beat at the playhead. */
    current,
    /** The beat that the stage describes. It is not `current` once the user has chosen another key or request. */
    caption: keyCaption === undefined ? described : undefined,
    isRecalled: recalled !== undefined,
    keyCaption,
    steppedTo,
    subject,
    figure: focus.figure,
  };
}
