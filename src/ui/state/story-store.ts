// The story that the page is narrating. The narrator derives it from the trace after start-up; views only read it.
import { create } from 'zustand';
import type { Beat } from '../../trace/story/beat';

interface StoryState {
  /** The beats of the displayed run for the selected key and view, oldest first, including any after the playhead. */
  readonly beats: readonly Beat[];
  /** The beat whose sentence is the stage's caption. */
  readonly current: Beat | undefined;
}

export const useStoryStore = create<StoryState>()(() => ({ beats: [], current: undefined }));
