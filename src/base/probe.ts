// Coverage probes mark rare branches, so that the swarm (the randomised fault tests) can report branches it never
// reached. When counting is off, a probe costs one comparison. Probes never affect behaviour.

/** Each probe's name and the situation that triggers it. */
export const PROBES = {
  'late-response': 'a response arrived after its request had finished',
  'response-of-earlier-phase': 'a query-phase response arrived in the store phase, or the reverse',
  'timer-of-forwarding': 'the forwarding timer fired for a write now coordinated locally',
  'request-timed-out': 'a request hit the request timeout before its replica timeouts',
  'conflict-in-query-phase': 'a register put conflicted in the query phase',
  'conflict-when-storing': 'a register put was superseded between the query and store phases',
  'own-hint-refused': 'a fallback coordinator could not store its own hint',
  'durable-after-close': 'a write became durable at its coordinator after the request had finished',
  'unexpected-fallback-coordinator': 'a fallback was asked to coordinate although it saw enough healthy home replicas',
  'response-after-timeout': 'a replica responded after its timeout',
  'two-copies-for-one-owner': 'a home replica and its fallback both acknowledged',
  'timer-of-earlier-phase': 'a query-phase timeout fired in the store phase',
  'replica-refused': 'a fallback rejected a hint',
  'owner-covered': 'a replica timed out while another request for the same home replica was in flight',
  'replacement-exhausted': 'no further fallback was left to replace a silent replica',
  'late-local-read': "a coordinator's local read finished after the query phase had ended",
  'majority-out-of-reach': "a register's query phase could not reach a majority",
  'write-back-needed': 'a read found its newest version on fewer than a majority of the replicas',
  'write-back-here': 'the coordinator of a read itself lacked the newest version',
  'forwarded-twice': 'a forwarded write arrived twice',
  'accepted-too-late': 'a node that had timed out accepted a forwarded write',
  'forward-not-retried': 'an at-most-once forwarded write was not retried on another node',
  'coordinated-after-forward-failed': 'a node coordinated a write itself after forwarding failed',
  'forward-retried': 'a forwarded write went to a second node',
  'report-after-close': 'the result of a forwarded write arrived after the request had finished',
  'completed-after-timeout': 'a node that had timed out completed the forwarded write',
  'rejected-after-timeout': 'a node that had timed out rejected the forwarded write',
  'never-reported': 'no result of a forwarded write arrived in time',
  'never-closed': 'a forwarded write got its response, but the final report of its coordinator timed out',
  'fallback-actor-renewed': 'a fallback lost track of its last write and took a new actor ID',
  'own-read-after-close': "a coordinator's local read finished after the get had finished",
  'isolation-ended': 'an isolated node heard from a peer again',
  'asked-about-itself': 'a suspected node received a suspicion query about itself',
  'confirmation-too-late': 'a peer confirmed a suspicion that had already ended',
  'confirmed-twice': 'one node confirmed a suspicion twice',
  'recently-isolated': 'enough peers confirmed a suspicion, but this node was isolated too recently to act on it',
  'gossip-while-marked-down': 'a node that is marked down sent gossip',
  'heartbeat-while-marked-down': 'the heartbeat of a node marked down increased',
  'stale-down-verdict': 'gossip that a peer is down reached a node that knew a later heartbeat of that peer',
  'verdict-renewed': 'gossip reported a node down with a higher incarnation than the one already marked down',
  'refuting-already': 'a second suspicion arrived while a refutation was being written',
  'stale-suspicion': 'a suspicion arrived for an incarnation that was already refuted',
  'identity-renewed': 'a node overwrote an unreadable value under a new actor ID',
  'identity-after-cut-log': 'a node with a truncated log took a new actor ID',
  'copy-unreadable': 'a stored value could not be read',
  'promise-forgotten': 'a node voted for a claimant and lost its disk before the election finished',
  'rebuild-restarted': 'a rebuild restarted because the ring changed',
  'transfer-restarted': 'a new owner lost data and restarted its range transfer',
  'rebuilt-from-all': 'data was rebuilt from all other home replicas, some of which had also lost data',
  'purge-repeated-in-rebuild': 'a rebuilding node deleted a value that the other replicas had purged',
  'rebuilt-from-unreadable': 'data was rebuilt from a partly unreadable disk',
  'amnesiac-rejected-read': 'a replica that had lost data rejected a read',
  'amnesiac-when-storing': 'a coordinator detected data loss just before creating a version',
  'hints-full': 'a node reached its hint limit',
  'hint-outlives-window': 'an expired hint was kept because too few home replicas were known to have its versions',
  'hint-acknowledged-twice': 'an acknowledgement arrived for a hint that was already deleted',
  'hint-grown-since-delivery': 'a hint gained versions between its delivery and the acknowledgement',
  'hint-lost': 'a hint could not be read for its delivery',
  'hint-expired': 'a hint was dropped: it was too old, and enough home replicas had its versions',
  'nothing-new': 'a replica received versions that it already had',
  'hint-grows': 'a hint was merged into an existing hint',
  'own-copy-and-hint': 'a node stored both a replica and a hint of one key',
  'orphan-removed': 'recovery found an orphaned file',
  'torn-log-tail-dropped': 'a restart found a torn record',
  'deletion-recalled': 'a node recognised a version deleted by a purged tombstone',
  'file-end-unreadable': 'recovery could not read the end marker of its log or MANIFEST',
  'several-logs-replayed': 'a restart found the log of a memtable that was not flushed yet',
  'receipt-forgotten': 'a node received a request and went down within the same simulation step',
  'request-not-received': 'a node went down before it received a request',
  'backlog-of-a-pause': 'a resumed node processed its backlog',
  'forward-retried-on-full-disk': "a write was forwarded again because the first node's disk was full",
  'all-disks-full': 'a forwarded write was rejected because all eligible nodes had full disks',
  'refused-on-full-disk': 'a node whose disk is full rejected a write instead of coordinating it',
  'not-stored-on-full-disk': 'a replica write reached a node whose disk is full',
  'started-on-full-disk': 'a node started with a disk too full for its start-up writes',
  'disk-no-longer-full': 'a disk that had been full accepted a write',
  'refuted-on-full-disk': 'a node refuted a suspicion but could not persist the refutation on its full disk',
  'nearly-full-disk': 'a disk accepted small writes but had no room for the write that had failed',
  'stale-confirmation-counted':
    'a long-lasting suspicion counted a confirmation from a peer that knew only an older heartbeat',
  'change-suspended': 'a ring change was suspended, so that a dead node could be removed first',
  'join-dropped': 'the join of a dead node was dropped, because the node was removed or replaced',
  'dropped-node-returned': 'a running node learned that its join was dropped before it learned of its removal',
  'new-owner-skipped': 'a ring change completed although one of the new owners was dead',
  'dead-source-skipped': 'a range transfer skipped a source node that is dead and being removed',
  'join-through-other-contacts': 'a joining node got no response from its seed node and tried other members',
  'lost-proposal-repeated': 'a member proposed a change again because it had not appeared in the ring in time',
  'all-known-members-leaving': 'a removed node asked for the ring, because all members that it knew were leaving',
  'change-out-of-order': 'a ring change reached the claimant before an earlier change that it depends on',
  'election-stalled': 'an election produced no ring in time, or its candidate was outbid',
  'purge-awaits-handoff': 'a tombstone past its grace period was kept because its key had to be handed off',
  'purge-awaits-expiry': 'a tombstone purge waited until removed nodes could no longer hand off their data',
  'expired-node-ignored': 'a removed node returned too late to hand off its data',
  'abandoned-node-returned': 'an abandoned cp node was restarted and discarded its data',
  'purges-inherited': 'a new owner took over the purge records of the previous owners',
  'behind-after-data-loss': 'a node that had lost data rejected a write that was sent under an older ring',
  'window-forgotten': 'a disk commit failed, so the output of that scheduling window was discarded',
} as const;

export type ProbeName = keyof typeof PROBES;
export type ProbeCounts = Map<ProbeName, number>;

let counts: ProbeCounts | undefined;

/** Records that a rare branch was reached. */
export function probe(name: ProbeName): void {
  if (counts !== undefined) counts.set(name, (counts.get(name) ?? 0) + 1);
}

/** Counts the probes that `run` reaches in this thread. REQUIRES: `run` is synchronous and calls are not nested. */
export function countProbes<T>(into: ProbeCounts, run: () => T): T {
  counts = into;
  try {
    return run();
  } finally {
    counts = undefined;
  }
}
