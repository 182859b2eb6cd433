// Derives one student's variant of an exercise, with new node names and a new key. Each old node maps to the new node
// at the same position in the key's preference list, so renaming the nodes in a solution solves the variant. Saved
// submissions depend on this derivation: changing it needs a new assignment format version.

import { type NodeId, nodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { pick, randomStream } from '#base/random.ts';
import type { Command, LoggedCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Exercise, Goal } from './exercise';
import { restrictToKey } from './targets';

/** Airport codes, a common naming scheme for datacenters. */
const NODE_NAMES =
  'akl ams arn atl bcn bkk bom bos bru cdg cph cpt dfw doh dub dxb eze fra gru hkg iad icn jfk jnb lax lhr lis mel mex muc nbo nrt ord osl pdx prg scl sfo syd tpe vie waw yul yvr zrh'.split(
    ' ',
  );
const OWNERS = 'ada ben cai dev eva fay gus hal ida jon kim leo mia noa oli pia raj sam tom uma'.split(' ');

export interface Variant {
  readonly exercise: Exercise;
  /** The student's key, if the exercise is about one key. */
  readonly key: string | undefined;
  /** Rewrites commands of the original exercise to use the variant's node and key names. */
  readonly translate: (commands: readonly LoggedCommand[]) => readonly LoggedCommand[];
}

/** Returns undefined if the exercise has no variants. Throws LabError `bad-task`. */
export function createVariant(original: Exercise, settings: Settings, seed: string): Variant | undefined {
  const { variation, given } = original;
  if (variation === undefined) return undefined;

  const obstacle = variantObstacle(settings);
  if (obstacle !== undefined)
    throw new LabError(
      'bad-task',
      `A cluster with ${obstacle} cannot have exercise variants. Simplify the cluster or turn variants off.`,
    );

  const random = randomStream(0, `${seed} ${original.name}`);
  const ids = random.sample(NODE_NAMES, settings.nodes.length).map(nodeId);
  const nodes = ids.toSorted().map((id) => ({ id, capacity: 1, rack: undefined }));
  const key = variation.key && `cart:${pick(random, OWNERS)}${random.integer(100, 999)}`;
  const from =
    variation.key === undefined ? settings.nodes.map(({ id }) => id) : ringWalkForKey(settings, variation.key);
  const to = key === undefined ? ids : ringWalkForKey({ ...settings, nodes }, key);
  const names = new Map<string, NodeId | undefined>(from.map((node, i) => [node, to[i]]));
  const renameNode = (node: string): NodeId => names.get(node) ?? nodeId(node);
  const renameKey = (word: string): string => (key !== undefined && word === variation.key ? key : word);
  const renameInText = (text: string): string =>
    text.replace(/\w+(?:[:./-]\w+)*/g, (word) => renameNode(renameKey(word)));
  const translate: Variant['translate'] = (commands) =>
    commands.map(({ at, command }) => ({ at, command: renameCommand(command, renameNode, renameKey) }));

  const { target } = variation;
  const requirement = [key && `Use the key ${key}.`, target && renameInText(target.text)].filter(Boolean).join(' ');
  const baseGoal = variation.renameGoal?.(renameInText) ?? original.goalOf;
  const goalOf: Goal = (attempt) => {
    const onKey = key === undefined ? attempt : restrictToKey(attempt, key);
    const own = baseGoal(target?.restrict(onKey, renameNode(target.node)) ?? onKey);
    if (own.holds) return own;
    const any = baseGoal(attempt); // unrestricted, to tell the student if only the key or node is wrong
    if (!any.holds) return any;
    return {
      ...any,
      holds: false,
      says: `Your variant of the exercise requires more. ${requirement} ${any.says}`,
    };
  };
  const offset = random.integer(0, 999);
  const exercise: Exercise = {
    ...original,
    settings: { ...original.settings, nodes },
    goal: `${renameInText(original.goal)} ${requirement}`.trim(),
    hints: original.hints.map(renameInText),
    explains: renameInText(original.explains),
    given: (chosen, attempt) => translate(given?.(chosen, attempt + offset) ?? []),
    goalOf,
  };
  return { exercise, key, translate };
}

/** Names the setting that renaming the nodes would not preserve. */
function variantObstacle({ nodes }: Settings): string | undefined {
  if (nodes.length > NODE_NAMES.length) return `more than ${NODE_NAMES.length} nodes`;
  if (nodes.some(({ tokens }) => tokens !== undefined)) return 'chosen tokens';
  if (nodes.some(({ dc }) => dc !== undefined)) return 'datacenters';
  if (nodes.some(({ rack }) => rack !== undefined)) return 'racks';
  return nodes.some(({ capacity }) => capacity > 1) ? 'node capacities' : undefined;
}

function ringWalkForKey(settings: Settings, key: string): readonly NodeId[] {
  const ring = ringOf(settings);
  return ring.walk(ring.tokenOf(key));
}

function renameCommand(command: Command, node: (name: string) => NodeId, key: (name: string) => string): Command {
  if (command.kind === 'Request')
    return {
      ...command,
      via: command.via && node(command.via),
      request: { ...command.request, key: key(command.request.key) },
    };
  if (command.kind === 'AddNode')
    return { ...command, seed: node(command.seed), replaces: command.replaces && node(command.replaces) };
  if ('links' in command)
    return { ...command, links: command.links.map(({ from, to }) => ({ from: node(from), to: node(to) })) };
  return 'node' in command ? { ...command, node: node(command.node) } : command;
}
