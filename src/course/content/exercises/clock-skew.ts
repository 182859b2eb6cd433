// An exercise: find the two nodes whose clocks were skewed during a recorded run. Each attempt skews different nodes.
import type { NodeId } from '#base/ids.ts';
import type { LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { preferenceListOf } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { kill, put, type Step, scheduleSteps, setClock, start } from '../../exercises/commands';
import type { Exercise } from '../../exercises/exercise';
import { areSkewedNodesKilled } from '../../exercises/goals/clocks';

const SLOW_MS = -20_000;
const NAMES = ['alice', 'bob', 'carol', 'dave', 'erin', 'frank', 'grace', 'heidi', 'ivan', 'judy', 'ken', 'lea'];
/** Names for the `cart:NAME` keys. There are enough that every node replicates some cart, whatever the ring layout. */
const PEOPLE = ['', '2', '3', '4', '5'].flatMap((suffix) => NAMES.map((name) => name + suffix));

/** Builds the setup: skews two nodes' clocks, then has each node overwrite a value written through another replica. */
function setupCommands({ nodes, ...settings }: Settings, variant: number): LoggedCommand[] {
  const ids = nodes.map(({ id }) => id);
  const nthNode = (i: number): NodeId => ids[i % ids.length] as NodeId;
  const skewedNodes = [nthNode(variant * 3), nthNode(variant * 3 + 1 + (variant % (ids.length - 1)))];
  const writes = ids.flatMap((node, i) => {
    const cartPreferenceList = (name: string) => preferenceListOf({ nodes, ...settings }, `cart:${name}`);
    const name = PEOPLE.find((each) => cartPreferenceList(each).includes(node)) ?? 'alice';
    const other = cartPreferenceList(name).find((each) => each !== node && !skewedNodes.includes(each)) ?? node;
    const isSkewed = skewedNodes.includes(node);
    const away = nthNode(ids.indexOf(node) + 1 + variant);

    const steps: [number, Step][] = [[400, put('phone', `cart:${name}`, `pen ${i + 1}`, other)]];
    if (isSkewed) steps.push([100, setClock(node, SLOW_MS)]);
    steps.push([400, put('phone', `cart:${name}`, `pen and ink ${i + 1}`, node)]);
    if (isSkewed) steps.push([400, setClock(node, 0)]);
    if (i % 3 === 2 && !skewedNodes.includes(away)) steps.push([200, kill(away)], [900, start(away)]);
    return steps;
  });
  return scheduleSteps(writes);
}

export const FIND_THE_LIAR: Exercise = {
  name: 'find-the-liar',
  title: 'Diagnosing clock skew',
  line: 'Identify the two nodes whose clocks were wrong',
  goal: 'Two nodes had slow clocks for a moment, so last-write-wins discarded acknowledged puts. Find both nodes and crash them. Crashing any other node ends the attempt.',
  settings: { nodes: 7, conflicts: 'last-write-wins' },
  given: setupCommands,
  settlesMs: 3000,
  actions: ['kill'],
  needs: ['requests', 'versions'],
  show: { omits: ['conditions-changed', 'discard-explained'] },
  par: 2,
  hints: [
    'Scroll up in the Story. Two puts were acknowledged, but lost to an earlier write.',
    'A put gets its timestamp from its coordinator, the node to which it was sent. Open a put to see that node.',
    'Find the “pen and ink” puts that lost to an earlier write. Their coordinators had the slow clocks.',
  ],
  explains:
    'A coordinator timestamps writes with its own clock. If that clock is slow, a new write looks older than the value it should replace, and last-write-wins discards it.',
  goalOf: areSkewedNodesKilled,
  variation: {},
};
