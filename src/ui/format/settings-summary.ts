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

/** Lists the quorum, consistency and conflict settings that differ in `to`, e.g. `CP strict, W = 1`. */
export function describeSettingsDiff(from: Settings, to: Settings): string {
  const isForced = to.consistency === 'ca' && from.consistency !== 'ca'; // CA implies R = W = N
  const quorum = (isForced ? (['n'] as const) : (['n', 'r', 'w'] as const)).flatMap((name) =>
    from[name] === to[name] ? [] : [`${name.toUpperCase()} = ${to[name]}`],
  );
  const mode = from.consistency === to.consistency ? [] : [MODES[to.consistency]];
  const hasCustomMerge = to.mergeFunction !== undefined && to.mergeFunction !== from.mergeFunction;
  const conflictsDiffer = from.conflicts !== to.conflicts || from.mergeFunction !== to.mergeFunction;
  const conflicts = conflictsDiffer ? [hasCustomMerge ? 'custom merge' : to.conflicts] : [];
  return [...mode, ...quorum, ...conflicts].join(', ');
}
