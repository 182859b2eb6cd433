// The node that holds each key, and whether the latest ring change moved it, for a lesson's `keys` stage.
import { ringOf } from '#simulator/lab/settings/ring-queries.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Settings } from '#store/protocol/settings.ts';

/** `hash` is the key's token on a numbered ring, and otherwise its last two digits. */
export function keyLocations(view: ClusterView, config: Settings) {
  const { changes, change } = view.ring;
  const ring = ringOf(config, change === undefined ? changes.slice(0, -1) : changes); // before the latest change
  const changedAt = Math.max(0, ...[...view.transfers.values()].map(({ startedAt }) => startedAt));
  return [...view.versions.values()].flatMap(({ key, holders, versions }) => {
    const token = ring.tokenOf(key);
    const [formerOwner] = ring.walk(token);
    const stored = [...holders].flatMap(([node, { hasValue }]) => (hasValue && view.nodes.has(node) ? [node] : []));
    // A key that has been copied to a new owner counts as there, although the former owner deletes it a little later.
    const node = stored.find((each) => each !== formerOwner) ?? stored[0];
    const hash = ring.tokenRange ? String(ring.displayed(token)) : `…${String(BigInt.asUintN(64, token)).slice(-2)}`;
    const hasMoved = node !== formerOwner && (versions.values().next().value?.mintedAt ?? 0) < changedAt;
    return node === undefined ? [] : { key, hash, node, hasMoved };
  });
}
