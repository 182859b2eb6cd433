// What students read about a design task: its traffic and faults, and the settings that they cannot change.

import { groupBy } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { hasOwnQuorums, type Scenario } from '#simulator/analysis/comparison/comparison.ts';
import { baseSettingsOf } from '#simulator/analysis/comparison/designs.ts';
import type { Command, Link } from '#simulator/cluster/conductor/commands/command.ts';
import { commandText } from '#simulator/lab/runs/command-text.ts';
import { agree, nodesText } from '#simulator/trace/story/statements/wording.ts';
import { describeLoadPlan } from '#simulator/trace/text/load-text.ts';
import { designName } from '#simulator/trace/text/shared-text.ts';
import { countText, labTimeText, timeSpanText } from '#simulator/trace/text/units.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { type DesignTask, MAX_BRIEF_CHARACTERS, QUORUM_SETTINGS } from './design-task';

export function fixedSettingsText(task: DesignTask, scenario: Scenario): string {
  const settings = baseSettingsOf(scenario);
  const { nodes, link, replicasPerDc = {} } = settings;
  const options = task.settings.flatMap((setting) => setting.options);
  const offered = options.flatMap(({ config }) => Object.keys(config).map((path) => path.replace(/\..*/, '')));
  const hasLevels = options.some(({ quorum }) => quorum !== undefined);
  const keepsOwnQuorums = hasOwnQuorums(scenario) && !QUORUM_SETTINGS.some((name) => offered.includes(name));

  const regions = Object.entries(replicasPerDc).map(([dc, replicas]) => {
    const members = nodes.flatMap((node) => (node.dc === dc ? node.id : []));
    return `${countText(replicas, 'replica')} in ${dc} (${nodesText(members)})`;
  });
  const delay = [...new Set([link.latency.minMs, link.latency.maxMs])].join(' to ');
  const quorum = (name: 'r' | 'w') => (hasLevels || keepsOwnQuorums ? [] : `${name.toUpperCase()} = ${settings[name]}`);
  const texts = {
    nodes: countText(nodes.length, 'node'),
    n: `N = ${settings.n}`,
    replicasPerDc: regions,
    r: quorum('r'),
    w: quorum('w'),
    consistency: offered.includes('hintedHandoff') ? [] : designName(settings),
    conflicts: settings.conflicts,
    link: `message delay ${delay} ms${regions.length > 0 ? ' within a region' : ''}`,
    replicaTimeoutMs: `replica timeout ${timeSpanText(1000 * settings.replicaTimeoutMs)}`,
    requestTimeoutMs: `request timeout ${timeSpanText(1000 * settings.requestTimeoutMs)}`,
  };

  const fixed = Object.entries(texts).flatMap(([name, text]) => (offered.includes(name) ? [] : text));
  return `Fixed settings: ${fixed.join(' · ')}`;
}

/** Lists a run's traffic and faults with their times, as a first draft of the text that students read. */
export function draftBrief(scenario: Scenario): string {
  if ('steps' in scenario) return '';

  const start = scenario.commands[0]?.at ?? 0;
  const faults = scenario.commands.filter(({ command }) => command.kind !== 'Request');
  const lines = [...groupBy(faults, ({ at }) => labTimeText(at - start))].flatMap(([time, together]) => {
    const commands = together.map(({ command }) => command);
    const texts = commands.map((command) => faultText(command, commands, scenario.settings));
    return [...new Set(texts)].map((text) => `At ${time}, ${text}.`);
  });

  const text = lines.join('\n');
  return text.length <= MAX_BRIEF_CHARACTERS ? text : text.slice(0, text.lastIndexOf('\n', MAX_BRIEF_CHARACTERS));
}

/** `together` are the commands of the same moment. A load's levels are left out, because a design replaces them. */
function faultText(command: Command, together: readonly Command[], { nodes }: Settings): string {
  const subject = (ids: readonly NodeId[], one: string, many: string): string => {
    const regions = [...new Set(nodes.flatMap(({ id, dc }) => (ids.includes(id) ? (dc ?? []) : [])))];
    const areWhole = nodes.filter(({ dc }) => dc !== undefined && regions.includes(dc)).length === ids.length;
    return areWhole
      ? `${joinWithAnd(regions)} ${agree(regions, one, many)}`
      : `${nodesText(ids)} ${agree(ids, one, many)}`;
  };
  const alike = together.flatMap((other) => (other.kind === command.kind && 'node' in other ? other.node : []));
  const all = nodes.map(({ id }) => id);
  const side = 'links' in command ? smallerSide(command.links, all) : undefined;

  if (command.kind === 'Load') return `traffic starts: ${describeLoadPlan({ ...command.plan, quorum: {} })}`;
  if (command.kind === 'StopLoad') return 'traffic stops';
  if (command.kind === 'Kill') return subject(alike, 'crashes', 'crash');
  if (command.kind === 'Start') return subject(alike, 'restarts', 'restart');
  if (command.kind === 'Cut' && side) return subject(side, 'is cut off', 'are cut off');
  if (command.kind === 'Heal' && side) return subject(side, 'is connected again', 'are connected again');
  if (command.kind === 'Heal' && command.links.length === nodes.length * (nodes.length - 1)) return 'the network heals';
  return commandText(command);
}

/** Undefined unless the links are exactly those between some nodes and all others, in both directions. */
function smallerSide(links: readonly Link[], nodes: readonly NodeId[]): readonly NodeId[] | undefined {
  const far = links.flatMap(({ from, to }) => (from === links[0]?.from ? to : []));
  const near = nodes.filter((node) => !far.includes(node));
  const doAllCross = links.every(({ from, to }) => far.includes(from) !== far.includes(to));
  if (!doAllCross || links.length !== 2 * near.length * far.length) return undefined;
  return near.length <= far.length ? near : far;
}
