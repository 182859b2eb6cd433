import { expect, it } from 'vitest';
import { followStory, unreadBeats } from './caption';
import { NO_CAPTION, type Now, type Playback } from './playback';

const [hint, restart, handoff] = [1, 2, 3].map((id) => ({ id, index: id, at: 0 }));

it('a caption that the previous view lacked waits its turn behind an unread one', () => {
  const page = { position: 'live' };
  const story = { source: {}, length: 3 };
  const inMessages = {
    page,
    queue: { actions: [] },
    story: { ...story, subject: 'messages', beats: [hint, restart] },
    caption: { ...NO_CAPTION, current: hint, readIds: new Set([1]) },
  } as unknown as Playback;
  const inOverview = {
    page,
    status: { now: 0 },
    story: { ...story, subject: 'ring', beats: [hint, restart, handoff] },
  } as unknown as Now;

  const caption = followStory(inMessages, inOverview);
  expect(caption.current).toBe(hint);
  expect(unreadBeats(caption, inOverview)).toEqual([restart, handoff]);
});
