// The ranges whose owner changes when a node joins or leaves (rule 5).
import { sorted } from '../../answers';
import { clockwiseFrom, ringFigure } from '../../clusters';
import type { Part } from '../../problem';
import { allNodes, isJoin, type Numbers } from './numbers';

/** Returns, for each token of the node that joins or leaves, two parts and a sentence with their answers. */
export function movedRanges(numbers: Numbers): readonly { readonly parts: readonly Part[]; readonly text: string }[] {
  const { range, change } = numbers;
  const ring = ringFigure({ ...numbers, nodes: allNodes(numbers) });
  const own = ring.tokens.filter(({ node }) => node === change.id);
  const direction = isJoin(numbers) ? 'from' : 'to';

  return own.map(({ token }) => {
    const order = clockwiseFrom(ring, token);
    const previous = order.at(-1)?.token ?? token;
    const first = previous === range[1] ? range[0] : previous + 1;
    const neighbour = order.find(({ node }) => node !== change.id)?.node ?? '';
    const which = own.length > 1 ? ` (token ${token})` : '';
    const text = `The range ${first} to ${token} moves ${direction} ${neighbour}.`;

    const parts: Part[] = [
      {
        topic: 'range',
        label: `First and last hash of the range whose owner changes${which}`,
        format: { type: 'range', range },
        expected: [String(first), String(token)],
        explain: () =>
          `${change.id}’s range starts just after the previous token, ${previous}, and includes its own token: ${first} to ${token}.`,
      },
      {
        topic: 'range',
        label: `That range${which} moves ${direction}`,
        format: { type: 'choice', names: sorted(ring.tokens.flatMap(({ node }) => (node === change.id ? [] : node))) },
        expected: [neighbour],
        explain: () => `Without ${change.id}, the first token clockwise from ${token} is ${neighbour}’s. ${text}`,
      },
    ];
    return { parts, text };
  });
}
