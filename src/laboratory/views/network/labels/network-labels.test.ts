import { expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { Size } from '#laboratory/browser/use-size.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { defaultSettings } from '#simulator/lab/settings/validate-settings.ts';
import { centreOf, insetBox, labelPlacer } from '../../picture/geometry/label-placement';
import { linkSegment } from '../../picture/geometry/message-paths';
import { rangeArcs } from '../../picture/geometry/ring-geometry';
import { hasOneTokenPerNode, nodeAnglesAtTokens } from '../../picture/geometry/token-positions';
import { layoutProblems } from '../../picture/testing/layout-problems';
import { boxesOfWalk, layOutBandWalk } from '../band/band-walk';
import { layoutNetwork } from '../layout/network-layout';
import { layOutMode } from '../layout/network-mode';
import { keyPlacement } from '../scene/selected-key';
import { shownPartsOf, withoutHiddenMarks } from '../scene/shown-scene';
import type { NetworkFrame } from '../scene/use-network-frame';
import { describeLabels } from './label-text';
import { type LabelContext, layOutLabels } from './network-labels';
import { panelHeadings } from './panel-headings';

/** The stage in a window of 1366×650. */
const LAPTOP = { width: 1066, height: 527 };

interface State {
  readonly size: Size;
  readonly config: Parameters<typeof defaultSettings>[0];
  readonly key: string;
  readonly ring: 'none' | 'large';
  readonly setting?: 'laboratory' | 'lesson';
  readonly sideCount?: number;
}

function pictureOf({ size, config, key, ring: wanted, setting = 'laboratory', sideCount = 0 }: State) {
  const settings = defaultSettings(config);
  const ring = ringOf(settings, []);
  const { nodes } = ring;
  const looks = { isPair: false, isCompact: false, hasTitle: false, textScale: 1, toolbar: 'full' } as const;
  const angles = hasOneTokenPerNode(ring) ? nodeAnglesAtTokens(nodes, ring) : undefined;
  const shape = { nodes, datacenters: [], angles };
  const { mode, stage, fixed } = layOutMode({ ...size, ...looks, ring: wanted, hasClients: true }, shape);
  const sides = Array.from({ length: fixed ? 0 : sideCount }, (_, side) => ({
    name: `Side ${side}`,
    shortName: `${side}`,
    number: side,
    nodes: nodes.filter((_, i) => i % sideCount === side),
  }));
  const frame: NetworkFrame = {
    ...{ mode, stage, fixed, ring, nodes, sides, hosts: nodes, groups: sides, datacenters: [], departed: undefined },
    ...{ isCompact: false, canShrink: true, layout: stage.ring },
    ...{ scale: Math.max(1, stage.fontPx / 14), arcs: rangeArcs(ring.tokens), moves: [], copies: settings.n },
    indexOf: (node) => nodes.indexOf(node),
  };

  const state = { name: key, fallbacks: [], isLive: () => true, hidesReplicas: false };
  const selectedKey = { ...keyPlacement(frame, state), isNamed: true };
  const { home } = selectedKey.replicas;
  const { slots, panels } =
    fixed ?? layoutNetwork({ ...stage, area: stage.network, nodes, groups: sides, isCompact: false });
  const [from = nodeId(''), to = nodeId('')] = nodes;
  const [first, second] = [slots.get(from), slots.get(to)];
  const segment = first && second && linkSegment(first, second);
  const link = { id: 'slow', from, to, cut: 'no', crossesPartition: false, label: '20–80 ms −10%' } as const;

  const summaries = sides.map(() => ({ key, read: 'maybe', write: 'no' }) as const);
  const headings = panelHeadings(panels);

  const walk = layOutBandWalk(frame, selectedKey);

  const context: LabelContext = {
    ...{
      frame,
      setting,
      summaries,
      headings,
      sideLabels: [],
      docks: [],
      walkBoxes: boxesOfWalk(walk),
      transfers: [],
      movable: undefined,
      keys: () => [key],
    },
    scene: {
      selectedKey,
      joined: undefined,

      shows: shownPartsOf([]),
      quorums: setting === 'lesson' ? [{ op: 'write', nodes: home }] : [],
    },
    network: {
      panels,
      nodes: [...slots.values()].map((box) => ({ box })),
      points: new Map([...slots].map(([node, box]) => [node, centreOf(box)])),
      links: segment ? [{ ...link, ...segment, mark: segment.a }] : [],
    },
  };
  const placed = layOutLabels(context);
  const stops = walk?.beads.filter(({ step }) => step?.rank !== undefined) ?? [];
  const texts = placed.labels.map(({ lines }) => lines.map(({ text }) => text).join(' '));
  return { ...placed, context, frame, walk, stops, texts, cards: [...slots.values()] };
}

function randomState(random: RandomStream): State {
  const prefix = pick(random, ['n', 'n', 'frankfurt-']);
  const nodes = Array.from({ length: random.integer(3, 9) }, (_, i) => ({ id: `${prefix}${i + 1}` }));
  return {
    size: { width: random.integer(390, 1700), height: random.integer(440, 900) },
    config: { nodes, tokensPerNode: pick(random, [1, 2, 16]) },
    key: `${pick(random, ['', 'cart:', 'tenant:7f3a/region:eu-west-1/user:'])}${random.integer(0, 9999)}`,
    ring: pick(random, ['none', 'large', 'large'] as const),
    setting: random.chance(0.6) ? 'laboratory' : 'lesson',
    sideCount: pick(random, [0, 0, 2, 3]),
  };
}

function expectClearLabels(seed: number, count: number): void {
  const random = randomStream(seed, 'ring labels');
  for (let i = 0; i < count; i++) {
    const state = randomState(random);
    const { frame, labels, headings, walk, stops, cards } = pictureOf(state);
    const boxes = [...labels, ...(walk?.labels ?? []), ...headings].map(({ box }) => box);
    const about = JSON.stringify(state);

    expect(layoutProblems(state.size, [...boxes, ...cards]), about).toEqual([]);
    if (frame.mode === 'network') continue;

    const offBand = labelPlacer({ ...state.size, x: 0, y: 0 }, [], frame.layout);
    expect(
      boxes.filter((box) => offBand([insetBox(box, 1, 1)]) === undefined),
      about,
    ).toEqual([]);
    expect(
      stops.reduce((count, { more = 1 }) => count + more, 0),
      about,
    ).toBe(3);
    expect(
      labels.map(({ part }) => part),
      about,
    ).toContain('key');
  }
}

it('no label is clipped or covers another, a card or the hash ring', { tags: 'long' }, () => expectClearLabels(1, 150));
it('labels stay clear in thousands of states', { tags: 'nightly', timeout: 300_000 }, () => expectClearLabels(2, 2000));

it('the large ring names the key and its replicas', () => {
  const { stops, texts } = pictureOf({ size: LAPTOP, config: {}, key: 'cart:alice', ring: 'large' });
  expect(texts).toContain('cart:alice');
  expect(stops.map(({ label }) => label.lines[0]?.text)).toEqual(['n1', 'n3', 'n4']);
});

it('the large ring gives the key’s remainder under modulo placement', () => {
  const { texts } = pictureOf({ size: LAPTOP, config: { placement: 'modulo' }, key: 'cart:alice', ring: 'large' });
  expect(texts.join()).toMatch(/cart:alice mod 5 = \d/);
});

it('a screen reader gets the position of the key’s dot, and its replicas only once they are drawn', () => {
  const nodes = [2, 26, 51].map((token, i) => ({ id: `n${i + 1}`, tokens: [token] }));
  const config = { nodes, n: 2, keyTokens: { sofa: 48 }, tokenRange: [0, 63] as [number, number] };
  const { context, frame } = pictureOf({ size: LAPTOP, config, key: 'sofa', ring: 'large' });
  const textWhen = (hidesReplicas: boolean) => {
    const state = { name: 'sofa', fallbacks: [], isLive: () => true, hidesReplicas };
    const selectedKey = withoutHiddenMarks({ ...keyPlacement(frame, state), isNamed: true }, ['hash']);
    return describeLabels({ ...context, scene: { ...context.scene, selectedKey } }).join(' ');
  };

  expect(textWhen(true)).toContain('n1 at 2, n2 at 26, n3 at 51. Key “sofa” is between the tokens of n2 and n3.');
  expect(textWhen(true)).not.toContain('Replicas');
  expect(textWhen(false)).toContain('Replicas, in order: n3, n1.');
});
