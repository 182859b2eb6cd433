// Finds the settings of What if that stand for a remedy of Why?.
import type { Settings } from '#store/protocol/settings.ts';
import type { Design } from '../comparison/comparison';
import { isSame } from '../comparison/designs';
import type { Changes } from './plan';

/**
 * `replayed` are the settings with which the remedy was tried, if it was. Returns undefined if the remedy is no setting,
 * such as a named level, or PR and PW, which its design only imitates.
 */
export function changesOfRemedy(own: Settings, design: Design, replayed: Settings | undefined): Changes | undefined {
  const { config = {}, quorum } = design;
  if (quorum !== undefined && quorum !== 'cluster') return undefined;

  const isQuorum = (name: string) => name === 'r' || name === 'w';
  const hasValue = (settings: Changes, name: string) => isSame(settings[name], config[name] ?? undefined);
  const names = Object.keys(config);
  if (replayed !== undefined && names.some((name) => !isQuorum(name) && !hasValue(replayed, name))) return undefined;

  // The cluster's own R and W are a change only if they replace those of the requests.
  const changed = names.filter((name) => !hasValue(own, name) || (isQuorum(name) && quorum === 'cluster'));
  return changed.length === 0 ? undefined : Object.fromEntries(changed.map((name) => [name, config[name]]));
}
