// The finding of the Versions row, and the note below the Versions figure.
import { assertUnreachable } from '#base/assert.ts';
import { joinWithAnd } from '#base/text/format-list.ts';
import { discardText, type VersionsHeadline } from '#simulator/trace/headlines/versions-headline.ts';
import { type VersionsNote, versionsNote } from '#simulator/trace/headlines/versions-note.ts';
import type { VersionNode } from '#simulator/trace/views/views.ts';
import { findMergeNote } from '../../selectors/key-notes';
import type { KeyModel } from './key-model';
import type { Comparison } from './relation';
import { describeFate } from './version-text';

const MAX_NAMED = 3;

const namesOrCount = (names: readonly string[], plural: string): string =>
  names.length > MAX_NAMED
    ? `${names.length} ${plural}`
    : joinWithAnd(names.toSorted((a, b) => a.localeCompare(b, 'en', { numeric: true })));

const nameOf = ({ label, value }: VersionNode): string => (value === undefined ? `The tombstone ${label}` : label);

export function findingText(headline: VersionsHeadline, { summary }: KeyModel): string {
  switch (headline.kind) {
    case 'stale-read':
      return `A read missed ${headline.missed}`;
    case 'lost':
      return `The acknowledged write ${headline.version.label} is lost`;
    case 'gone':
      return 'No node stores a version';
    case 'resurrected':
      return `The deleted value ${headline.version.label} is back`;
    case 'purging':
      return `${nameOf(headline.version)} is being purged`;
    case 'siblings':
      return `${namesOrCount(headline.labels, 'versions')} are concurrent`;
    case 'false-siblings':
      return `${namesOrCount(headline.labels, 'versions')} ${headline.labels.length === 1 ? 'is a false sibling' : 'are false siblings'}`;
    case 'discarded':
      return discardText(headline);
    case 'agree':
      return `${nameOf(headline.version)} is on ${headline.replicas === 1 ? 'its only' : 'every'} replica`;
    case 'stale-replicas': {
      const { nodes, replicas, isDeleted } = headline;
      if (isDeleted) return 'A deleted value outlived its tombstone';
      return `${summary.siblings.map(nameOf).join()} is on ${replicas - nodes.length} of ${replicas} replicas`;
    }
    default:
      return assertUnreachable(headline);
  }
}

/** `comparison` is of two versions in the figure. It is undefined if the figure hides their clocks. */
export function noteText(headline: VersionsHeadline, model: KeyModel, comparison: Comparison | undefined): string {
  const [current] = model.summary.siblings;
  const note = versionsNote(model.summary);

  switch (headline.kind) {
    case 'siblings':
      return note?.kind === 'concurrent' ? `${concurrencyText(note, comparison)} ${meetingText(note, model)}` : '';
    case 'false-siblings':
      return 'The stored clock no longer shows which version replaced which.';
    case 'lost':
    case 'resurrected':
      return describeFate(headline.version, model);
    case 'discarded':
      return `${current?.label} wins by its ${headline.byCounter ? 'counter' : 'timestamp'}, so ${headline.version.label} ${headline.isPending ? 'will be discarded when the two meet' : 'was discarded'}.`;
    default:
      return `${note?.kind === 'replaces' ? ancestryText(note) : ''} ${findingText(headline, model)}.`.trim();
  }
}

type Concurrent = Extract<VersionsNote, { kind: 'concurrent' }>;

function concurrencyText({ versions }: Concurrent, comparison: Comparison | undefined): string {
  if (versions.length > 2) return 'No version’s context includes another, so all are kept.';
  if (comparison?.relation.kind === 'concurrent') {
    const { rows } = comparison.relation;
    const [first, second] = comparison.pair;
    const [one, other] = [rows.find(({ left, right }) => left > right), rows.find(({ left, right }) => left < right)];
    return `${first.label} has the higher counter for ${one?.actor}, and ${second.label} for ${other?.actor}, so both are kept.`;
  }
  if (comparison?.relation.kind === 'dots') return 'Neither context includes the other’s dot (+), so both are kept.';
  return 'Neither version’s context includes the other, so both are kept.';
}

/** The figure shows the versions of all nodes, so it says whether any one node knows of the conflict. */
function meetingText({ versions, holders: nodes, outdated }: Concurrent, { key }: KeyModel): string {
  const merge = findMergeNote(key, versions);
  if (merge?.outcome === 'merged') return `${merge.node} merged them for a read.`;

  const all = versions.length === 2 ? 'both' : `all ${versions.length}`;
  if (nodes.length === 0 && outdated !== undefined) {
    const keep = `${namesOrCount(outdated.nodes, 'nodes')} still ${outdated.nodes.length === 1 ? 'keeps' : 'keep'}`;
    return `No node has ${all} yet; ${keep} ${outdated.version.label} as a sibling.`;
  }
  if (nodes.length === 0) return `No node has ${all} yet.`;
  return `${namesOrCount(nodes, 'nodes')} ${nodes.length === 1 ? 'has' : 'have'} ${all}.`;
}

function ancestryText({ version, parents }: Extract<VersionsNote, { kind: 'replaces' }>): string {
  const labels = parents.map(({ label }) => label);
  return `${version.label} replaces ${namesOrCount(labels, 'siblings')}.`;
}
