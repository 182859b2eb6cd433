// Scenes in which the obvious cause is the wrong one, or the usual remedy would destroy data.
import { type NodeId, nodeId } from '#base/ids.ts';
import { pick } from '#base/random.ts';
import { homeReplicasOf, type Scene, scene } from './scene';
import { type Context, cut, linksBetween, step } from './story-faults';

/** A dead node can then be removed within a scene. */
const QUICK_REMOVAL = { nodes: 4, gossipIntervalMs: 250, suspectAfterMs: 750, antiEntropyIntervalMs: 1500 };

const shuffledReplicas = (context: Context) =>
  context.random.sample(homeReplicasOf(context, 'k1'), 3) as [NodeId, NodeId, NodeId];

export const CAUSE_SCENES: readonly Scene[] = [
  // A node dies while it joins, perhaps with a replica down, and is then removed.
  scene(
    (random) => ({ ...QUICK_REMOVAL, consistency: pick(random, ['ap', 'cp']), hintedHandoff: random.chance(0.5) }),
    1,
    (script, random) => {
      const [a, b] = shuffledReplicas(script.context);
      const newcomer = nodeId('m1');
      const member = { id: newcomer, capacity: 1, rack: undefined };
      script.send(10, 'put', a);
      if (random.chance(0.6)) script.apply(200, 'Kill', b);
      script.steps.push(step(300_000, { kind: 'AddNode', member, seed: a, replaces: undefined }));
      script.apply(300 + random.integer(5, 160), 'Kill', newcomer);
      script.send(2000, pick(random, ['get', 'put']), a);
      script.apply(2600, 'RemoveNode', newcomer);
      script.send(5400, 'get', a);
    },
  ),

  // A replica is removed while it is down, and restarts with its old ring.
  scene(
    (random) => ({ ...QUICK_REMOVAL, r: pick(random, [1, 1, 2]), w: random.integer(2, 3) }),
    1,
    (script, random) => {
      const [a, b] = shuffledReplicas(script.context);
      script.send(10, 'put', a);
      script.apply(200, 'Kill', b);
      script.apply(300, 'RemoveNode', b);
      script.send(4500, 'put', a);
      script.apply(5000, 'Start', b);
      script.send(5001, pick(random, ['get', 'get', 'put']), b, 'ben');
      script.send(5400, 'get', b, 'ben');
    },
  ),

  // One node's links are cut in one direction, before or after gossip has noticed.
  scene(
    (random) => ({ consistency: pick(random, ['ap', 'cp']), antiEntropy: false }),
    1,
    (script, random) => {
      const [a, b, c] = script.nodes;
      const links = random.chance(0.6) ? linksBetween([b, c], [a], false) : linksBetween([a], [b, c], false);
      script.send(10, 'put', b);
      script.steps.push(...cut(links, 300_000, 4_000_000));
      for (const ms of [400, 3000]) script.send(ms, pick(random, ['get', 'put']), a);
    },
  ),

  // A replica misses a delete beyond the grace period, and the key is created again before or after the read.
  scene(
    () => ({ tombstoneReap: 'grace-only', tombstoneGraceMs: 300, requestTimeoutMs: 250, hintedHandoff: false, r: 3 }),
    1,
    (script, random) => {
      const [a, b, c] = script.nodes;
      script.send(10, 'put', a);
      script.apply(300, 'Kill', c);
      script.send(400, 'delete', a);
      script.send(pick(random, [3000, 5500]), 'put', b, 'ben');
      script.apply(3400, 'Start', c);
      script.send(5200, 'get', a);
    },
  ),

  // A node is paused while it coordinates a write.
  scene(
    (random) => ({ nodes: 4, hintedHandoff: random.chance(0.5), antiEntropy: false }),
    1,
    (script, random) => {
      const [first] = homeReplicasOf(script.context, 'k1') as [NodeId];
      script.send(100, 'put', pick(random, [first, script.nodes[0]]));
      script.apply(100 + pick(random, [1, 2, random.integer(8, 20)]), 'PauseNode', first);
      script.apply(2500, 'ResumeNode', first);
    },
  ),

  // A client writes after a stale read.
  scene(
    () => ({ r: 1, w: 2, antiEntropy: false, hintedHandoff: false, readRepair: false }),
    1,
    (script, random) => {
      const [a, b] = script.nodes;
      if (random.chance(0.5)) script.send(10, 'put', a);
      script.isolate(b, 200, 700);
      script.send(300, 'put', a);
      script.send(900, 'get', b, 'ben');
      script.send(1100, 'put', a, 'ben');
    },
  ),
];
