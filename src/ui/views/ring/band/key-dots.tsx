// Draws a dot at each stored key's token and highlights keys with siblings.
import type { KeyDot } from '../scene/use-ring-scene';

interface KeyDotsProps {
  readonly dots: readonly KeyDot[];
  readonly hovered: string | undefined;
}

export function KeyDots({ dots, hovered }: KeyDotsProps) {
  return dots.map(({ key, at, siblings }) => (
    <circle
      key={key}
      data-key={key}
      cx={at.x}
      cy={at.y}
      r={hovered === key ? 4 : siblings ? 3 : 2}
      fill={siblings ? 'var(--warn)' : 'var(--ink-2)'}
      style={{ cursor: 'pointer' }}
    >
      <title>{siblings ? `${key}: has siblings` : key}</title>
    </circle>
  ));
}
