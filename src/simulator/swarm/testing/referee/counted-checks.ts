// Checks the statement that counts repeated events.
import type { COUNTED_WORDINGS, Counted } from '#simulator/trace/story/statements/counted-statements.ts';
import type { StatementOf } from '#simulator/trace/story/statements/terms.ts';
import { hasSeen, outcomeOf } from './client-history';
import type { Checks, Moment } from './moment';

const allVersions = (m: Moment) => [...m.truth.clients.versions.keys()].flatMap((key) => m.with({ key }).versions);

const countOf = (m: Moment, kind: string) => m.subject.events?.filter((event) => event.kind === kind).length;

const endedAttempts = (m: Moment) => [
  ...new Set(
    (m.subject.events ?? []).flatMap(
      (event) => (event.kind === 'RequestAnswered' && m.with({ request: event.request }).attempt) || [],
    ),
  ),
];

/** One event can change the fates of many writes, so those counts have only an upper bound. */
const IS_COUNT: Readonly<Record<Counted, (count: number, m: Moment) => boolean>> = {
  requests: (count, m) => endedAttempts(m).length === count,
  samples: (count, m) =>
    endedAttempts(m).filter((attempt) => attempt.received?.op === 'put' && outcomeOf(attempt) === 'ok').length ===
    count,
  'blind-writes': (count, m) =>
    endedAttempts(m).filter(({ received }) => received?.op !== 'get' && !received?.context?.length).length === count,
  hints: (count, m) => countOf(m, 'HintDeleted') === count,
  repairs: (count, m) => countOf(m, 'AntiEntropyEnded') === count,
  purges: (count, m) => countOf(m, 'TombstoneReaped') === count,

  losses: (count, m) => {
    const isGone = allVersions(m).filter(
      (write) =>
        m.settings.conflicts === 'last-write-wins' || m.with({ key: write.created.key }).holders(write).length === 0,
    );
    return count <= isGone.filter(({ operation }) => operation.outcome === 'ok').length;
  },
  resurrections: (count, m) => {
    const deletes = allVersions(m).flatMap(({ created }) => (created.value === undefined ? created : []));
    const deleted = allVersions(m).filter(({ created }) =>
      deletes.some(({ key, context, at }) => key === created.key && (hasSeen(context, created.dot) || at > created.at)),
    );
    return count <= deleted.length;
  },
  recoveries: (count, m) => count <= allVersions(m).filter(({ operation }) => operation.outcome === 'ok').length,
};

export const COUNTED_CHECKS: Checks<StatementOf<typeof COUNTED_WORDINGS>> = {
  summarised: ({ what, count, failures }, m) => ({
    [`counts the ${what}`]: IS_COUNT[what](count, m),
    countsTheFailures:
      what !== 'requests' || endedAttempts(m).filter((attempt) => outcomeOf(attempt) !== 'ok').length === failures,
  }),
};
