// Recognises the runs in which trying other settings would give an answer away.

import { backRouteOf, isDesignRoute } from './routes';
import { type Runs, rootRunId } from './runs';

/** Whether the displayed run is that of an exercise or a design task, or a branch of one. */
export function showsTask({ runs, shown }: Runs): boolean {
  const { activity, route = '' } = runs.find(({ id }) => id === rootRunId(shown)) ?? {};
  return activity === 'exercise' || activity === 'coding' || (isDesignRoute(route) && backRouteOf(route) !== undefined);
}
