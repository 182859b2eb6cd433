// Short summaries of cluster settings.
import type { Settings } from '../../trace/events/event';
import { countText } from './numbers';

const MODES = { ap: 'AP sloppy', cp: 'CP strict', ca: 'CA' } as const;

/** Without hinted handoff, `ap` uses no fallbacks, which makes it the textbook strict quorum. */
const modeText = ({ consistency, hintedHandoff }: Settings): string =>
  consistency === 'ap' && !hintedHandoff ? 'AP no hints' : MODES[consistency];

export const summarizeSettings = (s: Settings) => ({
  quorum: `N${s.n} R${s.r} W${s.w}`,
  mode: s.consistency === 'ap' && s.replication === 'primary-secondary' ? s.replication : modeText(s),
  nodes: countText(s.nodes.length, 'node'),
});
