// @module-tag long
// Partitions of 3 to 12 nodes at the stage's sizes, with the labels and the docks that are then placed.
import { range } from 'd3';
import { expect, it } from 'vitest';
import { type NodeId, nodeId } from '#base/ids.ts';
import { pick, randomStream } from '#base/random.ts';
import { type Box, boxesOverlap, centreOf, diagramBounds } from '../../picture/geometry/label-placement';
import { segmentsOf } from '../../picture/geometry/message-paths';
import { sideAt } from '../../picture/geometry/node-groups';
import { findDockAreas, wallAlong } from '../clients/dock-areas';
import { placeSideLabels } from '../labels/side-labels';
import { DOCK_EM, dockFontPx } from './card-sizes';
import { layoutNetwork, MAX_NODES_WITH_EQUAL_CARDS } from './network-layout';
import { layoutPartition } from './partition-layout';
import { clearanceOf } from './side-outlines';
import { layoutStage } from './stage-layout';

/** The stage in windows of 1366×650, 1920×950, 390×700 and 844×340, and the small map. */
const STAGES = [
  { width: 734, height: 525, isCompact: false },
  { width: 1160, height: 800, isCompact: false },
  { width: 390, height: 400, isCompact: false },
  { width: 520, height: 250, isCompact: false },
  { width: 272, height: 200, isCompact: true },
] as const;
const [LAPTOP] = STAGES;
const LOOKS = { ring: 'none', isPair: false, hasClients: true, toolbar: 'full', hasTitle: true, textScale: 1 } as const;

const names = (count: number) => range(count).map((i) => nodeId(`n${i + 1}`));

function laidOut(size: (typeof STAGES)[number], groups: readonly (readonly NodeId[])[]) {
  const stage = layoutStage({ ...size, ...LOOKS });
  const sides = groups.map((nodes, number) => ({ number, name: `Side ${number}`, shortName: `${number}`, nodes }));
  const { network: area, hasClients: hasDocks } = stage;
  const request = { ...stage, area, nodes: names(groups.flat().length), isCompact: size.isCompact, hasDocks };

  const usual = layoutNetwork({ ...request, groups: [] });
  const whole = { ...usual, area, dockFontPx: hasDocks ? dockFontPx(usual.card?.fontPx ?? stage.fontPx) : undefined };
  const inBands = () => ({ ...layoutNetwork({ ...request, groups: sides, isPartition: true }), area });
  return { stage, sides, whole, layout: layoutPartition(whole, sides, inBands) };
}

/** Many cards on a small stage stand in rows instead, where consecutive nodes need not be neighbours. */
const isOval = (slots: ReadonlyMap<NodeId, Box>): boolean =>
  new Set([...slots.values()].map(({ y }) => Math.round(y))).size >= slots.size / 2;

function problemsOf(size: (typeof STAGES)[number], groups: readonly (readonly NodeId[])[], plugs: readonly NodeId[]) {
  const { stage, sides, whole, layout } = laidOut(size, groups);
  const { partition, slots } = layout;
  if (partition === undefined) return ['no partition is drawn'];

  const { fontPx, hasClients } = stage;
  const sites = (hasClients ? plugs : []).map((node) => ({
    slot: slots.get(node) as Box,
    bounds: layout.panels.find(({ group }) => group.nodes.includes(node))?.box ?? diagramBounds(size),
    offset: 0,
  }));
  const dockPx = dockFontPx(layout.card?.fontPx ?? fontPx);
  const docks = findDockAreas(sites, {
    slots: [...slots.values()],
    solids: [...stage.corners, ...layout.panels.map(({ heading }) => heading), ...partition.lines.flatMap(wallAlong)],
    linkPoints: [],
    centre: centreOf(stage.network),
    fontPx: dockPx,
    maxWidthEm: 48,
  });

  const height = DOCK_EM.height * dockPx;
  const firstLines = docks.map(
    (dock) => dock && { ...dock.box, height, y: dock.side === 'top' ? dock.anchor.y - height : dock.box.y },
  );
  const labels = placeSideLabels(partition, slots, {
    fontPx,
    hasAvailability: hasClients,
    docks: firstLines.flatMap((box) => (box ? { box, reach: box } : [])),
  });

  const sideOf = (node: NodeId | undefined) => sides.find(({ nodes }) => node && nodes.includes(node));
  const parts = [
    ...[...slots].map(([node, box]) => ({ name: node, box, side: sideOf(node) })),
    ...labels.map(({ side, box }) => ({ name: `the label of ${side.name}`, box, side })),
    ...firstLines.flatMap((box, i) => (box ? { name: `the dock at ${plugs[i]}`, box, side: sideOf(plugs[i]) } : [])),
  ];
  // Among many cards, a small side may have room for only one of its two clients.
  const mayCompete =
    slots.size > MAX_NODES_WITH_EQUAL_CARDS && sideOf(plugs[0]) === sideOf(plugs[1]) && docks.some(Boolean);
  const borders = partition.lines.flatMap(segmentsOf);
  return [
    ...parts.flatMap(({ name, box, side }) => [
      borders.some((border) => clearanceOf(border, box) <= 0) && `the line crosses ${name}`,
      parts.some((other) => other.box !== box && boxesOverlap(other.box, box)) && `${name} overlaps something`,
      sideAt(partition, centreOf(box)) !== side && `${name} is not on its side`,
    ]),
    docks.includes(undefined) && !mayCompete && 'a client has no dock',
    labels.length < sides.length && slots.size <= MAX_NODES_WITH_EQUAL_CARDS && 'a side has no label',
    slots !== whole.slots && isOval(whole.slots) && 'the cards move',
  ].filter((problem) => problem !== false);
}

function expectClearPartitions(size: (typeof STAGES)[number], trials: number) {
  const random = randomStream(size.width, 'partitions');
  const problems = range(trials).flatMap(() => {
    const nodes = names(random.integer(3, 12));
    const starts = random.sample(range(nodes.length), pick(random, [2, 2, 3])).sort((a, b) => a - b);
    const ends = [...starts.slice(1), nodes.length + (starts[0] ?? 0)];
    const groups = starts.map((start, i) => [...nodes, ...nodes].slice(start, ends[i]));
    const plugs = random.sample(nodes, 2);
    return problemsOf(size, groups, plugs).map((problem) => `${groups.join(' | ')}, clients at ${plugs}: ${problem}`);
  });
  expect(problems).toEqual([]);
}

it.each(STAGES)('neighbours keep their places, and the line clears everything, at $width×$height', (size) =>
  expectClearPartitions(size, 80),
);

it.for(STAGES)('so it is in many more partitions, at $width×$height', { tags: 'nightly' }, (size) =>
  expectClearPartitions(size, 600),
);

it.each([
  ['n1 n5|n2 n3 n4', 'straight'],
  ['n1 n2|n3 n4 n5', 'straight'],
  ['n1 n2|n3|n4 n5', 'along the gaps'],
  ['n1 n3|n2 n4 n5', 'between bands'],
  [`n1 n2|${names(13).slice(2).join(' ')}`, 'between bands'],
])('the line of %s runs %s', (text, expected) => {
  const groups = text.split('|').map((side) => side.split(' ').map(nodeId));
  const { panels, partition } = laidOut(LAPTOP, groups).layout;
  const isStraight = partition?.lines.flat().length === 2;

  expect(panels.length > 0 ? 'between bands' : isStraight ? 'straight' : 'along the gaps').toBe(expected);
  expect(problemsOf(LAPTOP, groups, names(2)).filter((problem) => problem !== 'the cards move')).toEqual([]);
});
