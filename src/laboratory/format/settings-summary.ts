// Short summaries of cluster settings.

import { countOf } from '#base/text/count-of.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { designName } from '#simulator/trace/text/shared-text.ts';

export const summarizeSettings = (s: Settings) => ({
  quorum: `N${s.n} R${s.r} W${s.w}`,
  mode: s.consistency === 'ap' && s.replication === 'primary-secondary' ? s.replication : designName(s),
  nodes: countOf(s.nodes.length, 'node'),
});
