// What a tile shows of the selected key: the names of its versions if it is large, and otherwise their colours.
import type { NodeId } from '#base/ids.ts';
import { versionColourIndex } from '#laboratory/format/version-colours.ts';
import type { KeyState } from '#simulator/trace/facts/replicas.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { smallTextEm } from '../../picture/card-text';
import { textEm } from '../../picture/geometry/text-fit';
import { type CardSize, isLargeTile } from '../layout/card-sizes';
import type { NoteContext } from './card-notes';
import { cardValues, versionsHeld } from './card-values';

export interface TileWord {
  readonly text: string;
  /** The index of a version's colour. Undefined for other words. */
  readonly colour?: number;
  /** The version's id. */
  readonly version?: string;
}

export interface TileValues {
  /** The second line of a large tile. */
  readonly words: readonly TileWord[] | undefined;
  /** On a small tile, the key's versions on any node, oldest first. Each has the same place on every tile. */
  readonly bars: readonly { readonly id: string; readonly colour: number; readonly isHeld: boolean }[];
  readonly isStale: boolean;
  readonly hasHints: boolean;
}

const MAX_BARS = 6;
/** In em. */
const FRAME_EM = { tile: 0.3, version: 0.5, gap: 0.15 };

/** Returns a function that gives each node's. */
export function tileValues({ view, scene, hidden }: NoteContext, key: KeyState | undefined, size: CardSize) {
  const storedOn = (node: NodeId) => (key && !hidden.includes('replica') ? versionsHeld(key, node).stored : []);
  const hintedOn = (node: NodeId) => (key && !hidden.includes('hint') ? versionsHeld(key, node).hinted : []);
  const onAnyNode = [...new Set(isLargeTile(size) ? [] : key?.nodes.flatMap(storedOn))]
    .sort((a, b) => a.label.localeCompare(b.label, 'en', { numeric: true }))
    .slice(-MAX_BARS);

  const isStaleOn = (node: NodeId) => {
    const { name, replicas } = scene.selectedKey ?? {};
    if (name === undefined || !replicas?.home.includes(node) || hidden.includes('status') || hidden.includes('replica'))
      return false;
    return cardValues(view, name, node, true, { lines: 1, perLine: 1, naming: 'version' })[0]?.[0]?.status === 'stale';
  };

  return (node: NodeId): TileValues => {
    const stored = storedOn(node);
    const held = [...new Set([...stored, ...hintedOn(node)])];
    const isStale = isStaleOn(node);
    return {
      words: isLargeTile(size) ? wordsThatFit(held, isStale, size) : undefined,
      bars: onAnyNode.map(({ id, label }) => ({
        id,
        colour: versionColourIndex(label),
        isHeld: stored.some((each) => each.id === id),
      })),
      isStale,
      hasHints: !hidden.includes('hint') && (view.nodes.get(node)?.hintsHeld ?? 0) > 0,
    };
  };
}

function wordsThatFit(
  held: readonly VersionNode[],
  isStale: boolean,
  { width, fontPx }: CardSize,
): readonly TileWord[] {
  const versions = held.map(
    ({ id, label }): TileWord => ({ text: label, colour: versionColourIndex(label), version: id }),
  );
  const stale = isStale ? [{ text: 'stale' }] : [];
  const widthOf = (words: readonly TileWord[]) =>
    smallTextEm(fontPx) *
      words.reduce((sum, { text, colour }) => sum + textEm(text) + (colour === undefined ? 0 : FRAME_EM.version), 0) +
    (words.length - 1) * FRAME_EM.gap;

  const forms = [
    [...versions, ...stale],
    isStale ? stale : [...versions.slice(-1), { text: `+${versions.length - 1}` }],
    versions.length === 1 ? [{ ...versions[0], text: '•' }] : [{ text: `${versions.length}×` }],
  ];
  return forms.find((words) => widthOf(words) <= width / fontPx - FRAME_EM.tile) ?? [];
}
