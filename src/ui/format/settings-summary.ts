// Short summaries of cluster settings.
import type { Settings } from '../../trace/events/event';
import { designName } from '../../trace/text/shared-text';
import { countText } from './numbers';

export const summarizeSettings = (s: Settings) => ({
  quorum: `N${s.n} R${s.r} W${s.w}`,
  mode: s.consistency === 'ap' && s.replication === 'primary-secondary' ? s.replication : designName(s),
  nodes: countText(s.nodes.length, 'node'),
});
