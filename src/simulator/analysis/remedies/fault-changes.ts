// The changes that leave faults and ring changes out of a run.
import { groupBy } from '#base/collections.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import { nodesNamedIn } from '../../cluster/conductor/run/apply-command';
import type { Run } from '../../lab/runs/run-file';
import { momentText } from '../../trace/text/units';
import type { Change } from './changes';
import { COMMAND_KINDS, type CommandKind } from './command-kinds';

interface FaultChanges {
  /** Leaves out all of them. Undefined if there is none. */
  readonly all: Change | undefined;
  /** One for each action, the latest first. */
  readonly each: readonly Change[];
}

/** Covers the faults and ring changes up to the time `until`. */
export function faultChanges({ commands, settings }: Run, until: number): FaultChanges {
  const faults = commands.flatMap(({ at, command }, index) => {
    const { fault, risk, plural }: CommandKind = COMMAND_KINDS[command.kind];
    const outage = outageText(command, at, commands, settings);
    const name = at <= until && (outage ?? fault(command, settings));
    if (!name) return [];
    return {
      name,
      at,
      index,
      risk,
      plural: plural && !outage ? { name: plural, nodes: nodesNamedIn(command) } : undefined,
    };
  });
  const omitting = (name: string, parts: readonly { readonly index: number }[]): Change => {
    const omitted = new Set(parts.map(({ index }) => index));
    return { name: `no ${name}`, fault: `the ${name}`, edit: (command, i) => (omitted.has(i) ? undefined : command) };
  };

  // One action can log a command for each direction of a link, or for each node of a datacenter.
  const byName = groupBy(faults, ({ name }) => name);
  const actions = [...groupBy(faults, ({ name, at }) => `${name} at ${momentText(at)}`)].reverse();
  const each = actions.map(([timedName, parts]) => {
    const { name = '', plural } = parts[0] ?? {};
    return { ...omitting(byName.get(name)?.length === parts.length ? name : timedName, parts), plural };
  });
  if (each.length < 2) return { all: each[0], each };

  const hasRingChange = faults.some(({ risk }) => risk === 'ring');
  const all = omitting(hasRingChange ? 'fault or ring change' : 'fault at all', faults);
  return { all: { ...all, isEveryFault: true }, each };
}

/** Returns undefined unless the command is one of the crashes of all of a datacenter's nodes at one instant. */
function outageText(command: Command, at: number, commands: Run['commands'], { nodes }: Settings): string | undefined {
  const dc = command.kind === 'Kill' ? nodes.find(({ id }) => id === command.node)?.dc : undefined;
  if (dc === undefined) return undefined;

  const killed = commands.flatMap((other) =>
    other.at === at && other.command.kind === 'Kill' ? other.command.node : [],
  );
  const members = nodes.filter((node) => node.dc === dc);
  return members.length > 1 && members.every(({ id }) => killed.includes(id)) ? `outage of ${dc}` : undefined;
}
