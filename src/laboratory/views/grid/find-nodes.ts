// The search box of the grid.
import type { NodeId } from '#base/ids.ts';

/** Reads a name (`n7`), its number (`7`) or a range (`n7-n20`, `7 to 20`). Returns no nodes if a name is unknown. */
export function findNodes(nodes: readonly NodeId[], typed: string): readonly NodeId[] {
  const names = nodes.map((node) => node.toLowerCase());
  const placeOf = (name: string) => (names.includes(name) ? names.indexOf(name) : names.indexOf(`n${name}`));

  const text = typed.trim().toLowerCase();
  const ends = (names.includes(text) ? [text] : text.split(/\s*[-–]\s*|\s+to\s+/)).map(placeOf);
  return ends.length > 2 || ends.includes(-1) ? [] : nodes.slice(Math.min(...ends), Math.max(...ends) + 1);
}
