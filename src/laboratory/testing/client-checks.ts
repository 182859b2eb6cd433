// Checks the clients in the network's picture by measuring the page.
import { boxesOverlap, distanceToBox, insetBox, isBoxInside } from '../views/picture/geometry/label-placement';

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

/** Lists the docks that cover something, leave their side, spill their contents or have lost their cable. */
export function clientProblems(): readonly string[] {
  const solids = all('[data-node], [data-client], [data-mode] > [data-controls]');
  const isPartition = all('[data-region-panel]').length === 0 && all('[data-region]').length > 0;
  const sides = all(isPartition ? '[data-region]' : '[data-ring]').map((side) => side.getBoundingClientRect());

  return all('[data-client][data-on]').flatMap((dock) => {
    const { client: name = '', on: node = '' } = dock.dataset;
    const box = dock.getBoundingClientRect();
    const others = solids.filter((each) => each !== dock).map((each) => insetBox(each.getBoundingClientRect(), 1, 1));
    const side = sides.find((each) => isBoxInside(boxOf(`[data-node=${node}]`), insetBox(each, -1, -1)));

    const problems = [
      others.some((other) => boxesOverlap(other, box)) && `${name} covers something`,
      (side === undefined || !isBoxInside(box, insetBox(side, -1, -1))) && `${name} leaves its side`,
      dock.scrollWidth > dock.clientWidth + 1 && `${name} spills its contents`,
      !isPluggedInto(name, node) && `${name}’s cable misses ${node}`,
    ];
    return problems.filter((problem) => problem !== false);
  });
}
