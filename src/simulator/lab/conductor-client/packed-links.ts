// Packs the links of a large partition for the conductor's worker. Cloning them as objects blocks the page for seconds.
import { getOrInsert } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import type { Command, Link } from '../../cluster/conductor/commands/command';

type LinkCommand = Extract<Command, { kind: 'Cut' | 'Heal' }>;

/** `ends` has the sender and then the receiver of each link, as indexes into `names`. */
export type PackedCommand =
  Command | { readonly kind: LinkCommand['kind']; readonly names: readonly NodeId[]; readonly ends: Uint16Array };

const MAX_UNPACKED_LINKS = 4096;

const hasManyLinks = (command: Command): command is LinkCommand =>
  (command.kind === 'Cut' || command.kind === 'Heal') && command.links.length > MAX_UNPACKED_LINKS;

export function packLinks(command: Command): PackedCommand {
  if (!hasManyLinks(command)) return command;

  const indexes = new Map<NodeId, number>();
  const nextIndex = () => indexes.size;
  const ends = new Uint16Array(2 * command.links.length);
  command.links.forEach(({ from, to }, i) => {
    ends[2 * i] = getOrInsert(indexes, from, nextIndex);
    ends[2 * i + 1] = getOrInsert(indexes, to, nextIndex);
  });
  return { kind: command.kind, names: [...indexes.keys()], ends };
}

export function unpackLinks(command: PackedCommand): Command {
  if (!('ends' in command)) return command;

  const { kind, names, ends } = command;
  const nameAt = (i: number) => names[ends[i] as number] as NodeId;
  const links: Link[] = [];
  for (let i = 0; i < ends.length; i += 2) links.push({ from: nameAt(i), to: nameAt(i + 1) });
  return { kind, links };
}
