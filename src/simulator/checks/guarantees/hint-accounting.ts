// Checks the life cycle of hints (rule 26): only a stored hint is sent, deleted or expired, none disappears in a
// restart, and none remains once the cluster is healed and idle.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { EventOf, LabEvent } from '../../trace/events/event';
import type { Run } from '../trace-model/run';
import type { CheckResult, Violation } from '../trace-model/verdict';

interface KeptHint {
  readonly holder: NodeId;
  readonly owner: NodeId;
  readonly key: string;
  readonly since: LabTime;
  /**
   * How far delivery has got. An 'acknowledged' hint may be missing after a restart: its holder may have deleted it and
   * crashed before emitting the event.
   */
  readonly delivery?: 'sent' | 'acknowledged';
}

interface Ledger {
  readonly kept: Map<string, KeptHint>;
  /** A hint must not expire before this age. */
  readonly maxAgeMs: number;
}

/** Hints left on a running node are violations only if the run ends healed and idle. */
export function checkHintAccounting({ events, settings, unsettled, unsettledKeys }: Run): CheckResult {
  const maxAgeMs = Math.min(settings.hintWindowMs, settings.tombstoneGraceMs);
  const ledger: Ledger = { kept: new Map(), maxAgeMs };
  const violations = events.flatMap((event) => checkEvent(ledger, event));
  const isRunning = new Map<string, boolean>();
  for (const event of events)
    if (event.kind === 'NodeStarted' || event.kind === 'NodeKilled' || event.kind === 'NodeCrashed')
      isRunning.set(event.subject, event.kind === 'NodeStarted');
  const left = [...ledger.kept.values()].filter(
    ({ holder, key }) => isRunning.get(holder) !== false && (unsettled ?? unsettledKeys.get(key)) === undefined,
  );
  for (const { holder, owner, key, since } of left)
    violations.push({ at: since, node: holder, key, message: `${holder} still keeps a hint of ${key} for ${owner}` });
  return { examined: events.filter(({ kind }) => kind === 'HintStored' || kind === 'HintSent'), violations };
}

function checkEvent(ledger: Ledger, event: LabEvent): readonly Violation[] {
  const { kept } = ledger;
  if (event.kind === 'DiskWiped' || (event.kind === 'NodeStarted' && event.freshDisk)) {
    for (const [id, hint] of kept) if (hint.holder === event.subject) kept.delete(id);
    return [];
  }
  if (event.node === 'lab') return [];
  const { node, at } = event;
  switch (event.kind) {
    case 'HintStored':
      kept.set(hintId(node, event.owner, event.key), { holder: node, owner: event.owner, key: event.key, since: at });
      return event.owner === node
        ? [hintViolation(event, node, `${node} keeps a hint of ${event.key} for itself`)]
        : [];
    case 'MessageDelivered':
      if (event.type === 'AcknowledgeHint') onHintAcknowledged(kept, node, event.from);
      return [];
    case 'HintSent':
      return onHintSent(ledger, event, node);
    case 'HintDeleted':
      return kept.delete(hintId(node, event.owner, event.key)) ? [] : [missingHintViolation(event, node, 'deleted')];
    case 'KeyHandedOff':
      if (event.hintFor !== undefined) kept.delete(hintId(node, event.hintFor, event.key));
      return [];
    case 'HintExpired':
      return checkExpiry(ledger, event, node);
    case 'HintRefused':
      return checkRejection(event, node);
    case 'HintLost':
      return kept.delete(hintId(node, event.owner, event.key)) ? [] : [missingHintViolation(event, node, 'lost')];
    case 'CopiesLeftBehind':
      for (const [id, hint] of kept) if (hint.holder === node) kept.delete(id);
      return [];
    case 'HintsRecovered':
      return onHintsRecovered(kept, event, node);
    default:
      return [];
  }
}

function onHintSent({ kept }: Ledger, event: EventOf<'HintSent'>, node: NodeId): readonly Violation[] {
  const id = hintId(node, event.owner, event.key);
  const hint = kept.get(id);
  if (hint === undefined) return [missingHintViolation(event, node, 'sent')];
  kept.set(id, { ...hint, delivery: 'sent' });
  return [];
}

// The acknowledgement event names no key, so treat every hint sent to this owner as acknowledged.
function onHintAcknowledged(kept: Ledger['kept'], holder: NodeId, owner: NodeId): void {
  for (const [id, hint] of kept) {
    const isTheirs = hint.holder === holder && hint.owner === owner;
    if (isTheirs && hint.delivery === 'sent') kept.set(id, { ...hint, delivery: 'acknowledged' });
  }
}

function checkExpiry({ kept, maxAgeMs }: Ledger, event: EventOf<'HintExpired'>, node: NodeId): readonly Violation[] {
  const { owner, key, ageMs } = event;
  const early = ageMs < Math.floor(maxAgeMs);
  return [
    ...(kept.delete(hintId(node, owner, key)) ? [] : [missingHintViolation(event, node, 'let expire')]),
    ...(early
      ? [
          hintViolation(
            event,
            node,
            `${node} let a hint of ${key} for ${owner} expire after ${ageMs} of ${maxAgeMs} ms`,
          ),
        ]
      : []),
  ];
}

function checkRejection(event: EventOf<'HintRefused'>, node: NodeId): readonly Violation[] {
  const { owner, key, because, held, limit } = event;
  if (because !== 'full' || held >= limit) return [];
  const message = `${node} rejected a hint of ${key} for ${owner} while holding ${held} of at most ${limit} hints`;
  return [hintViolation(event, node, message)];
}

const hintId = (holder: NodeId, owner: NodeId, key: string): string => `${holder} ${owner} ${key}`;

const missingHintViolation = (
  event: LabEvent & { readonly owner: NodeId; readonly key: string },
  node: NodeId,
  did: string,
): Violation =>
  hintViolation(event, node, `${node} ${did} a hint of ${event.key} for ${event.owner} that it did not hold`);

const hintViolation = (event: LabEvent & { readonly key: string }, node: NodeId, message: string): Violation => ({
  at: event.at,
  node,
  key: event.key,
  message,
});

// Registers hints that predate the trace, and reports traced hints that were not recovered.
function onHintsRecovered(
  kept: Map<string, KeptHint>,
  event: EventOf<'HintsRecovered'>,
  node: NodeId,
): readonly Violation[] {
  const found = new Set(event.hints.map(({ owner, key }) => hintId(node, owner, key)));
  const gone = [...kept].filter(([id, hint]) => hint.holder === node && !found.has(id));
  for (const [id] of gone) kept.delete(id);
  for (const { owner, key } of event.hints) {
    const id = hintId(node, owner, key);
    if (!kept.has(id)) kept.set(id, { holder: node, owner, key, since: event.at });
  }
  const lost = gone.filter(([, { delivery }]) => delivery !== 'acknowledged');
  return lost.map(([, { owner, key }]) => ({
    at: event.at,
    node,
    key,
    message: `${node} restarted without its hint of ${key} for ${owner}`,
  }));
}
