// Places the selected key's label near its dot, clear of the ring and of the numbered preference list badges.
import { type Box, boxAround, centreOf, choosePosition, diagramBounds, type Obstacles } from './label-placement';
import { clamp, distance, type Point, type RingLayout } from './ring-geometry';

export interface KeyLabel {
  readonly box: Box;
  readonly anchor: 'start' | 'end';
  readonly characters: number;
  /** Whether the label also shows the key's token. A small ring has room only for the key's name. */
  readonly hasToken: boolean;
  /** A line from the dot to the label, if they are far apart. */
  readonly leader: { readonly from: Point; readonly to: Point } | undefined;
}

export const BADGE_RADIUS = 10;
export const NAME_SIZE = 12;
export const TOKEN_SIZE = 12;
/** Distances from the ring's outer edge, in px. */
export const GAPS = { walk: 6, badge: 13, dot: 10 } as const;

const DISTANCES = [9, 22, 40, 64, 92, 124];
const SLANTS = [0, -0.35, 0.35, -0.7, 0.7, -1.1, 1.1, -1.5, 1.5];
const LENGTHS = [26, 16, 10];
const TOKEN_CHARACTERS = 9;
const MIN_RADIUS_FOR_TOKEN = 120;
const MARGIN = 4;
/** Approximate width of the UI font's widest letters, relative to the font size. */
const CHARACTER_WIDTH_EM = 0.61;

export function placeKeyLabel(
  layout: RingLayout,
  { dot, walkStart }: { readonly dot: Point; readonly walkStart: number },
  badges: readonly Point[],
  name: string,
  scale: number,
  occupied: readonly Box[],
): KeyLabel | undefined {
  const { centre, outer, inner } = layout;
  const hasToken = outer >= MIN_RADIUS_FOR_TOKEN * scale;
  const rows = (NAME_SIZE + (hasToken ? TOKEN_SIZE : 0)) * scale * 1.25;
  const tokenWidth = hasToken ? TOKEN_CHARACTERS * TOKEN_SIZE * scale * CHARACTER_WIDTH_EM : 0;
  const widthOf = (characters: number) => Math.max(tokenWidth, characters * NAME_SIZE * scale * CHARACTER_WIDTH_EM);
  const lengths = [...new Set(LENGTHS.map((limit) => Math.min(name.length, limit)))];
  const near = DISTANCES.flatMap((gap) =>
    lengths.flatMap((characters) =>
      candidateBoxesOutside(dot, walkStart, gap, widthOf(characters), rows).map((box) => ({ box, characters })),
    ),
  );
  const far = lengths.flatMap((characters) =>
    cornerBoxes(layout, dot, widthOf(characters), rows).map((box) => ({ box, characters })),
  );
  const obstacles: Obstacles = {
    boxes: [...occupied, ...badges.map((at) => boxAround(at, 2 * BADGE_RADIUS + 2, 2 * BADGE_RADIUS + 2))],
    discs: [{ centre: dot, radius: 9 }],
    band: { centre, inner: inner - 4, outer: outer + GAPS.walk + 2 },
  };
  const chosen = choosePosition([...near, ...far], obstacles, diagramBounds(layout, MARGIN));
  if (chosen === undefined) return undefined;
  const { box, characters } = chosen;
  const anchor = box.x + box.width / 2 >= dot.x ? 'start' : 'end';
  const tip = { x: clamp(dot.x, box.x, box.x + box.width), y: clamp(dot.y, box.y, box.y + box.height) };
  const isFar = distance(tip, dot) > 18;
  return { box, anchor, characters, hasToken, leader: isFar ? { from: dot, to: tip } : undefined };
}

/** Candidate boxes at `distance` from the dot, starting radially outwards and then at increasing angles. */
function candidateBoxesOutside(
  dot: Point,
  outwards: number,
  distance: number,
  width: number,
  height: number,
): readonly Box[] {
  return SLANTS.map((slant) => {
    const dx = Math.sin(outwards + slant);
    const dy = -Math.cos(outwards + slant);
    return {
      x: dot.x + distance * dx - (width * (1 - dx)) / 2,
      y: dot.y + distance * dy - (height * (1 - dy)) / 2,
      width,
      height,
    };
  });
}

/** Fallback boxes in the corners of the ring's bounding square and of the diagram, nearest to the dot first. */
function cornerBoxes(layout: RingLayout, dot: Point, width: number, height: number): readonly Box[] {
  const { centre } = layout;
  const reach = layout.outer + GAPS.badge + BADGE_RADIUS;
  const boxes = [-1, 1].flatMap((sideways) =>
    [-1, 1].flatMap((upright) =>
      [reach, Number.POSITIVE_INFINITY].map((far) => ({
        x: clamp(sideways < 0 ? centre.x - reach : centre.x + reach - width, MARGIN, layout.width - MARGIN - width),
        y: clamp(upright < 0 ? centre.y - far - height : centre.y + far, MARGIN, layout.height - MARGIN - height),
        width,
        height,
      })),
    ),
  );
  return boxes.sort((a, b) => distance(centreOf(a), dot) - distance(centreOf(b), dot));
}
