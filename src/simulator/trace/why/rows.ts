// Turns the evidence into the rows of an answer to "why?", one for each node.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { LabEvent } from '../events/event';
import { isCut } from '../facts/faults';
import { stopOf } from '../facts/hindrances';
import { descendsFrom } from '../facts/overwrite';
import { keyStateOf } from '../facts/replicas';
import { ringWaitCause } from '../facts/ring-wait';
import type { ClusterView, Contact, RequestView } from '../views/views';
import { type Clause, type OneWayCut, type Row, subjectOf } from './answer';
import type { Evidence } from './evidence';

const MAX_CLAUSES = 8;

/** A `needed` node that the request never came near can still have been down or paused. */
export function contactsOf(
  evidence: Evidence,
  needed: readonly (NodeId | undefined)[],
): ReadonlyMap<NodeId, Contact | undefined> {
  const { view, replies, clauses } = evidence;
  const contactOf = (node: NodeId): Contact | undefined =>
    evidence.contactOf(node) ??
    (needed.includes(node) ? { is: 'not-asked', from: undefined, because: stopOf(view, node) } : undefined);

  const nodes = [...needed.filter((node) => node !== undefined), ...replies.keys(), ...clauses.keys()];
  return new Map(nodes.map((node) => [node, contactOf(node)]));
}

/** `view` is that of the response, and `during` has the events since the request was sent. */
export function oneWayCutAt(
  { node, contact }: Row,
  view: ClusterView,
  during: () => readonly LabEvent[],
): OneWayCut | undefined {
  if (contact?.because !== 'cut' || contact.from === undefined) return undefined;

  const heals = during().filter((event) => event.kind === 'LinkHealed');
  const wasCut = (from: NodeId, to: NodeId) =>
    isCut(view, from, to) || heals.some((heal) => heal.from === from && heal.to === to);
  const isInwardCut = wasCut(contact.from, node);
  if (isInwardCut === wasCut(node, contact.from)) return undefined;

  const { status = 'up' } = view.membership.get(node)?.get(contact.from) ?? {};
  return { direction: isInwardCut ? 'in' : 'out', seesSenderUp: status === 'up' };
}

/** Notes the states of the nodes that did not respond, the changes of the ring, and the writes that a replica missed. */
export function noteStanding(evidence: Evidence, home: readonly NodeId[], at: LabTime): void {
  const { key, followed, name } = evidence.inquiry;
  const { view, replies, clauses, deliveries } = evidence;
  const { hints, nodes: holders } = keyStateOf(view, key);
  const isWriting = followed.some(({ request }) => request !== undefined && request === evidence.inquiry.request);
  for (const { holder, owner, holds } of hints) {
    evidence.noteTransfer(holder, owner, at);
    if (!isWriting && holds.some((id) => evidence.inquiry.ids.has(id)))
      evidence.note(holder, { kind: 'hint-held', owner, at });
  }

  for (const node of new Set([...home, ...holders, ...replies.keys(), ...clauses.keys()])) {
    const { is = 'silent' } = replies.get(node) ?? {};
    if (is === 'silent') evidence.noteState(node, at);
    if (is === 'silent' && home.includes(node) && view.ring.leaving.includes(node))
      evidence.note(node, { kind: 'leaving', delay: ringWaitCause(view), at });
    if (home.includes(node) && view.ring.leaving.includes(node)) evidence.noteJoinWithoutData(node);

    const removal = view.ring.removed.get(node);
    const change = view.ring.changes.find((each) => each.kind === 'replace' && each.node === node);
    const other = change?.kind === 'replace' ? change.member.id : undefined;
    if (removal !== undefined) evidence.note(node, { kind: 'ring', what: 'removed', other, at: removal.at });
  }

  for (const version of followed) {
    const write = version.request && evidence.requests.get(version.request);
    if (!write || write.preference.length === 0 || version.mintedAt > at) continue;
    if (write.request === evidence.inquiry.request) continue; // its replies say the same
    if (followed.some((other) => other.acknowledged && other.value && descendsFrom(other, version))) continue;

    const formerMembers = write.preference.filter((node) => view.ring.removed.has(node) && clauses.has(node));
    for (const node of new Set([...home, ...formerMembers])) {
      const delivery = deliveries.get(`${write.request} ${node}`);
      if (node === version.coordinator || delivery === 'arrived') continue;

      const isSkipped = write.replicas.some((replica) => replica.node === node && replica.state === 'skipped');
      const unlisted = evidence.homes.get(version.id)?.includes(node) ? 'old-ring' : 'not-replica';
      const unsent = write.preference.includes(node) ? 'unsent' : unlisted;
      const isSettled = delivery !== undefined && delivery !== 'in-flight' && delivery !== 'stopped';
      const wentDownLater = delivery === 'down' && version.obstacles?.[node] === undefined;
      const reason = isSettled ? delivery : (version.obstacles?.[node] ?? delivery ?? (isSkipped ? 'skipped' : unsent));
      const because = wentDownLater ? 'stopped' : reason;
      if (because === 'not-replica' && clauses.get(node)?.some((each) => subjectOf(each) === 'joined')) continue;

      evidence.note(node, {
        kind: 'missed',
        version: name(version),
        from: version.coordinator,
        because,
        at: version.mintedAt,
      });
      if (because === 'old-ring') evidence.noteJoin(node);
      if (because === 'in-flight') evidence.noteTransfer(node, version.coordinator, at);
    }
  }
}

export function rowsOf(
  { view, clauses, replies, order }: Evidence,
  home: readonly NodeId[],
  request: RequestView | undefined,
  contacts: ReadonlyMap<NodeId, Contact | undefined>,
  replyOf: (node: NodeId) => Row['reply'],
): readonly Row[] {
  // A damaged disk or a new member elsewhere in the cluster has nothing to do with this key.
  const isKeyless = (clause: Clause) =>
    clause.kind === 'ring' || (clause.kind === 'changed' && ['flipped', 'imported', 'replaced'].includes(clause.what));
  const involved = [...clauses].flatMap(([node, own]) => (own.every(isKeyless) ? [] : node));
  // A node that has left is no longer in the view.
  const joined = view.ring.changes.flatMap((change) => (change.kind === 'remove' ? [] : change.member));
  const everMembers = [...(view.cluster.settings?.nodes ?? []), ...joined];
  const byName = (a: NodeId, b: NodeId) => a.localeCompare(b, 'en', { numeric: true });

  return [...new Set([...home.toSorted(byName), ...[...replies.keys(), ...involved].sort(byName)])].map((node) => {
    const reply = replyOf(node);
    const all = (clauses.get(node) ?? []).toSorted((a, b) => a.at - b.at || (order.get(a) ?? 0) - (order.get(b) ?? 0));
    // Latency explains nothing about a node that no message was meant to reach.
    const isIdle = reply.is === 'not-asked' && all.every(({ kind }) => kind === 'stored' || kind.startsWith('slow'));
    const own = isIdle ? all.filter(({ kind }) => kind === 'stored') : all;

    const { dc, capacity } = view.nodes.get(node) ?? everMembers.find(({ id }) => id === node) ?? {};
    return {
      node,
      dc,
      capacity: view.cluster.settings?.serviceRate && capacity !== 1 ? capacity : undefined,
      isHome: home.includes(node),
      isCoordinator: node === request?.coordinator,
      standsInFor: request?.replicas.find((replica) => replica.node === node)?.standsInFor,
      reply,
      contact: contacts.get(node),
      oneWayCut: undefined,
      clauses: own.slice(-MAX_CLAUSES),
      hasEarlier: own.length > MAX_CLAUSES,
    };
  });
}
