// Describes a problem's figure in plain text, with every given that the drawing has.
import { assertUnreachable } from '#base/assert.ts';
import type { Figure, RingFigure, TreeFigure } from './problem';

export function figureText(figure: Figure): string {
  switch (figure.kind) {
    case 'ring': {
      const { range, tokens, keys, states } = figure;
      const marks = [
        ...tokens.map(({ node, token }) => `${node} at ${token}${states?.has(node) ? ` (${states.get(node)})` : ''}`),
        ...keys.map(({ name, token }) => `key ${name} at ${token}`),
      ];
      return `A ring from ${range.join(' to ')}: ${marks.join(', ')}`;
    }
    case 'tables':
      return figure.tables
        .flatMap(({ title, columns, rows }) => [
          `${title}:`,
          ...[columns, ...rows].map((row) => `  ${row.join(' | ')}`),
        ])
        .join('\n');
    case 'tree':
      return [
        'Box i has the children 2i and 2i + 1:',
        ...figure.boxes.map(({ name, hashes }) => `  Box ${name}: A ${hashes[0]}, B ${hashes[1]}`),
      ].join('\n');
    case 'replicas':
      return `${figure.count} replicas`;
    default:
      return assertUnreachable(figure);
  }
}

/** The search that a solved ring draws. Empty if the problem has none. */
export function walkText({ tokens, walk = [] }: RingFigure): string {
  const stops = walk.map(({ token, rank }) => {
    const owner = tokens.find((each) => each.token === token)?.node;
    return `${rank === undefined ? 'skips' : 'takes'} ${owner} at ${token}`;
  });
  return stops.length === 0 ? '' : `The search ${stops.join(', ')}`;
}

/** A box of a tree, with the boxes that its edges lead to. Comparing its hashes is the student's job. */
export function boxText({ boxes }: TreeFigure, index: number, showsHashes: boolean): string {
  const { name, hashes = [] } = boxes[index] ?? {};
  const children = boxes.slice(2 * index + 1, 2 * index + 3).map((child) => child.name);
  const place = children.length === 0 ? 'a bucket' : `with children ${children.join(' and ')}`;
  return `Box ${name}, ${place}${showsHashes ? `: A has ${hashes[0]}, B has ${hashes[1]}` : ''}`;
}
