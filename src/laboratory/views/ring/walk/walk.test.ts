import { describe, expect, it } from 'vitest';
import { nodeId } from '#base/ids.ts';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import { defaultSettings } from '#simulator/lab/settings/validate-settings.ts';
import { centreOf } from '../../picture/geometry/label-placement';
import { angleOf, distance, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { layoutProblems } from '../../picture/testing/layout-problems';
import { layOutBeads } from './bead-ring';
import { ticksBeside } from './beads';
import { ringTargetAt } from './ring-target';
import { placeOfToken, walkOf } from './walk';
import { withLabels } from './walk-layout';

type Config = Parameters<typeof defaultSettings>[0];

/** The drawing's room in a window of 1366×650. */
const LAPTOP = { width: 353, height: 320, fontPx: 14 };

function drawingOf(config: Config, key: string, { fallbackCount = 0, room = LAPTOP } = {}) {
  const settings = defaultSettings(config);
  const { n, replicasPerDc } = settings;
  const ring = ringOf(settings);
  const token = ring.tokenOf(key);
  const replicas = ring.preference(token, n);
  const fallbacks = ring.walk(token).slice(n, n + fallbackCount);
  const walk = walkOf(ring, placeOfToken(ring, token), {
    replicas,
    fallbacks,
    isPerDatacenter: replicasPerDc !== undefined,
  });

  const model = {
    ring,
    walk,
    keyNames: [`hash(${key})`, 'key'],
    down: replicas.slice(0, fallbackCount),
    zero: 'wraps',
  };
  const layout = withLabels(layOutBeads(model, { bounds: { x: 0, y: 0, ...room }, fontPx: room.fontPx }));
  const texts = layout.labels.map(({ lines }) => lines[0]?.text);
  return { ring, walk, layout, texts, order: [...replicas, ...fallbacks] };
}

describe('the walk from a key', () => {
  const stepsAt = (position: number, config: Config) =>
    drawingOf({ tokenRange: [0, 63], keyTokens: { sofa: position }, ...config }, 'sofa').walk.steps.map(
      ({ node, rank, reason }) => `${node} ${rank ?? reason}`,
    );
  const nodes = [
    { id: 'a', tokens: [10, 12] },
    { id: 'b', tokens: [20] },
    { id: 'c', tokens: [30] },
    { id: 'd', tokens: [40] },
  ];

  it('starts at the first token at or after the key, and skips a node that it has already', () => {
    expect(stepsAt(10, { nodes })).toEqual(['a 1', 'a again', 'b 2', 'c 3']);
    expect(stepsAt(11, { nodes })).toEqual(['a 1', 'b 2', 'c 3']);
  });

  it('wraps around', () => {
    expect(stepsAt(35, { nodes })).toEqual(['d 1', 'a 2', 'a again', 'b 3']);
  });

  it('skips a rack that has a replica, and keeps the ranks if it must return to that rack', () => {
    const racked = nodes.map((node, i) => ({ ...node, rack: i < 2 ? 'left' : 'right' }));
    expect(stepsAt(11, { nodes: racked, n: 2 })).toEqual(['a 1', 'b rack', 'c 2']);
    expect(stepsAt(11, { nodes: racked })).toEqual(['a 1', 'b 3', 'c 2']);
  });

  it('skips a datacenter that has all of its replicas', () => {
    const spread = nodes.map((node, i) => ({ ...node, dc: i < 3 ? 'eu' : 'us' }));
    const steps = stepsAt(11, { nodes: spread, replicasPerDc: { eu: 2, us: 1 } });
    expect(steps).toEqual(['a 1', 'b 2', 'c datacenter', 'd 3']);
  });

  it('ignores a fallback that has left the ring', () => {
    const { ring, order } = drawingOf({}, 'cart:alice');
    const { steps } = walkOf(ring, placeOfToken(ring, ring.tokenOf('cart:alice')), {
      replicas: order,
      fallbacks: [nodeId('gone')],
    });
    expect(steps).toHaveLength(5);
  });
});

it('names all of 20 tokens, at places that no key changes', () => {
  const placesFor = (key: string) => {
    const { beads, lens } = drawingOf({ tokensPerNode: 4 }, key).layout;
    expect(lens).toBeUndefined();
    return beads.map(({ label: { lines, box } }) => `${lines[0]?.text} ${box.x.toFixed(1)} ${box.y.toFixed(1)}`).sort();
  };
  expect(placesFor('cart:alice')).toHaveLength(20);
  expect(placesFor('stock:lamp')).toEqual(placesFor('cart:alice'));
});

it('leaves room around a key’s dot among 15 tokens', () => {
  for (let i = 0; i < 50; i++) {
    const {
      beads,
      centre,
      radius,
      keyAngle = Number.NaN,
      keyRadius,
    } = drawingOf({ tokensPerNode: 3 }, `cart:${i}`).layout;
    const dot = pointAtAngle(centre, radius, keyAngle);
    const gaps = beads.map(({ label: { box } }) => distance(centreOf(box), dot) - box.height / 2 - keyRadius);
    expect(Math.min(...gaps)).toBeGreaterThan(1.5);
  }
});

it('magnifies the walk of the default cluster where the key is, and says so', () => {
  const { layout, walk, texts } = drawingOf({}, 'cart:alice');
  expect(layout.keyAngle).toBe(walk.start);
  expect(texts).toEqual(['1st', '2nd', '3rd', 'hash(cart:alice)', 'magnified']);
  expect(drawingOf({}, 'stock:lamp').texts).toContain('wraps');
});

function randomCase(random: RandomStream) {
  const prefix = pick(random, ['n', 'n', 'n', 'frankfurt-']);
  const hasRacks = random.chance(0.2);
  const nodes = Array.from({ length: pick(random, [3, 4, 5, 6, 8, 12, 24, 64]) }, (_, i) => ({
    id: `${prefix}${i + 1}`,
    ...(hasRacks && { rack: `rack${i % 2}` }),
  }));
  const placement = pick(random, ['virtual-nodes', 'virtual-nodes', 'equal-partitions', 'modulo'] as const);
  return {
    config: { nodes, placement, tokensPerNode: pick(random, [1, 2, 4, 16]) },
    key: `cart:${random.integer(0, 9999)}`,
    fallbackCount: pick(random, [0, 0, 1, 2]),
    room: { width: random.integer(240, 600), height: random.integer(190, 500), fontPx: random.integer(12, 18) },
  };
}

function expectTrueDrawings(seed: number, count: number): void {
  const random = randomStream(seed, 'walk');
  for (let i = 0; i < count; i++) {
    const { config, key, ...options } = randomCase(random);
    const { ring, walk, layout, order } = drawingOf(config, key, options);
    const { beads, labels, keyAngle = Number.NaN } = layout;
    const about = JSON.stringify({ ...config, nodes: config.nodes.length, key, ...options });

    // Clockwise from the key, the beads and ticks are the ring's tokens in their order.
    const fromKey = (angle: number) => (angle - keyAngle + 2 * TURN) % TURN;
    const drawn = [...beads, ...ticksBeside(ring.tokens, layout)].sort((a, b) => fromKey(a.angle) - fromKey(b.angle));
    const tokens = [...ring.tokens.slice(walk.first), ...ring.tokens.slice(0, walk.first)];
    expect(drawn.map(({ node }) => node).join(), about).toBe(tokens.map(({ node }) => node).join());

    const stops = beads.filter(({ step }) => step?.rank !== undefined);
    const named = stops.filter(({ more }) => more === undefined);
    expect(
      named.map(({ step }) => order[(step?.rank ?? 0) - 1]),
      about,
    ).toEqual(named.map(({ node }) => node));
    expect(named.length + (stops.at(-1)?.more ?? 0), about).toBe(order.length);

    const boxes = labels.map(({ box }) => box);
    expect(layoutProblems(options.room, boxes), about).toEqual([]);
    const touching = beads.filter(({ label: { box } }, j) => {
      const other = beads.at(j - 1)?.label.box ?? box;
      return other !== box && distance(centreOf(box), centreOf(other)) < (box.height + other.height) / 2;
    });
    expect(touching, about).toEqual([]);
  }
}

it('draws the tokens in their order and the real preference list, without overlaps', () => expectTrueDrawings(1, 30));
it('draws true walks on hundreds of rings', { tags: 'long' }, () => expectTrueDrawings(2, 600));

it.each([
  ...[1, 2, 3, 4, 8, 16, 256].map((tokensPerNode): Config => ({ tokensPerNode })),
  { nodes: 8, tokensPerNode: 3 },
  { nodes: 1, n: 1, r: 1, w: 1, tokensPerNode: 1 },
  { nodes: ['a', 'a', 'b', 'b', 'c'].map((rack, i) => ({ id: `n${i + 1}`, rack })), tokensPerNode: 3 },
  { placement: 'equal-partitions', partitions: 16 },
] satisfies Config[])('the walk from the pointer is the preference list of a key there, with %j', (config) => {
  const { ring, layout: atRest } = drawingOf(config, 'cart:alice');
  const { n } = defaultSettings(config);
  const ranges = new Set<number>();

  for (let degrees = 0.5; degrees < 360; degrees += 3) {
    const angle = (degrees * TURN) / 360;
    const { node, place } = ringTargetAt(
      atRest,
      [],
      pointAtAngle(atRest.centre, atRest.radius + atRest.halfWidth + 7, angle),
    );
    if (place === undefined || node !== undefined) continue;

    // The protocol's answer for a key whose hash is at that place.
    const token = BigInt(Math.floor((place.start / TURN - 1e-12) * 2 ** 64)) - 2n ** 63n;
    const expected = ring.preference(BigInt.asIntN(64, token), n);
    const walk = walkOf(ring, place, { replicas: ring.homeReplicasOf(place.first, n), fallbacks: [] });
    const { beads, keyAngle = Number.NaN, spacing } = layOutBeads({ ...atRest.model, walk }, atRest.room);
    const stops = beads.flatMap(({ node, step }) => (step?.rank === undefined ? [] : { node, rank: step.rank }));
    expect(
      stops.sort((a, b) => a.rank - b.rank).map(({ node }) => node),
      `${degrees}°`,
    ).toEqual(expected);

    // As drawn, the walk starts beside the pointer, and its first bead is the next one clockwise.
    const fromPointer = (bead: { readonly angle: number }) => (bead.angle - angle + TURN) % TURN;
    const apart = fromPointer({ angle: keyAngle });
    expect(Math.min(apart, TURN - apart), `${degrees}°`).toBeLessThanOrEqual((spacing.bead + spacing.gap) / 2 + 0.01);
    expect(beads.toSorted((a, b) => fromPointer(a) - fromPointer(b))[0]?.node, `${degrees}°`).toBe(expected[0]);
    ranges.add(place.first);
  }
  for (const bead of atRest.beads.filter(({ scale }) => scale === 1)) {
    const { node, place } = ringTargetAt(atRest, [], centreOf(bead.label.box));
    expect([node, place && ring.tokens[place.first]?.token]).toEqual([bead.node, atRest.lens ? undefined : bead.token]);
  }
  expect(ranges.size).toBeGreaterThanOrEqual(Math.min(ring.tokens.length, 15));
});

it('leaves the tokens that are far from the lens at their own angles', () => {
  const { ring, layout } = drawingOf({}, 'cart:alice');
  const exact = ring.tokens.map(({ token }) => angleOf(token));
  const unmoved = ticksBeside(ring.tokens, layout).filter(({ angle }) =>
    exact.some((each) => Math.abs(each - (angle % TURN)) < 1e-9),
  );
  expect(unmoved.length).toBeGreaterThan(5);
});
