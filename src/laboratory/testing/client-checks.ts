// Checks the clients in the network's picture by measuring the page.
import {
  boxesOverlap,
  centreOf,
  distanceToBox,
  insetBox,
  isBoxInside,
} from '../views/picture/geometry/label-placement';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();

/** Whether a client's cable joins its dock to the card of `node`. */
export function isPluggedInto(name: string, node: string): boolean {
  const cable = document.querySelector<SVGPolylineElement>(`[data-cable=${name}] polyline`);
  const ends = [0, cable?.getTotalLength() ?? 0].map((along) =>
    cable?.getPointAtLength(along).matrixTransform(cable.getScreenCTM() ?? undefined),
  );
  return [`[data-client=${name}]`, `[data-node=${node}]`].every((selector, i) => {
    const end = ends[i];
    return end !== undefined && distanceToBox(boxOf(selector), end) < 2;
  });
}

/** Returns the name of the side whose region has the middle of an element, in the same picture. */
export function drawnSideOf(element: Element | null | undefined): string | undefined {
  const { x, y } = centreOf(element?.getBoundingClientRect() ?? new DOMRect());
  const regions =
    element?.closest('[data-ring], [role=group]')?.querySelectorAll<SVGPathElement>('[data-region]') ?? [];
  return [...regions].find((region) =>
    region.isPointInFill(new DOMPoint(x, y).matrixTransform(region.getScreenCTM()?.inverse())),
  )?.dataset.region;
}

const LINE_STEP_PX = 3;

/** Lists the cards, docks and labels that the line of a partition crosses, and the labels that cover a card or a dock. */
export function partitionProblems(): readonly string[] {
  const line = document.querySelector<SVGPathElement>('[data-ring] [data-gap]');
  if (line === null) return [];

  const points = Array.from({ length: line.getTotalLength() / LINE_STEP_PX }, (_, i) =>
    line.getPointAtLength(i * LINE_STEP_PX).matrixTransform(line.getScreenCTM() ?? undefined),
  );
  const parts = all('[data-ring] :is([data-node], [data-client][data-on], [data-side])').map((part) => ({
    name: part.dataset.side ?? part.dataset.client ?? part.dataset.node,
    isLabel: part.dataset.side !== undefined,
    box: insetBox(part.getBoundingClientRect(), 1, 1),
  }));
  return parts.flatMap(({ name, isLabel, box }) => [
    ...(points.some((at) => distanceToBox(box, at) === 0) ? [`the line crosses ${name}`] : []),
    ...(isLabel && parts.some((other) => other.box !== box && boxesOverlap(other.box, box))
      ? [`${name} covers something`]
      : []),
  ]);
}

/** Lists the docks that cover something, leave their side, spill their contents or have lost their cable. */
export function clientProblems(): readonly string[] {
  const solids = all('[data-node], [data-client], [data-mode] > [data-controls]');
  const pictures = all('[data-ring]').map((picture) => insetBox(picture.getBoundingClientRect(), -1, -1));

  return all('[data-client][data-on]').flatMap((dock) => {
    const { client: name = '', on: node = '' } = dock.dataset;
    const box = dock.getBoundingClientRect();
    const others = solids.filter((each) => each !== dock).map((each) => insetBox(each.getBoundingClientRect(), 1, 1));
    const isOnItsSide = drawnSideOf(dock) === drawnSideOf(document.querySelector(`[data-node=${node}]`));

    const problems = [
      others.some((other) => boxesOverlap(other, box)) && `${name} covers something`,
      !(isOnItsSide && pictures.some((picture) => isBoxInside(box, picture))) && `${name} leaves its side`,
      dock.scrollWidth > dock.clientWidth + 1 && `${name} spills its contents`,
      !isPluggedInto(name, node) && `${name}’s cable misses ${node}`,
    ];
    return problems.filter((problem) => problem !== false);
  });
}
