// The Versions view's headline, with the line below it that gives its cause.
import { groupBy } from '#base/collections.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { covers } from '#simulator/trace/events/causality.ts';
import {
  type VersionsHeadline,
  versionsHeadline,
  versionsHeadlineText,
} from '#simulator/trace/headlines/versions-headline.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { mostSiblingsHeld } from '../../selectors/key-notes';
import { replicaStatus } from '../../selectors/key-summary';
import type { KeyModel } from './key-model';
import { describeFate, labelsWithValue, originText, shortLabels } from './version-text';

export function keyHeadline(model: KeyModel): { readonly headline: string; readonly detail: string } {
  const { key, staleRead } = model;
  const headline = versionsHeadline(
    model,
    staleRead?.missed && {
      returned: labelsWithValue(key, staleRead.returned),
      missed: labelsWithValue(key, [staleRead.missed.id]),
      wentBack: staleRead.request.missed === undefined,
    },
  );
  return { headline: versionsHeadlineText(headline), detail: causeText(headline, model).trim() };
}

function causeText(headline: VersionsHeadline, model: KeyModel): string {
  const { key, summary, staleRead, home } = model;
  const behind = home
    .map((node) => ({ node, ...replicaStatus(summary, node) }))
    .filter(({ lacks }) => lacks.length > 0);
  const lacking = behind.length === 0 ? '' : staleReplicasText(behind, model);

  switch (headline.kind) {
    case 'stale-read':
      return `${staleRead?.missed?.explanation}.`;
    case 'lost':
    case 'gone':
    case 'resurrected':
      return headline.version === undefined ? '' : describeFate(headline.version, model);
    case 'false-siblings':
      return model.settings.versioning === 'plain'
        ? `${mostSiblingsHeld(key)} siblings share one clock, which cannot show that clients had already overwritten the false ones.`
        : 'The stored clock no longer shows which version replaced which.';
    case 'siblings': {
      if (headline.shareClock)
        return `With plain clocks, a replica keeps one clock for all of a key’s siblings. ${lacking}`;

      const all = summary.siblings.length === 2 ? 'both' : 'all of them';
      const cause = `${sameCoordinatorText(summary.siblings) ?? ''} ${lacking}`.trim();
      return cause || `Every replica holds ${all}, until a put with their context replaces them.`;
    }
    case 'discarded':
      return `${describeFate(headline.version, model)} ${lacking}`;
    case 'agree':
    case 'purging':
      return originText(headline.version, model);
    case 'stale-replicas':
      return headline.isDeleted
        ? 'Nothing records the delete any more, so a repair would copy that value back.'
        : lacking;
  }
}

/** Explains why a higher counter of one node has not replaced a lower one. Undefined if no two siblings share a node. */
function sameCoordinatorText(siblings: readonly VersionNode[]): string | undefined {
  const sameNode = [...groupBy(siblings, ({ dot }) => dot.actor).values()].find(({ length }) => length > 1);
  const [lower, higher] = sameNode?.toSorted((a, b) => a.dot.counter - b.dot.counter).slice(-2) ?? [];
  // Without the write in the trace, its context is unknown.
  if (lower === undefined || higher?.request === undefined || covers(higher.context, lower.dot)) return undefined;

  return `${higher.label} does not replace ${lower.label}: both writes went through ${higher.coordinator}, but ${higher.label}’s writer had not read ${lower.label}.`;
}

/** Groups the replicas by what they lack: `n1 and n2 lack D4; n5 lacks D3.` */
function staleReplicasText(
  behind: readonly { node: string; lacks: readonly string[] }[],
  { key, summary }: KeyModel,
): string {
  const groups = groupBy(behind, ({ lacks }) =>
    lacks.length > 3 ? `${lacks.length} of them` : shortLabels(key, lacks),
  );
  const nodesText = (nodes: readonly string[]) => (nodes.length > 3 ? `${nodes.length} nodes` : joinWithAnd(nodes));
  const parts = [...groups].map(
    ([labels, group]) =>
      `${nodesText(group.map(({ node }) => node))} ${group.length === 1 ? 'lacks' : 'lack'} ${labels}`,
  );
  const holders = [...new Set(summary.hints.map(({ holder }) => holder))];
  const hints =
    holders.length === 0 ? '' : ` ${holders.length === 1 ? 'A hint waits' : 'Hints wait'} on ${nodesText(holders)}.`;
  return `${parts.length > 3 ? `${behind.length} replicas lack some of them` : parts.join('; ')}.${hints}`;
}
