// What a sentence calls a version. A short value is quoted: “pen, ink”. Any other has its name, D2, which is followed by
// its label where the reader may not know it yet: D2 “holder: ben, …”. A name belongs to one key in one run.
import { versionId } from '../events/causality';
import type { SiblingSummary, ValueSummary } from '../events/event';
import type { KeyView, RequestView, VersionNode } from '../views/views';
import { LABEL_CHARACTERS, showsAllDifferences, type Values, wholeLabel } from './value-label';
import { type VersionLabel, versionLabel } from './version-label';

/** Names a new version. `earlier` are the key's versions, of which one may have another value that reads the same. */
export function nameNewVersion(
  { label, value }: Pick<VersionNode, 'label' | 'value'>,
  earlier: Iterable<VersionNode>,
): string {
  if (value === undefined) return 'a tombstone';

  const text = wholeLabel(value, LABEL_CHARACTERS);
  if (text === undefined) return label;

  const name = quoted(text);
  for (const other of earlier) if (other.name === name && other.value?.digest !== value.digest) return label;
  return name;
}

/** For a list with several keys, where a label has its name only if captions use that: `pen` or `D2 holder: ben, …`. */
export function listedLabel(key: KeyView | undefined, version: Partial<SiblingSummary>, beside?: Values): VersionLabel {
  const label = versionLabel(key, version, beside);
  return label.name === undefined || versionName(key, version) === label.name ? label : { ...label, name: undefined };
}

/** Returns `“pen”` or `D2`. Without a dot, or if the key's history lacks it, names the value. */
export function versionName(key: KeyView | undefined, { dot, value }: Partial<SiblingSummary>): string {
  const version = dot && key?.versions.get(versionId(dot));
  return version?.name ?? valueName(key, value);
}

/** Returns `“pen”` or `D2 “holder: ben, …”`, or only `D2` if its label would read like another version's. */
export function labelledName(key: KeyView | undefined, version: Partial<SiblingSummary>): string {
  const name = versionName(key, version);
  const label = versionLabel(key, version);
  return name === label.name && label.ambiguous === undefined ? `${name} ${quoted(label.text)}` : name;
}

/**
 * Names a value by the first write of `key` that has it, so the value may come from another run. A value that no write
 * has, such as the result of a merge, is described by how it differs from `parents`.
 */
export function valueName(
  key: KeyView | undefined,
  value: ValueSummary | undefined,
  parents: Values = [],
  noun = 'a new value',
): string {
  if (value === undefined) return 'a tombstone';

  const versions = [...(key?.versions.values() ?? [])];
  const written = versions.find((version) => version.value?.digest === value.digest);
  if (written !== undefined) return labelledName(key, written);

  const { text, isWhole } = versionLabel(key, { value }, parents);
  const label = quoted(text);
  if (isWhole && !versions.some(({ name }) => name === label)) return label;

  // Only a complete list of differences tells this value from another one.
  return showsAllDifferences(value, parents) ? `${noun} ${label}` : `${noun} #${value.digest.slice(0, 4)} ${label}`;
}

/** Names the value of a put. Until a coordinator has created its version, it has only a label. */
export function putName(key: KeyView | undefined, { request, value }: Pick<RequestView, 'request' | 'value'>): string {
  if (value === undefined) return 'a tombstone';

  const version = [...(key?.versions.values() ?? [])].find((each) => each.request === request);
  if (version !== undefined) return labelledName(key, version);

  const { text, ambiguous } = versionLabel(key, { value });
  return quoted(ambiguous ?? text);
}

/** For a list or a label, where a value needs no quotation marks. */
export const unquoted = (name: string): string => name.replace(/^“(.*\S.*)”$/s, '$1');

/** The label of a blank value has quotation marks of its own. */
const quoted = (label: string): string => `“${label.normalize().replace(/^"(\s*)"$/, '$1')}”`;

/** Such as `via n1`, or `via n2, coordinated by n1` for a write that was forwarded. */
export function routeText({ via, coordinator }: VersionNode): string {
  if (via === coordinator) return `via ${via}`;
  return via === undefined ? `with the coordinator ${coordinator}` : `via ${via}, coordinated by ${coordinator}`;
}
