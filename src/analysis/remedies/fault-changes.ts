// The changes that leave one fault or ring change out of a run.
import { groupBy } from '../../base/collections';
import { defaultLink } from '../../base/default-link';
import type { Command, Link } from '../../cluster/conductor/commands/command';
import type { Run } from '../../lab/runs/run-file';
import type { Settings } from '../../protocol/settings';
import { nodesText } from '../../trace/story/statements/wording';
import { momentText } from '../../trace/text/units';
import type { Change } from './changes';

/** Returns a change for each fault or ring change up to the time `until`, the latest first. */
export function faultChanges({ commands, settings }: Run, until: number): readonly Change[] {
  const faults = commands.flatMap(({ at, command }, index) => {
    const name = at <= until && omissionText(command, settings);
    return name ? { name, at, index } : [];
  });

  const byName = groupBy(faults, ({ name }) => name);

  // One action can log a command for each direction of a link.
  const actions = [...groupBy(faults, ({ name, at }) => `${name} at ${momentText(at)}`)].reverse();
  return actions.map(([timedName, parts]) => {
    const { name = '' } = parts[0] ?? {};
    return {
      name: byName.get(name)?.length === parts.length ? name : timedName,
      edit: (command, i) => (parts.some(({ index }) => index === i) ? undefined : command),
    };
  });
}

/** Returns undefined for a command that is no fault, or that ends one. */
function omissionText(command: Command, settings: Settings): string | undefined {
  switch (command.kind) {
    case 'Kill':
      return `no crash of ${command.node}`;
    case 'PauseNode':
      return `no pause of ${command.node}`;
    case 'Wipe':
      return `no disk wipe on ${command.node}`;
    case 'FlipBit':
      return `no bit flip on ${command.node}`;
    case 'ImportDisk':
      return `no disk import on ${command.node}`;
    case 'SetDisk':
      return command.latency.maxMs > settings.disk.maxMs ? `no slow disk on ${command.node}` : undefined;
    case 'SetClock':
      return `no clock change on ${command.node}`;
    case 'AddNode':
      return `${command.member.id} does not ${command.replaces ? `replace ${command.replaces}` : 'join'}`;
    case 'RemoveNode':
      return `no removal of ${command.node}`;
    case 'Message':
      return command.fate === 'drop' ? 'no dropped message' : 'no manual action on a message';
    case 'Cut':
      return command.links.length > 2
        ? 'no partition'
        : command.links[0] && `no cut between ${endsText(command.links)}`;
    case 'SetLink': {
      const dcOf = (node: string) => settings.nodes.find(({ id }) => id === node)?.dc;
      const { loss, latency, duplicate } = command.settings;
      const isWorse = command.links
        .map(({ from, to }) => defaultLink(settings, dcOf(from), dcOf(to)))
        .some((link) => loss > link.loss || duplicate > link.duplicate || latency.maxMs > link.latency.maxMs);
      return isWorse ? `no link fault between ${endsText(command.links)}` : undefined;
    }
    default:
      return undefined;
  }
}

const endsText = (links: readonly Link[]): string =>
  nodesText([...new Set(links.flatMap(({ from, to }) => [from, to]))].sort());
