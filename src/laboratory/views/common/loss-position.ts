// Where to draw a message's loss. The network model drops a message on a cut or lossy link as soon as it is sent. To
// make the loss visible, the message is drawn travelling about halfway first.
import type { MessageView } from '#simulator/trace/views/views.ts';

export type Loss = 'loss' | 'cut' | 'dead' | 'hand';

/** The fraction of a cut link that a message travels: it stops just before the cut marker in the middle. */
export const CUT_MARK = 0.45;
const RANDOM_LOSS_POSITION = 0.6;

/** Returns the fraction of the link that a lost message travels. */
export function lossPosition({ sentAt, due }: Pick<MessageView, 'sentAt' | 'due'>, how: Loss, endedAt: number): number {
  if (endedAt <= sentAt && how !== 'dead' && how !== 'hand') return how === 'cut' ? CUT_MARK : RANDOM_LOSS_POSITION;
  return due <= sentAt ? 1 : Math.min(1, (endedAt - sentAt) / (due - sentAt));
}
