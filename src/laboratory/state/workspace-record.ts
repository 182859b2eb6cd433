// Reads what this tab showed before a reload. It is apart from workspace.ts because start-up needs the playback state.
import { z } from 'zod';
import { readStored } from '../browser/local-storage';

export const WORKSPACE_KEY = 'ringside.workspace';

export const playbackSchema = z.object({
  speed: z.union([
    z.literal(['auto', 'max']),
    z.number().min(0.001).max(1000),
    z.object({ messageSeconds: z.number().min(0.1).max(60) }),
  ]),
  isPaused: z.boolean(),
});

/** Returns undefined unless the user reloaded the page or came back to it. Following a link starts afresh. */
export function readWorkspace<Schema extends z.ZodType>(schema: Schema): z.output<Schema> | undefined {
  const [navigation] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[];
  const wasDiscarded = 'wasDiscarded' in document && document.wasDiscarded === true; // only Chromium reports this
  const hasReturned = wasDiscarded || navigation?.type === 'reload' || navigation?.type === 'back_forward';
  return hasReturned ? readStored(WORKSPACE_KEY, schema, 'sessionStorage') : undefined;
}

export const readMainPlayback = () => readWorkspace(z.object({ main: playbackSchema }))?.main;
