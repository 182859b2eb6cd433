// Draws a dot at each stored key's token and highlights keys with siblings or with a new owner.
import { nodeColour } from '#laboratory/format/node-colours.ts';
import type { NetworkFrame } from '../scene/use-network-frame';
import type { KeyDot } from '../scene/use-network-scene';

interface KeyDotsProps extends Pick<NetworkFrame, 'indexOf'> {
  readonly dots: readonly KeyDot[];
  readonly hovered: string | undefined;
}

export function KeyDots({ dots, hovered, indexOf }: KeyDotsProps) {
  const colourOf = (owner: KeyDot['owner']) => (owner === undefined ? 'var(--ink-2)' : nodeColour(indexOf(owner)));

  return dots.map(({ key, at, siblings, owner, gainer, isSample }) => (
    <circle
      key={key}
      data-key={key}
      data-owner={owner}
      cx={at.x}
      cy={at.y}
      r={gainer || isSample ? 6.5 : hovered === key ? 4 : siblings || owner ? 3 : 2}
      fill={siblings ? 'var(--warn)' : isSample ? 'var(--ink)' : colourOf(gainer ?? owner)}
      stroke={gainer || isSample ? 'var(--stage)' : undefined}
      strokeWidth="1.5"
      style={{ cursor: 'pointer' }}
    >
      <title>{siblings ? `${key}: has siblings` : key}</title>
    </circle>
  ));
}
