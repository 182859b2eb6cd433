import { useMemo } from 'react';
import { StoryEvents } from '../../../trace/log/story-events';
import { useLab } from '../../context/lab-context';

/** Returns the events about one or two keys before a trace index. */
export function useStoryEvents(index: number, key: string | undefined, otherKey?: string) {
  const { trace } = useLab();
  return useMemo(
    () =>
      new StoryEvents(
        trace,
        [key, otherKey].filter((each) => each !== undefined),
      ),
    [trace, key, otherKey],
  ).before(index);
}
