// Interns link objects to save memory: partitioning or healing a large cluster names hundreds of links in each command.
import { getOrInsert } from '#base/collections.ts';
import { linkKey } from '../../wire/link';
import type { Command, Link } from './command';

/** Interning a longer command would take seconds, and its keys more memory than its links. */
const MAX_INTERNED_LINKS = 100_000;

export class LinkInterner {
  readonly #links = new Map<string, Link>();

  /** Returns an equal command that shares its link objects with earlier commands. */
  intern(command: Command): Command {
    if (!('links' in command) || command.links.length > MAX_INTERNED_LINKS) return command;
    const links = command.links.map((link) => getOrInsert(this.#links, linkKey(link.from, link.to), () => link));
    return { ...command, links };
  }
}
