// Describes a client's causal context for a key, which determines what its next put supersedes (rule 9).
import type { Settings } from '../../../../trace/events/event';
import { quoted } from '../../../../trace/story/statements/wording';
import type { OtherValues } from '../../../../trace/text/short-value';
import type { ClientContextView } from '../../../../trace/views/views';
import { vectorClockText } from '../../../format/values';

interface CausalContextInput {
  readonly client: string;
  readonly known: ClientContextView | undefined;
  readonly blind: boolean;
  readonly consistency: Settings['consistency'];
  readonly conflicts: Settings['conflicts'];
  /** The page was reloaded, which cleared the clients' contexts. */
  readonly reloaded: boolean;
}

/** Counts the siblings that the client saw. An automatic merge counts as one. */
export const unmergedSiblingCount = ({ siblings, merged }: ClientContextView): number =>
  merged === undefined ? siblings.length : 1;

/** Names two siblings. More are listed by Resolve. */
export const returnedValuesText = ({ siblings }: ClientContextView, others: OtherValues): string | undefined =>
  siblings.length === 2 ? siblings.map(({ value }) => quoted(value, others)).join(' and ') : undefined;

export function describeCausalContext({
  client,
  known,
  blind,
  consistency,
  conflicts,
  reloaded,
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
  const count = unmergedSiblingCount(known);
  const what = vectorClockText(known.context);
  const from = `from its last ${known.op}`;
  if (count < 2) return `${client} has context ${what} ${from}`;
  return `${client} has the context of ${count} siblings (${what}) ${from}: a put replaces ${count === 2 ? 'both' : 'all'}`;
}
