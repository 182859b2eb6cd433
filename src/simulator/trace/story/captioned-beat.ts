// A beat as the page narrates it.
import type { Beat } from './beat';
import type { KeyMoment } from './key-moments';

export interface CaptionedBeat extends Beat, Partial<Pick<KeyMoment, 'form' | 'parts' | 'leadInAt'>> {
  /** What the beat belongs to, if several stories are in progress. */
  readonly story?: string | undefined;
  /** The captions that follow it await an inspection. */
  readonly isLoading?: boolean;
  /** The run has had a caption of this kind since its last reload. */
  readonly isRepeat?: boolean | undefined;
}

export const captionText = ({ story, text }: Pick<CaptionedBeat, 'story' | 'text'>): string =>
  story === undefined ? text : `${story}: ${text}`;
