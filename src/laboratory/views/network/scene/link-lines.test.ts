import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { foldOf } from '#simulator/trace/testing/plain-view.ts';
import { TraceBuilder } from '#simulator/trace/testing/trace-builder.ts';
import { distanceToBox } from '../../picture/geometry/label-placement';
import { layoutNetwork } from '../layout/network-layout';
import { linksToShow } from './link-lines';

const AREA = { x: 0, y: 0, width: 900, height: 600 };

/**
 * Pairs of [node count, minimum distance from a cut marker to any node]. On crowded rings only the marker's centre can
 * stay clear of the nodes.
 */
const CLEARANCES = [
  [5, 8.5],
  [12, 8.5],
  [24, 0],
] as const;

describe('the markers on cut links', () => {
  it('avoid all nodes, including those that the link passes under', () => {
    for (const [count, room] of CLEARANCES) {
      const nodes = Array.from({ length: count }, (_, i) => nodeId(`n${i + 1}`));
      const boxes = layoutNetwork({
        area: AREA,
        nodes,
        groups: [],
        fontPx: 15,
        isLargeType: false,
        shape: 'plain',
        isCompact: false,
      }).slots;
      const trace = new TraceBuilder();
      for (const [from, to] of [
        ['n1', 'n3'],
        ['n3', 'n1'],
        ['n2', 'n5'],
      ] as const)
        trace.by('lab', { kind: 'LinkCut', from: nodeId(from), to: nodeId(to) });
      const cuts = linksToShow({ boxes, gaps: [] }, foldOf(trace.events), {}).filter(({ cut }) => cut !== 'no');
      expect(cuts.map(({ id }) => id)).toEqual(['n1-n3', 'n2-n5']);
      for (const { id, mark } of cuts)
        for (const [node, box] of boxes)
          expect(distanceToBox(box, mark), `${id} at ${node} of ${count}`).toBeGreaterThan(room);
    }
  });
});

it('draws no resting links if there are too many links to draw', () => {
  const nodes = Array.from({ length: 32 }, (_, i) => nodeId(`n${i + 1}`));
  const boxes = new Map(nodes.map((node, i) => [node, { x: 100 * i, y: 0, width: 20, height: 20 }]));
  const involved = ['n26', 'n29', 'n16'].map(nodeId);

  const links = linksToShow(
    { boxes, gaps: [] },
    { ...foldOf([]), nodes: new Map(nodes.map((node) => [node, { state: 'live' } as never])) },
    { involved },
  );

  expect(links).toEqual([]);
});
