import { compareLabels, versionColourIndex } from '#laboratory/format/version-colours.ts';
import { versionId } from '#simulator/trace/events/causality.ts';
import { nextVersionLabel } from '#simulator/trace/facts/version-numbers.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import type { ClusterView, RequestView } from '#simulator/trace/views/views.ts';

export interface Chip {
  /** The version's name, such as `D2`, which stands before the value. */
  readonly name?: string | undefined;
  /** The version's id, by which pointing at it finds it in the other pictures. */
  readonly version?: string | undefined;
  readonly text: string;
  /** Whether `text` is a version's whole value. */
  readonly isWhole?: boolean;
  /** Whether `text` needs a hash to differ from another version's. */
  readonly hasHash?: boolean;
  /** The index of its version's colour. Undefined if it stands for no version, or for several. */
  readonly colour: number | undefined;
  /** Gives a chip without a version the accent colour. */
  readonly isAccented?: boolean;
}

const MAX_LISTED_VERSIONS = 2;

export const neutralChip = (text: string): Chip => ({ text, colour: undefined });

export const onlyValue = <Value extends Chip>(chip: Value): Value => ({ ...chip, name: undefined });

export const onlyName = <Value extends Chip>(chip: Value): Value =>
  chip.name === undefined ? chip : { ...chip, name: undefined, isWhole: false, text: chip.name };

type Version = Parameters<typeof versionLabel>[1];

interface ChipOptions {
  readonly siblings?: readonly Version[];
  /** The room for its label, if that is not a caption's. */
  readonly characters?: number | undefined;
}

export function versionChip(view: ClusterView, key: string, version: Version, options: ChipOptions = {}): Chip {
  const beside = options.siblings?.map(({ value }) => value);
  const { name, text, isWhole, ambiguous } = versionLabel(view.versions.get(key), version, beside, options.characters);
  const colour = name === undefined ? undefined : versionColourIndex(name);
  return {
    name,
    version: version.dot && versionId(version.dot),
    isWhole,
    text,
    colour,
    ...(ambiguous !== undefined && { hasHash: true }),
  };
}

/** Returns a chip for each of one or two siblings, or one that counts them. */
export function siblingChips(
  view: ClusterView,
  key: string,
  siblings: readonly Version[],
  characters?: number,
): readonly Chip[] {
  if (siblings.length > MAX_LISTED_VERSIONS) return [neutralChip(`${siblings.length} siblings`)];
  return siblings
    .map((sibling) => versionChip(view, key, sibling, { siblings, characters }))
    .sort((a, b) => compareLabels(a.name, b.name));
}

/** A merged value takes the place of the siblings. It is not a stored version, so it has no name or colour. */
export const responseChips = (
  view: ClusterView,
  { key, siblings = [], merged }: Pick<RequestView, 'key' | 'siblings' | 'merged'>,
): readonly Chip[] => (merged ? [versionChip(view, key, { value: merged.value })] : siblingChips(view, key, siblings));

/** Returns the value of a put. Until a coordinator has stored it, it has the colour that its version will get. */
export function putChip(view: ClusterView, put: RequestView, characters?: number): Chip {
  const key = view.versions.get(put.key);
  const version = [...(key?.versions.values() ?? [])].findLast(({ request }) => request === put.request);
  if (version !== undefined) return versionChip(view, put.key, version, { characters });

  const { text } = versionChip(view, put.key, { value: put.value }, { characters });
  const unstored = [...view.requests.recent.values()].filter(
    (other) => other.key === put.key && other.op !== 'get' && other.outcome === 'running' && other.minted === undefined,
  );
  const place = unstored.findIndex(({ request }) => request === put.request);
  if (place < 0) return { text, colour: undefined };

  const before = { key: put.key, seen: (key?.seen ?? 0) + place, versions: key?.versions ?? new Map() };
  return { text, colour: versionColourIndex(nextVersionLabel(view.cluster, before, put)) };
}

export const chipsText = (chips: readonly Chip[]): string => chips.map(({ text }) => text).join(' | ');

export const quotedChip = ({ name, text }: Chip): string => `${name === undefined ? '' : `${name} `}“${text}”`;
