// A value as the picture shows it: a chip with its short form and its version's colour. The client, the messages and
// the cards all make their chips here, so that one value looks like one object.
import { versionId } from '../../../../trace/events/causality';
import { type ShortText, shortValue, valuesOfKey } from '../../../../trace/text/short-value';
import { shortVersion } from '../../../../trace/text/version-names';
import type { ClusterView, RequestView, VersionNode } from '../../../../trace/views/views';
import { versionColourIndex } from '../../../format/version-colours';

export interface Chip {
  readonly short: ShortText;
  /** The index of its version's colour. Undefined if it stands for no version, or for several. */
  readonly colour: number | undefined;
  /** Gives a chip without a version the accent colour. */
  readonly isAccented?: boolean;
}

/** The length of a value's short form where the cards do not decide it. */
export const CHIP_CHARACTERS = 16;
const MAX_LISTED_VERSIONS = 2;

export const plainText = (text: string): ShortText => ({ text, parts: [{ text, isMarked: false }] });
export const neutralChip = (text: string): Chip => ({ short: plainText(text), colour: undefined });

export const versionChip = (
  view: ClusterView,
  key: string,
  version: VersionNode,
  characters: number,
  lines: 1 | 2 = 2,
): Chip => ({
  short: shortVersion(view.versions.get(key), version, valuesOfKey(view, key), characters, lines),
  colour: versionColourIndex(version.label),
});

/** Returns a chip for each of one or two siblings, or one that counts them. */
export function siblingChips(
  view: ClusterView,
  key: string,
  siblings: readonly Pick<VersionNode, 'dot' | 'value'>[],
  characters: number,
  lines: 1 | 2 = 2,
): readonly Chip[] {
  if (siblings.length > MAX_LISTED_VERSIONS) return [neutralChip(`${siblings.length} siblings`)];

  const others = valuesOfKey(view, key);
  return siblings.map(({ dot, value }) => {
    const label = view.versions.get(key)?.versions.get(versionId(dot))?.label;
    return {
      short: shortVersion(view.versions.get(key), { dot, value }, others, characters, lines),
      colour: label ? versionColourIndex(label) : undefined,
    };
  });
}

/** A merged value takes the place of the siblings. It is not a stored version, so it has no colour. */
export function responseChips(
  view: ClusterView,
  { key, siblings = [], merged }: Pick<RequestView, 'key' | 'siblings' | 'merged'>,
  characters: number,
  lines: 1 | 2 = 2,
): readonly Chip[] {
  if (merged === undefined) return siblingChips(view, key, siblings, characters, lines);
  return [{ short: shortValue(merged.value, valuesOfKey(view, key), characters, lines), colour: undefined }];
}

/** Returns the value of a put. Until a coordinator has stored it, it has the colour that its version will get. */
export function putChip(view: ClusterView, put: RequestView, characters: number): Chip {
  const key = view.versions.get(put.key);
  const version = [...(key?.versions.values() ?? [])].findLast(({ request }) => request === put.request);
  if (version !== undefined) return versionChip(view, put.key, version, characters);

  const short = shortValue(put.value, valuesOfKey(view, put.key), characters, 2);
  const unstored = [...view.requests.recent.values()].filter(
    (other) => other.key === put.key && other.op !== 'get' && other.outcome === 'running' && other.minted === undefined,
  );
  const place = unstored.findIndex(({ request }) => request === put.request);
  return { short, colour: place < 0 ? undefined : versionColourIndex(`D${(key?.seen ?? 0) + place + 1}`) };
}

export const chipsText = (chips: readonly Chip[]): string => chips.map(({ short }) => short.text).join(' | ');

export const quotedChip = ({ short }: Chip): string => `“${short.text}”`;
