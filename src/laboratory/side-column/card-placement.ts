// Chooses where a floating card goes: next to what it describes, and over as little else as possible.

type Rectangle = Readonly<Record<'x' | 'y' | 'width' | 'height', number>>;

const GAP = 10;

const overlap = (a: Rectangle, b: Rectangle): number =>
  Math.max(0, Math.min(a.x + a.width, b.x + b.width) - Math.max(a.x, b.x)) *
  Math.max(0, Math.min(a.y + a.height, b.y + b.height) - Math.max(a.y, b.y));

/** Returns a place within `room`. Without an anchor, the card goes to one of its corners. */
export function placeBeside(
  anchor: Rectangle | undefined,
  { width, height }: Pick<Rectangle, 'width' | 'height'>,
  room: Rectangle,
  obstacles: readonly Rectangle[],
): Rectangle {
  const around = anchor ?? room;
  const [right, bottom] = [around.x + around.width, around.y + around.height];
  const sides = [right + GAP, around.x - GAP - width];
  const ends = [bottom + GAP, around.y - GAP - height];

  const places = [
    ...sides.flatMap((x) => [around.y, bottom - height].map((y) => ({ x, y }))),
    ...ends.flatMap((y) => [around.x, right - width].map((x) => ({ x, y }))),
    ...ends.flatMap((y) => sides.map((x) => ({ x, y }))),
  ].map(({ x, y }) => ({
    x: Math.max(room.x, Math.min(x, room.x + room.width - width)),
    y: Math.max(room.y, Math.min(y, room.y + room.height - height)),
    width,
    height,
  }));

  // Covering the anchor is worse than covering anything else.
  const costOf = (place: Rectangle): number =>
    obstacles.reduce(
      (sum, each) => sum + overlap(place, each),
      anchor && overlap(place, anchor) > 0 ? width * height : 0,
    );
  return places.reduce((best, place) => (costOf(place) < costOf(best) ? place : best));
}
