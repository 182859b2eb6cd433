// Runs a seed's random scenario. If it shows the requested anomaly, shrinks it to the commands that cause it.

import { shrinkFailingList } from '../../base/delta-debugging';
import { addTime, type LabTime, labTime, type NodeId, requestId, usFromMs } from '../../base/ids';
import { pick, type RandomStream, randomStream } from '../../base/random';
import type { Command, Link, LoggedCommand } from '../../cluster/conductor/commands/command';
import { replaySync } from '../../lab/runs/replay-sync';
import type { Run } from '../../lab/runs/run-file';
import type { Settings } from '../../protocol/settings';
import { valueFrom } from '../../protocol/value';
import { type Anomaly, findAnomaly, type Occurrence } from './anomalies';

const CLIENTS = ['phone', 'laptop'];
const KEY = 'cart:alice';
const VALUES = ['pen', 'ink', 'cup', 'tea', 'jam', 'hat', 'map', 'key', 'bag', 'box'];

const MAX_COMMANDS = 24;
/** Most gaps between commands are short; occasional long ones let the cluster settle. */
const SHORT_MS = 12;
const LONG_MS = 1500;
/** How long the run continues after the anomaly, to show late responses and repairs. */
const AFTERMATH_US = 20_000;

/** Returns a minimised run that ends soon after the anomaly, or undefined if this seed does not produce it. */
export function searchSeed(anomaly: Anomaly, settings: Settings, seed: number): Run | undefined {
  const scenario = generateScenario(seed, settings);
  let occurrence: Occurrence | undefined;
  const showsAnomaly = (commands: readonly LoggedCommand[]): boolean => {
    const seen = findAnomaly(anomaly, replaySync({ settings, seed, commands, until: scenario.until }));
    occurrence = seen ?? occurrence;
    return seen !== undefined;
  };
  if (!showsAnomaly(scenario.commands)) return undefined;
  const commands = shrinkFailingList(scenario.commands, showsAnomaly);
  const { at, request } = occurrence ?? { at: scenario.until, request: undefined };
  return {
    name: undefined,
    settings,
    seed,
    commands,
    until: addTime(at, AFTERMATH_US),
    trace: undefined,
    shown: { key: KEY, request },
  };
}

interface Scenario {
  readonly commands: readonly LoggedCommand[];
  readonly until: LabTime;
}

/** Generates a short random scenario from a seed: two clients use one key, with faults in between. */
function generateScenario(seed: number, settings: Settings): Scenario {
  const random = randomStream(seed, 'story');
  const nodes = settings.nodes.map(({ id }) => id as NodeId);
  const commands: LoggedCommand[] = [];
  let at = labTime(0);
  for (let left = random.integer(4, MAX_COMMANDS); left > 0; left--) {
    at = addTime(at, usFromMs(random.integer(1, random.chance(0.15) ? LONG_MS : SHORT_MS)));
    const command = random.chance(0.75) ? randomRequest(random, nodes, commands.length) : randomFault(random, nodes);
    commands.push({ at, command });
  }
  return { commands, until: addTime(at, usFromMs(2 * settings.requestTimeoutMs)) };
}

function randomRequest(random: RandomStream, nodes: readonly NodeId[], number: number): Command {
  const fields = { request: requestId(`r${number + 1}`), key: KEY, client: pick(random, CLIENTS) };
  const via = pick(random, nodes);
  if (random.chance(0.5)) return { kind: 'Request', request: { ...fields, op: 'get' }, via };
  const value = valueFrom(`${pick(random, VALUES)} ${number + 1}`);
  return { kind: 'Request', request: { ...fields, op: 'put', value, context: 'known' }, via };
}

function randomFault(random: RandomStream, nodes: readonly NodeId[]): Command {
  const node = pick(random, nodes);
  switch (random.integer(0, 4)) {
    case 0:
      return { kind: 'Kill', node };
    case 1:
      return { kind: 'Start', node };
    case 2:
      return { kind: 'Heal', links: linksToOtherNodes(nodes, nodes) };
    case 3:
      return { kind: 'Cut', links: linksToOtherNodes(nodes, [node]) };
    default:
      return { kind: 'Cut', links: linksToOtherNodes(nodes, random.sample(nodes, Math.floor(nodes.length / 2))) };
  }
}

/** Returns both directions of every link between `some` and the other nodes, or all links if there are no others. */
const linksToOtherNodes = (nodes: readonly NodeId[], some: readonly NodeId[]): Link[] =>
  nodes
    .flatMap((from) => nodes.map((to) => ({ from, to })))
    .filter(
      ({ from, to }) => from !== to && (some.length === nodes.length || some.includes(from) !== some.includes(to)),
    );
