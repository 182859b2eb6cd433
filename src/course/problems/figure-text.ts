// Describes a problem's figure in plain text, with every given that the drawing has.
import { assertUnreachable } from '../../base/assert';
import type { Figure } from './problem';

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
