// Numbers a key's versions: D1, D2 and so on. A label also decides the version's colour. So a replay with other settings
// takes its numbers from the original run, and the same put looks the same in both.
import type { ClusterInfoView, KeyView, VersionNode } from '../views/views';

export const numberOf = ({ label }: VersionNode): number => Number(label.slice(1));

/** Returns the label of the key's next version. One that the original run lacks is numbered after all of that run's. */
export function nextVersionLabel(
  { versionNumbers }: ClusterInfoView,
  { key, seen, versions }: Pick<KeyView, 'key' | 'seen' | 'versions'>,
  { request = '', id = '' }: { readonly request?: string; readonly id?: string },
): string {
  const original = versionNumbers?.get(key);
  if (original === undefined) return `D${seen + 1}`;

  const taken = [...versions.values()].map(numberOf);
  const number = original.of.get(request) ?? original.of.get(id);
  return `D${number === undefined || taken.includes(number) ? Math.max(original.last, ...taken) + 1 : number}`;
}
