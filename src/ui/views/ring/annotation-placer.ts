// Places labels on the ring one after another, so that none covers a node or an earlier label.
import type { NodeId } from '../../../base/ids';
import type { Size } from '../../browser/use-size';
import {
  type Box,
  boxAround,
  boxesOverlap,
  centreOf,
  countCollisions,
  distanceToBox,
  isBoxInside,
  type Obstacles,
} from './label-placement';
import { distanceToSegment, isInsidePolygon } from './link-hits';
import type { Region } from './region-geometry';
import { clamp, distance, interpolatePoint, type Point, pointAtAngle, type RingLayout, TURN } from './ring-geometry';

/** A label and the line that joins it to its node. */
export interface Callout {
  readonly box: Box;
  readonly onNode: Point;
  readonly onBox: Point;
}

/** Each cost is a penalty for one kind of position, in px. It is added to the label's distance from the node. */
export interface CalloutStyle {
  readonly gaps: readonly number[];
  readonly overBandCost: number;
  readonly insideRingCost: number;
  readonly otherSideCost: number;
  /** For covering a link of the label's own node, along which its messages travel. */
  readonly overLinkCost?: number;
}

const DIRECTIONS = Array.from({ length: 36 }, (_, i) => ((i - 18) * TURN) / 36);
const OVER_LABEL_COST = 200;
const OVER_NODE_COST = 600;

const inflateBox = ({ x, y, width, height }: Box, by: number): Box => ({
  x: x - by,
  y: y - by,
  width: width + 2 * by,
  height: height + 2 * by,
});
/** Points along the top and bottom edges of the box. */
const topAndBottomEdgePoints = ({ x, y, width, height }: Box): readonly Point[] =>
  [0, 0.25, 0.5, 0.75, 1].flatMap((across) => [y, y + height].map((edge) => ({ x: x + across * width, y: edge })));

export class AnnotationPlacer {
  /** The boxes of the labels placed so far. */
  readonly placed: Box[] = [];
  private readonly obstacles: Obstacles & { readonly boxes: Box[] };

  constructor(
    private readonly layout: RingLayout,
    private readonly points: ReadonlyMap<NodeId, Point>,
    private readonly regions: readonly Region[],
    occupied: readonly Box[],
    /** Labels keep clear of these round buttons, but a callout's line may pass beneath one. */
    buttons: readonly Box[] = [],
  ) {
    const nodes = [...points.values()];
    const { centre, nodeRadius, orbit, size } = layout;
    // At the 'dot' size, node names are drawn outside the circles, so labels must avoid them too.
    const names = size === 'dot' ? nodes.map((at) => interpolatePoint(centre, at, 1 + (nodeRadius + 14) / orbit)) : [];
    this.obstacles = {
      boxes: [...occupied, ...names.map((at) => boxAround(at, 26, 14))],
      discs: [
        ...nodes.map((at) => ({ centre: at, radius: nodeRadius })),
        ...buttons.map((box) => ({ centre: centreOf(box), radius: box.width / 2 })),
      ],
      band: undefined,
    };
  }

  reserveIfFree(box: Box): Box | undefined {
    return this.isFree(box) ? this.reserve(box) : undefined;
  }

  placeInRegion({ labelAt, outline }: Region, size: Size): Box | undefined {
    return this.placeNear(labelAt, size, (box) =>
      topAndBottomEdgePoints(inflateBox(box, 4)).every((at) => isInsidePolygon(at, outline)),
    );
  }

  /** Reserves and returns the free box nearest to a point, or undefined if none fits. */
  placeNear(at: Point, { width, height }: Size, isAllowed = (_: Box) => true): Box | undefined {
    for (let reach = 0; reach < this.layout.inner; reach += 8) {
      const box = DIRECTIONS.map((angle) => boxAround(pointAtAngle(at, reach, angle), width, height)).find(
        (each) => this.isFree(each) && isAllowed(each),
      );
      if (box !== undefined) return this.reserve(box);
    }
    return undefined;
  }

  /** Reserves and returns a box on the node's lower edge, unless it would cover another node or label. */
  placeOnRim(node: NodeId, { width, height }: Size): Box | undefined {
    const at = this.points.get(node);
    if (at === undefined || this.layout.size === 'dot') return undefined;
    const box = boxAround({ x: at.x, y: at.y + this.layout.nodeRadius + height / 2 - 4 }, width, height);
    const discs = this.obstacles.discs.filter(({ centre }) => centre !== at);
    return countCollisions(box, { ...this.obstacles, discs }) > 0 ? undefined : this.reserve(box);
  }

  /** Reserves and returns a free box near the token band at `angle`, preferably outside the ring. */
  placeNearBand(angle: number, { width, height }: Size): Box | undefined {
    const { centre, inner, outer } = this.layout;
    const half = (Math.abs(Math.sin(angle)) * width + Math.abs(Math.cos(angle)) * height) / 2;
    // Angular offsets to try, in radians. A long label can shift further and still be next to its token.
    const turns = [0, 0.06, -0.06, ...(width > 80 ? [0.16, -0.16] : [])];
    const box = [outer + 9 + half, outer + 17 + half, outer + 26 + half, inner - 5 - half]
      .flatMap((radius) => turns.map((turn) => boxAround(pointAtAngle(centre, radius, angle + turn), width, height)))
      .find((each) => this.isFree(each));
    return box && this.reserve(box);
  }

  /** Reserves and returns the free position around the node that has the lowest cost under `style`. */
  placeBesideNode(node: NodeId, size: Size, style: CalloutStyle): Callout | undefined {
    const at = this.points.get(node);
    if (at === undefined) return undefined;
    const outwards = Math.atan2(at.x - this.layout.centre.x, this.layout.centre.y - at.y);
    let best: Callout | undefined;
    let lowest = Number.POSITIVE_INFINITY;
    for (const gap of style.gaps) {
      for (const turn of DIRECTIONS) {
        const baseCost = gap + 4 * Math.abs(turn);
        if (baseCost >= lowest) continue;
        const callout = this.calloutAt(at, outwards + turn, gap, size);
        if (!this.isFree(callout.box) || distance(callout.onNode, callout.onBox) < gap * 0.7) continue;
        const cost = baseCost + this.costOf(node, callout, style);
        if (cost < lowest) [best, lowest] = [callout, cost];
      }
    }
    if (best === undefined) return undefined;
    this.reserve(best.box);
    this.obstacles.boxes.push(...boxesAlongLine(best));
    return best;
  }

  private reserve(box: Box): Box {
    this.obstacles.boxes.push(box);
    this.placed.push(box);
    return box;
  }

  private calloutAt(at: Point, angle: number, gap: number, { width, height }: Size): Callout {
    const { layout } = this;
    const tip = pointAtAngle(at, layout.nodeRadius + gap, angle);
    const anchorOffset = (component: number) => (clamp(2 * component, -1, 1) - 1) / 2;
    const x = clamp(tip.x + width * anchorOffset(Math.sin(angle)), 4, layout.width - 4 - width);
    const y = clamp(tip.y + height * anchorOffset(-Math.cos(angle)), 4, layout.height - 4 - height);
    const onBox = { x: clamp(tip.x, x + 2, x + width - 2), y: clamp(tip.y, y + 2, y + height - 2) };
    return {
      box: { x, y, width, height },
      onBox,
      onNode: interpolatePoint(at, onBox, layout.nodeRadius / distance(at, onBox)),
    };
  }

  private isFree(box: Box): boolean {
    const { width, height } = this.layout;
    const padded = inflateBox(box, 2);
    return (
      isBoxInside(padded, { x: 0, y: 0, width, height }) &&
      !this.obstacles.boxes.some((other) => boxesOverlap(padded, other)) &&
      !this.obstacles.discs.some(({ centre, radius }) => distanceToBox(padded, centre) < radius)
    );
  }

  private costOf(node: NodeId, callout: Callout, style: CalloutStyle): number {
    const { box, onNode, onBox } = callout;
    const { centre, inner, nodeRadius } = this.layout;
    const samples = topAndBottomEdgePoints(box);
    const others = [...this.points].flatMap(([other, at]) => (other === node ? [] : [at]));
    const line = boxesAlongLine(callout);
    const crossesNode = others.some((at) => distanceToSegment(at, onNode, onBox).distance < nodeRadius + 3);
    const crossedLabels = this.obstacles.boxes.filter((other) => line.some((piece) => boxesOverlap(piece, other)));
    // Reject a position whose callout line crosses a node or several labels. When nodes are drawn as dots, allow it,
    // because every line then passes close to a node's name.
    if (this.layout.size !== 'dot' && (crossesNode || crossedLabels.length > 1)) return Number.POSITIVE_INFINITY;
    const isOnOtherSide = this.regions.some(
      ({ group, outline }) => !group.nodes.includes(node) && samples.some((at) => isInsidePolygon(at, outline)),
    );
    const from = this.points.get(node) ?? onNode;
    const coversLink = (to: Point) =>
      boxesAlongLine({ onNode: from, onBox: to }).some((piece) => boxesOverlap(piece, box));
    return (
      (style.overLinkCost && others.some(coversLink) ? style.overLinkCost : 0) +
      (crossesNode ? OVER_NODE_COST : 0) +
      OVER_LABEL_COST * crossedLabels.length +
      (isOnOtherSide ? style.otherSideCost : 0) +
      (others.some((at) => distanceToBox(box, at) < nodeRadius + 10) ? 20 : 0) +
      style.overBandCost * countCollisions(box, { boxes: [], discs: [], band: this.layout }) +
      (samples.every((at) => distance(at, centre) < inner) ? style.insideRingCost : 0)
    );
  }
}

const boxesAlongLine = ({ onNode, onBox }: Omit<Callout, 'box'>): readonly Box[] =>
  [0, 0.1, 0.2, 0.3, 0.4, 0.5, 0.6, 0.7, 0.8, 0.9].map((fraction) =>
    boxAround(interpolatePoint(onNode, onBox, fraction), 8, 8),
  );
