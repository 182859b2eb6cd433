// Describes a client's causal context for a key, which determines what its next put supersedes (rule 9).
import { covers } from '#simulator/trace/events/causality.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { returnedVersions } from '#simulator/trace/events/response-values.ts';
import type { ClientContextView, KeyView } from '#simulator/trace/views/views.ts';
import { vectorClockText } from '../format/values';

interface CausalContextInput {
  readonly client: string;
  readonly known: ClientContextView | undefined;
  readonly blind: boolean;
  readonly consistency: Settings['consistency'];
  readonly conflicts: Settings['conflicts'];
  /** The page was reloaded, which cleared the clients' contexts. */
  readonly reloaded: boolean;
  /** Set if the key's siblings share a plain clock that the context does not cover. */
  readonly isOutdated?: boolean;
}

export const isBehindStoredClock = ({ context }: ClientContextView, key: KeyView | undefined): boolean =>
  [...(key?.holders.values() ?? [])].some(({ clock }) => !clock.every((entry) => covers(context, entry)));

/** The text has two lines below the form. A longer one would move the Story. */
export function describeCausalContext({
  client,
  known,
  blind,
  consistency,
  conflicts,
  reloaded,
  isOutdated,
}: CausalContextInput): string {
  const blindEffect =
    consistency === 'cp'
      ? 'overwrites the value'
      : conflicts === 'last-write-wins'
        ? 'replaces any older value'
        : 'replaces nothing';
  if (blind) return `a blind put omits the context and ${blindEffect}`;
  if (known === undefined) {
    const since = reloaded ? 'since the reload' : 'for this key';
    return `${client} has no context ${since}: a put is blind and ${blindEffect}`;
  }
  const count = returnedVersions(known).length;
  if (isOutdated) return `${client} has an outdated context: a put replaces nothing with a newer clock`;
  if (count < 2) return `${client} has context ${vectorClockText(known.context)} from its last ${known.op}`;
  return `${client} has the context of ${count} siblings: a put replaces ${count === 2 ? 'both' : 'all'}`;
}
