// The short title of a line in Story that is not a request's. It is made from the statements of the line's beats.
import type { NodeId } from '#base/ids.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { Statement, StatementOfKind } from '#simulator/trace/story/statements/statement.ts';
import { clientText } from '#simulator/trace/story/statements/wording.ts';
import { countText } from '#simulator/trace/text/units.ts';
import { offeredIn } from '#simulator/trace/traffic/outcomes.ts';
import type { TrafficCounts } from '#simulator/trace/views/views.ts';
import { membershipActionOf, TOPIC_TITLES } from './story-lines';

const MAX_SIDES_CHARACTERS = 22;

type Titles = { readonly [Kind in Statement['kind']]?: (statement: StatementOfKind<Kind>) => string };

/** Each text follows the name of a node. */
const NODE_CHANGES: Readonly<Record<StatementOfKind<'node-changed'>['beat'], string>> = {
  'node-paused': ' is paused',
  'disk-wiped': '’s disk is wiped',
  'disk-kept': ' stays down: corrupt disk',
  'disk-replaced': '’s corrupt disk is replaced',
  'disk-full': '’s disk is full',
  'disk-has-room': '’s disk has space again',
  'data-lost': ' may have lost writes',
};

const TRAFFIC_ANOMALIES: Readonly<Record<StatementOfKind<'traffic-anomaly'>['beat'], string>> = {
  'traffic-stale': 'Traffic: a read is stale',
  'traffic-backward': 'Traffic: a read goes backwards',
  'traffic-siblings': 'Traffic: a key has siblings',
};

const COUNTED: Readonly<Record<StatementOfKind<'summarised'>['what'], string>> = {
  requests: 'other request',
  'blind-writes': 'more blind write',
  samples: 'sample key',
  hints: 'delivered hint',
  repairs: 'repair',
  losses: 'more lost write',
  resurrections: 'more resurrected value',
  recoveries: 'more recovered write',
  purges: 'more purged tombstone',
};

const TITLES: Titles = {
  reloaded: () => 'The page was reloaded',
  'node-changed': ({ node, beat }) => node + NODE_CHANGES[beat],
  'node-resumed': ({ node }) => `${node} resumes`,
  'conditions-changed': ({ change }) =>
    `${change.subject}’s ${change.kind === 'NodeClockSet' ? 'clock is set' : 'disk settings change'}`,
  'disk-corrupted': ({ node }) => `A bit flips on ${node}’s disk`,
  'disk-imported': ({ node }) => `An import replaces ${node}’s disk`,
  'disk-rebuilt': ({ node }) => `${node} is rebuilt`,
  'corruption-found': ({ node }) => `${node} finds corrupt data`,
  'memtable-filling': ({ node }) => `Sample values fill ${node}’s memtable`,

  'link-cut': (cut) => {
    if (cut.mover !== undefined) return `${cut.mover} changes sides`;
    return cut.sides.length > 1 ? `Partition: ${sidesText(cut.regions ?? cut.sides)}` : `Cut: ${linksText(cut)}`;
  },
  'link-healed': (healed) => (healed.isLastCut ? 'The network heals' : `Healed: ${linksText(healed)}`),
  'link-changed': ({ extent, change: { from, to } }) =>
    `Link settings: ${extent === 'several' ? 'several links' : linksText({ pairs: 1, from, to, isBothWays: extent === 'both-ways' })}`,
  'message-changed': ({ from, to, fate }) => `Message ${from} → ${to} ${fate}`,

  'merkle-all-agree': ({ node, peer }) => `Repair: ${node} and ${peer} already agree`,
  'merkle-overtaken': () => 'Anti-entropy finds nothing left',

  'marked-down': detectionTitle,
  'gossip-marked-down': detectionTitle,
  'seen-up': ({ of }) => `Gossip hears from ${of} again`,
  'datacenter-behind': ({ regions }) => `Missing writes: ${regions.map(({ dc }) => dc).join(', ')}`,
  'datacenter-caught-up': ({ dc }) => `${dc} has caught up`,

  'request-sent': requestTitle,
  'routine-write': requestTitle,
  'routine-read': (read) => requestTitle({ ...read, op: 'get' }),
  'request-stalled': ({ client, op, via }) => `${clientText(client)}’s ${op} waits for ${via}`,
  'write-interrupted': ({ op }) => `The reload interrupted a ${op}`,
  'write-lost': ({ version }) => `Lost write: ${version.text}`,
  'write-discarded': ({ version }) => `Discarded write: ${version.text}`,
  'write-recovered': ({ version }) => `Recovered write: ${version.text}`,
  'write-duplicated': ({ op }) => `A retry duplicates a ${op}`,
  'late-attempt': () => 'An abandoned write takes effect',
  'tombstone-purged': ({ node }) => `${node} purges a tombstone`,
  'key-resurrected': ({ key }) => `The deleted ${key.text} returns`,
  'resurrection-spread': ({ node }) => `A deleted value spreads to ${node}`,
  'hint-dropped': ({ because }) => (because === 'expired' ? 'Hint expires' : 'Hint is lost'),
  'hint-destroyed': ({ node, count }) => `${node} loses ${countText(count, 'hint')}`,

  'load-started': ({ isFirst }) => (isFirst ? 'Traffic starts' : 'Another workload starts'),
  'traffic-period': ({ period }) => `Traffic: ${periodFinding(period.counts, period.postponed)}`,
  'traffic-bottleneck': () => 'Traffic meets a bottleneck',
  'traffic-failed': ({ op, isUnknown }) => `Traffic: ${isUnknown ? 'an unknown outcome' : `a ${op} fails`}`,
  'traffic-unanswered': ({ via }) => `Traffic: no response from ${via}`,
  'traffic-anomaly': ({ beat }) => TRAFFIC_ANOMALIES[beat],
  'traffic-lost': ({ holders }) => `Traffic: a write is ${holders.length === 0 ? 'lost' : 'discarded'}`,
  'traffic-retry': ({ op }) => `Traffic: a ${op} is retried`,
  'traffic-duplicate': () => 'Traffic: a retry duplicates a put',
  'retries-add-load': () => 'Retries add to the overload',
  'traffic-failover': ({ from }) => `Clients in ${from} fail over`,
  'traffic-hints': () => 'Traffic: writes wait as hints',
  'hint-limit': ({ node }) => `${node} reaches the hint limit`,
  'traffic-hints-drained': () => 'Hinted handoff has finished',
  'traffic-converged': () => 'All replicas agree again',
};

/** A line without a title of its own has that of its topic, or else its first sentence, such as `n3 crashes`. */
export function lineTitle(beats: readonly Beat[]): string {
  const [first] = beats;
  if (first === undefined) return '';

  const action = membershipActionOf(first) ?? (first.topic === 'ring' ? changeNamedIn(beats) : undefined);
  if (action !== undefined) return `${TOPIC_TITLES.ring}: ${action}`;

  const titled = beats.filter(({ statement }) => statement.kind in TITLES);
  const { statement } = titled.find(({ tone }) => tone === 'failure') ?? titled[0] ?? first;
  const last = titled.at(-1)?.statement;
  const isDetection = statement.kind === 'marked-down' || statement.kind === 'gossip-marked-down';
  if (isDetection && last?.kind === 'seen-up' && last.of === statement.of)
    return `Gossip marks ${last.of} down, then up`;

  const titleOf = TITLES[statement.kind] as ((statement: Statement) => string) | undefined;
  if (titleOf !== undefined) return titleOf(statement);

  // The selection in Merkle decides which round is followed, so this title names no node.
  if (first.topic === 'anti-entropy') return 'Anti-entropy repairs replicas';
  if (statement.kind === 'summarised') return countText(statement.count, COUNTED[statement.what]);

  const topic = TOPIC_TITLES[first.topic];
  if (topic === undefined) return first.text.replace(/\.$/, '');

  const updated = [...new Set(beats.flatMap(updatedNodes))];
  const isKnown = updated.length > 0 && beats.every((beat) => beat.statement.kind !== 'summarised');
  if (!isKnown) return topic;
  return `${topic} updates ${updated.length > 2 ? countText(updated.length, 'node') : updated.join(', ')}`;
}

/** After a reload, a line begins in the middle of its ring change. */
function changeNamedIn(beats: readonly Beat[]): string | undefined {
  const [change] = beats.flatMap(({ statement }) =>
    statement.kind === 'ring-change-begun' ||
    statement.kind === 'ring-changed' ||
    statement.kind === 'ring-change-waits'
      ? (statement.change ?? [])
      : [],
  );
  if (change === undefined) return undefined;
  if (change.kind === 'remove') return `remove ${change.node}`;
  return change.kind === 'add' ? `add ${change.member.id}` : `replace ${change.node} with ${change.member.id}`;
}

function updatedNodes({ statement }: Beat): readonly NodeId[] {
  if (statement.kind === 'replica-repaired') return statement.isUnchanged ? [] : [statement.node];
  return statement.kind === 'siblings-stored' ? [statement.node] : [];
}

function detectionTitle({ of, isPartition }: { readonly of: NodeId; readonly isPartition: boolean }): string {
  return isPartition ? 'Gossip marks cut-off nodes down' : `Gossip marks ${of} as down`;
}

/** For a request that is too old to be in the list of recent requests. */
function requestTitle({ client, op, key }: Pick<StatementOfKind<'request-sent'>, 'client' | 'op' | 'key'>): string {
  return [client, op, key.text].filter(Boolean).join(' ');
}

/** `n1 n2 | n3 n4 n5`, or with many nodes `n1 n2 | 14 more`. */
function sidesText(sides: readonly (readonly string[])[]): string {
  const named = sides.map((side) => side.join(' '));
  const wordings = [named.join(' | '), [...named.slice(0, -1), `${sides.at(-1)?.length} more`].join(' | ')];
  return wordings.find(({ length }) => length <= MAX_SIDES_CHARACTERS) ?? `${sides.length} sides`;
}

function linksText({
  pairs,
  from,
  to,
  isBothWays,
}: Omit<StatementOfKind<'link-healed'>, 'kind' | 'isLastCut'>): string {
  if (pairs > 1) return countText(pairs, 'link');
  return isBothWays ? `${to} – ${from}` : `${from} → ${to}`;
}

function periodFinding(counts: TrafficCounts, postponed: number): string {
  const requests = offeredIn(counts) + postponed;
  const unsuccessful = counts.failed + counts.unanswered + postponed;
  if (requests === 0) return 'earlier writes were lost';
  if (unsuccessful > 0) return `${requests - unsuccessful} of ${requests} succeeded`;
  return counts.stale > 0 ? `${counts.stale} of ${countText(counts.reads, 'read')} stale` : `all ${requests} succeeded`;
}
