// What the experiments need to know about each kind of command. The compiler rejects a kind that is missing here.
import { defaultLink } from '#base/default-link.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Command, Link } from '../../cluster/conductor/commands/command';
import { nodesText } from '../../trace/story/statements/wording';

export interface CommandKind<Of = Command> {
  /** Names the fault that an experiment can leave out. Returns undefined for a command that is no fault, or ends one. */
  fault(command: Of, settings: Settings): string | undefined;
  /** Names several such faults, before the list of their nodes. */
  readonly plural?: string;
  /** A remedy can wait for a repair after a lost `disk` or a changed `ring`. */
  readonly risk: 'disk' | 'ring' | 'none';
  /** Forbids skipping idle time, because time then orders the writes, or the trace may not show what a disk holds. */
  readonly keepsTime: boolean;
  /** Whether a replay is void without it, if it names a node that never joined. */
  readonly isRequired: boolean;
}

const PLAIN = { risk: 'none', keepsTime: false, isRequired: false } as const;
const NO_FAULT = { ...PLAIN, fault: () => undefined };

export const COMMAND_KINDS: { readonly [Of in Command as Of['kind']]: CommandKind<Of> } = {
  Request: { ...NO_FAULT, isRequired: true },
  Load: { ...NO_FAULT, isRequired: true },
  StopLoad: NO_FAULT,
  Start: NO_FAULT,
  ResumeNode: NO_FAULT,
  Heal: NO_FAULT,
  Flush: NO_FAULT,
  Compact: NO_FAULT,
  Repair: NO_FAULT,
  Kill: { ...PLAIN, plural: 'crashes of', fault: ({ node }) => `crash of ${node}` },
  PauseNode: { ...PLAIN, plural: 'pauses of', fault: ({ node }) => `pause of ${node}` },
  Wipe: { ...PLAIN, plural: 'disk wipes on', risk: 'disk', fault: ({ node }) => `disk wipe on ${node}` },
  FlipBit: { ...PLAIN, risk: 'disk', keepsTime: true, fault: ({ node }) => `bit flip on ${node}` },
  ImportDisk: { ...PLAIN, risk: 'disk', keepsTime: true, fault: ({ node }) => `disk import on ${node}` },
  SetClock: {
    ...PLAIN,
    keepsTime: true,
    fault: ({ node, offsetMs, driftPpm }) => (offsetMs || driftPpm ? `clock change on ${node}` : undefined),
  },
  RemoveNode: { ...PLAIN, risk: 'ring', fault: ({ node }) => `removal of ${node}` },
  AddNode: {
    ...PLAIN,
    risk: 'ring',
    isRequired: true,
    fault: ({ member, replaces }) => (replaces ? `replacement of ${replaces}` : `addition of ${member.id}`),
  },
  SetDisk: {
    ...PLAIN,
    plural: 'slow disks on',
    fault: ({ node, latency }, { disk }) => (latency.maxMs > disk.maxMs ? `slow disk on ${node}` : undefined),
  },
  Message: { ...PLAIN, fault: ({ fate }) => (fate === 'drop' ? 'dropped message' : 'manual action on a message') },
  Cut: { ...PLAIN, fault: ({ links }) => cutName(links) },
  SetLink: {
    ...PLAIN,
    plural: 'link faults between',
    fault({ links, settings: { loss, latency, duplicate } }, settings) {
      const dcOf = (node: string) => settings.nodes.find(({ id }) => id === node)?.dc;
      const isWorse = links
        .map(({ from, to }) => defaultLink(settings, dcOf(from), dcOf(to)))
        .some((link) => loss > link.loss || duplicate > link.duplicate || latency.maxMs > link.latency.maxMs);
      return isWorse ? `link fault ${between(links)}` : undefined;
    },
  },
};

function cutName(links: readonly Link[]): string | undefined {
  const [first, ...others] = links;
  if (first === undefined) return undefined;
  if (others.length === 0) return `one-way cut from ${first.from} to ${first.to}`;

  const senders = new Set(links.map(({ from }) => from));
  if (!links.some(({ to }) => senders.has(to))) return 'one-way partition';
  return links.length > 2 ? 'partition' : `cut ${between(links)}`;
}

const between = (links: readonly Link[]): string =>
  `between ${nodesText([...new Set(links.flatMap(({ from, to }) => [from, to]))].sort())}`;
