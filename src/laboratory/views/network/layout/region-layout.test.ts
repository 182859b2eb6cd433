import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { boxesOverlap, isBoxInside } from '../../picture/geometry/label-placement';
import { layoutRegions } from './region-layout';

const AREAS = [
  { x: 0, y: 0, width: 380, height: 440 },
  { x: 0, y: 0, width: 1040, height: 460 },
  { x: 0, y: 0, width: 1580, height: 760 },
];
const cases = AREAS.flatMap((area) =>
  [2, 3, 4, 5].flatMap((regions) => [3, 4, 12].map((size) => ({ area, regions, size }))),
);

it.each(cases)('$regions regions of $size nodes fit in $area.width px without overlap', ({ area, regions, size }) => {
  const groups = Array.from({ length: regions }, (_, r) => ({
    name: `r${r}`,
    shortName: `r${r}`,
    nodes: Array.from({ length: size }, (_, i) => nodeId(`n${r * size + i + 1}`)),
  }));
  const nodes = groups.flatMap((group) => group.nodes);
  const style = { fontPx: 18, isLargeType: false, shape: 'plain', isCompact: false } as const;
  const { panels = [], slots } = layoutRegions({ ...style, area, nodes, groups }) ?? {};
  expect(panels).toHaveLength(regions);

  const margin = { x: -1, y: -1, width: area.width + 2, height: area.height + 2 };
  for (const { box, group } of panels) {
    expect(isBoxInside(box, margin)).toBe(true);
    expect(panels.filter((other) => boxesOverlap(box, other.box))).toHaveLength(1);
    expect(group.nodes.filter((node) => !isBoxInside(slots?.get(node) ?? margin, box))).toEqual([]);
  }
});
