import { useMemo } from 'react';
import { isLargeCluster } from '../../../base/cluster-size';
import { StoryEvents } from '../../../trace/log/story-events';
import { useLab } from '../../context/lab-context';

/** Returns the events about one or two keys before a trace index. */
export function useStoryEvents(index: number, key: string | undefined, otherKey?: string) {
  const { trace, config } = useLab();
  // A large cluster's gossip would put a request out of the usual reach within seconds.
  const reach = isLargeCluster(config.nodes.length) ? Number.POSITIVE_INFINITY : undefined;
  return useMemo(
    () =>
      new StoryEvents(
        trace,
        [key, otherKey].filter((each) => each !== undefined),
        reach,
      ),
    [trace, key, otherKey, reach],
  ).before(index);
}
