// Describes a client's causal context for a key, which determines what its next put supersedes (rule 9).
import { covers } from '../../../../trace/events/causality';
import type { Settings } from '../../../../trace/events/event';
import { returnedVersions } from '../../../../trace/events/response-values';
import { versionName } from '../../../../trace/text/version-names';
import type { ClientContextView, KeyView } from '../../../../trace/views/views';
import { vectorClockText } from '../../../format/values';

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

/** Names two siblings. More are listed by Resolve. */
export const returnedValuesText = ({ siblings }: ClientContextView, key: KeyView | undefined): string | undefined =>
  siblings.length === 2 ? siblings.map((sibling) => versionName(key, sibling)).join(' and ') : undefined;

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
      ? 'overwrites the current value'
      : conflicts === 'last-write-wins'
        ? 'overwrites any value with an older timestamp'
        : 'keeps existing values as siblings';
  if (blind) return `a blind put omits the context of ${client} and ${blindEffect}`;
  if (known === undefined) {
    const since = reloaded ? ' since the reload' : '';
    return `${client} has no context for this key${since}: a put is blind and ${blindEffect}`;
  }
  const count = returnedVersions(known).length;
  const what = vectorClockText(known.context);
  const from = `from its last ${known.op}`;
  if (isOutdated)
    return `${client} has an outdated context (${what}) ${from}: a put replaces nothing on a node with a newer clock`;
  if (count < 2) return `${client} has context ${what} ${from}`;

  const source = known.op === 'get' ? from : `from its ${known.op}’s response`;
  return `${client} has the context of ${count} siblings (${what}) ${source}: a put replaces ${count === 2 ? 'both' : 'all'}`;
}
