// Whether generated traffic is running. It is apart from subject.ts because start-up needs it.

import type { ClusterView } from '#simulator/trace/views/views.ts';

export const isLoaded = ({ loads }: ClusterView): boolean =>
  [...loads.all.values()].some(({ endedAt }) => endedAt === undefined);
