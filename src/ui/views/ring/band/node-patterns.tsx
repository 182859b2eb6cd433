// SVG patterns that distinguish nodes with the same colour, on both their circles and their ranges.

/** Defines the patterns `<id>striped` and `<id>dotted`. */
export const NodePatterns = ({ id }: { readonly id: string }) => (
  <defs>
    <pattern id={`${id}striped`} width="5" height="5" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
      <line x1="0" y1="0" x2="0" y2="5" stroke="var(--stage)" strokeWidth="2.2" />
    </pattern>
    <pattern id={`${id}dotted`} width="5" height="5" patternUnits="userSpaceOnUse">
      <circle cx="2.5" cy="2.5" r="1.2" fill="var(--stage)" />
    </pattern>
  </defs>
);
