// Checks the clients in the network's picture by measuring the page.
import { range } from 'd3';
import { boxesOverlap, distanceToBox, insetBox, isBoxInside } from '../views/ring/geometry/label-placement';

const all = (selector: string) => [...document.querySelectorAll<HTMLElement>(selector)];
const boxOf = (selector: string) => document.querySelector(selector)?.getBoundingClientRect() ?? new DOMRect();

function pointsOfArrow(name: string | undefined): readonly DOMPoint[] {
  const arrow = document.querySelector<SVGPathElement>(`[data-request-arrow=${name}] path`);
  return range(0, arrow?.getTotalLength() ?? 0, 2).flatMap(
    (along) => arrow?.getPointAtLength(along).matrixTransform(arrow.getScreenCTM() ?? undefined) ?? [],
  );
}

/** Whether a client's arrow, tag or words show that it enters through `via`. */
export function showsEntry(name: string, via: string): boolean {
  const node = boxOf(`[data-node=${via}]`);
  const pill = all(`[data-ring-client=${name}]`)[0];
  const points = pointsOfArrow(name);
  const joinsEnds =
    pill !== undefined &&
    points.some((at) => distanceToBox(pill.getBoundingClientRect(), at) < 2) &&
    points.some((at) => distanceToBox(node, at) < 14);

  const hasTag = boxesOverlap(insetBox(node, -1, -1), boxOf(`[data-client-tag=${name}]`));
  return joinsEnds || hasTag || new RegExp(`via\\s${via}\\b`).test(pill?.textContent ?? '');
}

/** Lists the pills and tags that cover something, and the arrows that cross something, leave their side or miss their ends. */
export function clientProblems(): readonly string[] {
  const solids = all('[data-node], [data-client], [data-client-tag], [data-mode] > [data-controls]');
  const sides = all('[data-region]').map((side) => insetBox(side.getBoundingClientRect(), -1, -1));
  const boxesApartFrom = (...own: readonly (Element | undefined)[]) =>
    solids.filter((each) => !own.includes(each)).map((each) => insetBox(each.getBoundingClientRect(), 1, 1));

  const ofTags = all('[data-client-tag]').map((tag) => {
    const others = boxesApartFrom(tag, all(`[data-node=${tag.dataset.on}]`)[0]);
    return (
      others.some((other) => boxesOverlap(other, tag.getBoundingClientRect())) && `${tag.title}’s tag covers something`
    );
  });
  const ofPills = all('[data-client]').flatMap((pill) => {
    const { client: name = '', via = '' } = pill.dataset;
    const box = pill.getBoundingClientRect();
    const others = boxesApartFrom(pill);
    const side = sides.length === 0 ? boxOf('[data-ring]') : sides.find((each) => isBoxInside(box, each));
    const points = pointsOfArrow(name);

    return [
      others.some((other) => boxesOverlap(other, box)) && `${name} covers something`,
      (!side || !isBoxInside(box, side) || points.some((at) => distanceToBox(side, at) > 0)) &&
        `${name} leaves its side`,
      others.some((other) => points.some((at) => distanceToBox(other, at) === 0)) &&
        `${name}’s arrow crosses something`,
      points.length > 0 && !showsEntry(name, via) && `${name}’s arrow misses its node`,
    ];
  });
  return [...ofTags, ...ofPills].filter((problem) => problem !== false);
}
