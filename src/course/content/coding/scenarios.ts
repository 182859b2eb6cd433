// Random workloads and faults for the coding exercises.
import { pick, type RandomStream } from '#base/random.ts';
import { createRing } from '#store/protocol/ring/ring.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Scenario } from '../../coding/coding-exercise';
import { cut, get, heal, kill, put, remove, type Step, start } from '../../exercises/commands';

const CART = 'cart:alice';
const CLIENTS = ['phone', 'laptop', 'tablet'];
/** Long enough for the failure detector to notice that a node has stopped or returned. */
const DETECTION_MS = 2000;
/** Long enough for a request to complete even if a replica times out. */
const REQUEST_MS = 150;

const generateList = <T>(count: number, make: (i: number) => T): T[] =>
  Array.from({ length: count }, (_, i) => make(i));
const nodeNames = ({ nodes }: Settings): string[] => nodes.map(({ id }) => id);
const withDelays = (steps: readonly Step[], firstMs = REQUEST_MS): Scenario =>
  steps.map((step, i) => [i === 0 ? firstMs : REQUEST_MS, step]);

/** Clients read, write and delete one key on both sides of changing partitions. */
export function partitionedWritesScenario(random: RandomStream, settings: Settings): Scenario {
  const nodes = nodeNames(settings);
  let count = 0;
  const randomRequest = (): Step => {
    const client = pick(random, CLIENTS);
    const via = pick(random, nodes);
    if (random.chance(0.3)) return get(client, CART, via);
    if (random.chance(0.1)) return remove(client, CART, via);
    // Sometimes write the same value again, to catch code that treats equal values as the same version.
    if (count === 0 || random.chance(0.85)) count++;
    return put(client, CART, `v${count}`, via);
  };
  const partitionScenarioSteps = (): Step[] => {
    const [alone = '', ...rest] = random.sample(nodes, nodes.length);
    const others = rest.join(' ');
    return [
      cut(alone, others),
      ...generateList(4, randomRequest),
      heal(alone, others),
      get('reader', CART, pick(random, nodes)),
    ];
  };
  return withDelays([...generateList(2, partitionScenarioSteps).flat(), get('reader', CART)]);
}

/** Writes keys all around the ring, including one exactly on a token and one after the last token, then kills a node. */
export function keysAroundRingScenario(random: RandomStream, settings: Settings): Scenario {
  const { token } = pick(random, createRing(settings).tokens);
  const onToken = `0x${BigInt.asUintN(64, token).toString(16).padStart(16, '0')}`;
  const keys = ['0x7fffffffffffffff', onToken, ...generateList(4, () => `user:${random.integer(1, 999)}`)];
  const [victim = '', via] = random.sample(nodeNames(settings), 2);
  return withDelays([
    ...keys.map((key, i) => put('phone', key, `v${i + 1}`, via)),
    kill(victim),
    ...keys.map((key) => get('laptop', key, via)),
  ]);
}

/** Writes while up to four nodes are known to be down, and reads after they have returned. */
export function writesDuringOutageScenario(random: RandomStream, settings: Settings): Scenario {
  const [via, ...victims] = random.sample(nodeNames(settings), random.integer(2, 5));
  const keys = generateList(5, () => `user:${random.integer(1, 999)}`);
  const writes = keys.map((key, i) => put('phone', key, `v${i + 1}`, via));
  const reads = keys.map((key) => get('laptop', key, via));
  return [
    ...withDelays(victims.map(kill)),
    ...withDelays(writes, DETECTION_MS),
    ...withDelays(victims.map(start)),
    ...withDelays(reads, DETECTION_MS),
  ];
}

/**
 * A home replica misses a write. Its fallback then crashes with the hint, so only read repair can update the replica.
 * REQUIRES: the cluster has N + 1 nodes.
 */
export function missedWritesScenario(random: RandomStream, settings: Settings): Scenario {
  const ring = createRing(settings);
  const [victim = '', fallback = '', ...healthy] = random.sample(nodeNames(settings), settings.n + 1);
  const keys = generateList(100, (i) => `user:${i}`)
    .filter((key) => ring.walk(ring.tokenOf(key)).at(-1) === fallback)
    .slice(0, 3);
  const write = (key: string, value: string) => put('phone', key, value, pick(random, healthy));
  const readAll = () => keys.map((key) => get('laptop', key, pick(random, healthy)));
  return [
    // Write the first key zero times, the second once and the third twice, before the victim is killed.
    ...withDelays([
      ...keys.flatMap((key, count) => generateList(count, (i) => write(key, `old${i + 1}`))),
      kill(victim),
      ...readAll(),
    ]),
    ...withDelays([...readAll(), ...keys.map((key) => write(key, 'new')), kill(fallback), start(victim)], DETECTION_MS),
    ...withDelays(readAll(), DETECTION_MS),
  ];
}

/** A node is down while keys are created and overwritten. No client reads them, so only anti-entropy can repair it. */
export function divergingReplicasScenario(random: RandomStream, settings: Settings): Scenario {
  const [victim = '', via] = random.sample(nodeNames(settings), 2);
  const keys = generateList(5, () => `user:${random.integer(1, 999)}`);
  const write = (count: number, value: string) =>
    random.sample(keys, count).map((key) => put('phone', key, value, via));
  return withDelays([...write(random.integer(0, 3), 'old'), kill(victim), ...write(3, 'new'), start(victim)]);
}

/** Two clients edit the same carts on opposite sides of a partition. */
export function concurrentCartEditsScenario(random: RandomStream): Scenario {
  const editCart = (cart: Readonly<Record<string, number>>): Record<string, number> =>
    Object.fromEntries(
      ['cup', 'ink', 'pen']
        .map((item) => [item, random.chance(0.6) ? random.integer(0, 3) : (cart[item] ?? 0)] as const)
        .filter(([, quantity]) => quantity > 0),
    );
  const concurrentEditSteps = (key: string): Step[] => {
    const base = editCart({ ink: 2, pen: 1 });
    return [
      put('phone', key, base, 'n1'),
      get('laptop', key, 'n3'),
      cut('n1', 'n2 n3'),
      put('phone', key, editCart(base), 'n1'),
      put('laptop', key, editCart(base), 'n3'),
      heal('n1', 'n2 n3'),
      get('tablet', key, 'n1'),
    ];
  };
  return withDelays([CART, 'cart:bob', 'cart:carol'].flatMap(concurrentEditSteps));
}
