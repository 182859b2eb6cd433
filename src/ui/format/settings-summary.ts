// Short summaries of cluster settings.

import { countOf } from '../../base/text/count-of';
import type { Settings } from '../../trace/events/event';
import { designName } from '../../trace/text/shared-text';

export const summarizeSettings = (s: Settings) => ({
  quorum: `N${s.n} R${s.r} W${s.w}`,
  mode: s.consistency === 'ap' && s.replication === 'primary-secondary' ? s.replication : designName(s),
  nodes: countOf(s.nodes.length, 'node'),
});
