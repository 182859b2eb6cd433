// The one label of a version, which cards, captions and figures share. It is the whole value if that fits. Otherwise it
// shows how the version differs from its siblings or, if it has none, from its parents.
import { versionId } from '../events/causality';
import type { Dot, ValueSummary } from '../events/event';
import type { KeyView, VersionNode } from '../views/views';
import { labelRoom, labelsOf, type Values, wholeLabel } from './value-label';

export interface VersionLabel {
  /** `D2`, which also decides the colour. Undefined for a value without a version in the trace. */
  readonly name: string | undefined;
  /** `holder: ben, price: 95, …`, or `deleted` for a tombstone. Only a number can be longer than its room. */
  readonly text: string;
  readonly isWhole: boolean;
  /** Set if `text` needs a hash to differ from another label. It is the text without that hash. */
  readonly ambiguous?: string;
}

/**
 * Returns a version's label at the moment of `key`. It changes only when the version gets other siblings.
 *
 * A value that the key's history lacks, such as a merge result or a put on its way, is compared with the values
 * `beside` it, or else with the key's newest versions.
 */
export function versionLabel(
  key: KeyView | undefined,
  { dot, value }: { readonly dot?: Dot | undefined; readonly value?: ValueSummary | undefined },
  beside?: Values,
  characters = labelRoom(value),
): VersionLabel {
  const version = dot && key?.versions.get(versionId(dot));
  const name = version?.label;
  const whole = wholeLabel(value, characters);
  if (whole !== undefined) return { name, text: whole, isWhole: true };

  const history = [...(key?.versions.values() ?? [])];
  const { text, tagged } =
    version === undefined
      ? labelsOf(value, beside ?? valuesOf(headsOf(history)), characters)
      : labelsOf(version.value, valuesOf(comparedWith(version, history)), characters);
  return { name, text: tagged ?? text, isWhole: false, ...(tagged !== undefined && { ambiguous: text }) };
}

const valuesOf = (versions: readonly VersionNode[]): Values => versions.map(({ value }) => value);

/** Returns the version and its siblings as they were just before it was replaced, or else its parents. */
function comparedWith({ id, parents }: VersionNode, history: readonly VersionNode[]): readonly VersionNode[] {
  const replacement = history.findIndex((other) => other.parents.includes(id));
  const siblings = headsOf(replacement === -1 ? history : history.slice(0, replacement));
  const hasSibling = siblings.some((other) => other.id !== id && other.value !== undefined);
  return hasSibling ? siblings : history.filter((other) => parents.includes(other.id));
}

function headsOf(versions: readonly VersionNode[]): readonly VersionNode[] {
  const replaced = new Set(versions.flatMap(({ parents }) => parents));
  return versions.filter(({ id }) => !replaced.has(id));
}
