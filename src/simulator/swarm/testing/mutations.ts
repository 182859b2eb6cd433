// biome-ignore-all lint/suspicious/noTemplateCurlyInString: the source fragments contain template literals
// Deliberate bugs in the protocol and the storage engine, each of which the swarm must detect. A mutation is a
// replacement of source text. The test builds all of them into a separate bundle and enables one at a time, so the
// product contains none.

import type { SettingsInput } from '#store/protocol/settings.ts';
import type { ScenarioName } from '../scenarios';

export interface Mutation {
  readonly name: string;
  /** The file to mutate, relative to src. */
  readonly file: string;
  /** The text to replace. Must occur exactly once in the file. */
  readonly from: string;
  readonly to: string;
  readonly kind: 'expression' | 'statement';
  /** The setting overrides needed to expose the bug. */
  readonly config?: SettingsInput;
  /** Set if the bug needs per-request quorums or datacenters. */
  readonly quorums?: boolean;
  readonly scenario?: ScenarioName;
  readonly operations?: number;
  /** A seed known to detect the bug. The search starts there, and tries other seeds if that one stops detecting it. */
  readonly firstSeed?: number;
}

const LOSES_DATA: SettingsInput = { consistency: 'ap', conflicts: 'siblings', versioning: 'dotted', clockLimit: 100 };
const SMALL_TABLES: SettingsInput = { ...LOSES_DATA, memtableBytes: 512 };
const REGISTERS: SettingsInput = {
  consistency: 'cp',
  conflicts: 'siblings',
  clockLimit: 100,
  nodes: 4,
  n: 3,
  r: 2,
  w: 2,
  placement: 'virtual-nodes',
};

export const MUTATIONS: readonly Mutation[] = [
  {
    name: 'acknowledges before it is durable',
    file: 'store/protocol/replica/replica.ts',
    from: '{ release: acknowledge, shouldCancel, onNotStored }',
    to: '(acknowledge(), { shouldCancel, onNotStored })',
    kind: 'expression',
    config: LOSES_DATA,
  },
  {
    name: 'acknowledges a write that its full disk rejected',
    file: 'store/protocol/replica/replica.ts',
    from: "probe('not-stored-on-full-disk');",
    to: "probe('not-stored-on-full-disk'); release?.(untruncated.clock);",
    kind: 'statement',
    config: LOSES_DATA,
  },
  {
    name: 'waits for only W − 1 acknowledgements',
    file: 'store/protocol/coordinator/quorum.ts',
    from: "if (countTowardsQuorum(request) >= request.needed) return 'ok';",
    to: "if (countTowardsQuorum(request) >= Math.max(1, request.needed - 1)) return 'ok';",
    kind: 'statement',
    config: { ...LOSES_DATA, nodes: 5, n: 3, r: 2, w: 3, placement: 'virtual-nodes' },
  },
  {
    name: 'deletes a hint when it is sent',
    file: 'store/protocol/handoff/handoff.ts',
    from: "send(core, owner, { kind: 'DeliverHint', key, set: stored.set });",
    to: "send(core, owner, { kind: 'DeliverHint', key, set: stored.set }); withKeyLock(core, key, (lock) => deleteHint(lock, owner, () => trace(core, { kind: 'HintDeleted', key, owner, held: core.hints.held })), () => {});",
    kind: 'statement',
    config: { ...LOSES_DATA, nodes: 5, n: 3, hintedHandoff: true, placement: 'virtual-nodes' },
  },
  {
    name: 'expires a hint that too few home replicas have',
    file: 'store/protocol/handoff/hint-expiry.ts',
    from: 'emitHintKept(core, hint, homeReplicas)',
    to: "withKeyLock(core, hint.key, (lock) => deleteHint(lock, hint.owner, () => trace(core, { kind: 'HintExpired', key: hint.key, owner: hint.owner, ageMs: Math.floor((core.now - hint.storedAt) / 1000), heldBy: [], held: core.hints.held })), () => {})",
    kind: 'expression',
    config: { ...LOSES_DATA, nodes: 6, n: 3, r: 1, w: 2, hintedHandoff: true, placement: 'virtual-nodes' },
    firstSeed: 18,
  },
  {
    name: 'forgets purged tombstones',
    file: 'store/protocol/repair/purged-keys.ts',
    from: 'preventsResurrection(settings) ? purgedKeys.get(key)?.record : undefined',
    to: 'undefined',
    kind: 'expression',
    config: { ...LOSES_DATA, nodes: 5, n: 3, r: 2, w: 3, tombstoneReap: 'confirmed', tombstoneGraceMs: 500 },
    firstSeed: 7,
  },
  {
    name: 'forgets tombstones in merges',
    file: 'store/protocol/versions/version-set.ts',
    from: 'sortVersions(siblings)',
    to: 'sortVersions(siblings.filter((one) => one.value !== undefined))',
    kind: 'expression',
    config: LOSES_DATA,
  },
  {
    name: 'does not increment its counter',
    file: 'store/protocol/versions/version-set.ts',
    from: 'Math.max(counterOf(seen, actor), above) + 1',
    to: 'Math.max(counterOf(seen, actor), above, 1)',
    kind: 'expression',
    config: LOSES_DATA,
  },
  {
    name: 'drops siblings that the context does not cover',
    file: 'store/protocol/versions/version-set.ts',
    from: 'stored.siblings.filter((sibling) => !covers(context, sibling.dot))',
    to: '[]',
    kind: 'expression',
    config: LOSES_DATA,
  },
  {
    name: 'loses what the other side has not seen in a merge',
    file: 'store/protocol/versions/version-set.ts',
    from: '!covers(other.clock, sibling.dot) || holdsDot(other, sibling.dot)',
    to: 'holdsDot(other, sibling.dot)',
    kind: 'expression',
    config: LOSES_DATA,
  },
  {
    name: 'sends a stale replica its own version as read repair',
    file: 'store/protocol/repair/read-repair.ts',
    from: "{ kind: 'RepairReplica', ...repair }",
    to: "{ kind: 'RepairReplica', key: request.key, set: found ?? merged }",
    kind: 'expression',
    config: { ...LOSES_DATA, readRepair: true, antiEntropy: false, hintedHandoff: false },
    firstSeed: 4,
  },
  {
    name: 'refutes without a higher incarnation',
    file: 'store/protocol/membership/gossip.ts',
    from: 'suspected + 1',
    to: 'suspected',
    kind: 'expression',
    config: { nodes: 4, n: 3, antiEntropy: false, gossipIntervalMs: 200, suspectAfterMs: 900, fanout: 3 },
    firstSeed: 4,
  },
  {
    name: 'keeps the smaller of two heartbeats',
    file: 'store/protocol/membership/membership-row.ts',
    from: 'a.heartbeat > b.heartbeat',
    to: 'a.heartbeat < b.heartbeat',
    kind: 'expression',
  },
  {
    name: 'skips the write-back of a register read',
    file: 'store/protocol/coordinator/register.ts',
    from: 'held.includes(target.node)',
    to: 'true',
    kind: 'expression',
    config: REGISTERS,
  },
  {
    name: 'skips the query phase of a register write',
    file: 'store/protocol/coordinator/write.ts',
    from: "core.settings.consistency !== 'cp'",
    to: 'true',
    kind: 'expression',
    config: REGISTERS,
    firstSeed: 18,
  },
  {
    name: 'counts a confirmation twice',
    file: 'store/protocol/membership/suspicion.ts',
    from: 'row.confirmers.add(from);',
    to: 'row.confirmers.add(from); row.confirmers.add((from + "#") as NodeId);',
    kind: 'statement',
    config: { nodes: 6, confirmations: 2, n: 3 },
    firstSeed: 3,
  },
  {
    name: 'counts a home replica and its fallback separately',
    file: 'store/protocol/coordinator/coordinated-request.ts',
    from: 'return fewest;',
    to: 'return slots.filter(counts).length;',
    kind: 'statement',
    config: { ...LOSES_DATA, nodes: 6, n: 3, r: 1, w: 3, hintedHandoff: true, placement: 'virtual-nodes' },
    firstSeed: 6,
  },
  {
    name: 'ignores the context',
    file: 'store/protocol/coordinator/client.ts',
    from: 'request.context ?? EMPTY_CLOCK',
    to: 'EMPTY_CLOCK',
    kind: 'expression',
    config: LOSES_DATA,
  },
  {
    name: 'does not lock the key',
    file: 'store/protocol/key-lock.ts',
    from: 'lock !== undefined',
    to: 'false',
    kind: 'expression',
    config: LOSES_DATA,
  },
  {
    name: 'keeps its identity on an empty disk',
    file: 'store/protocol/boot.ts',
    from: 'incarnation === 1 ? spec.self : `${spec.self}~${incarnation}`',
    to: 'spec.self',
    kind: 'expression',
    config: { ...LOSES_DATA, nodes: 4, n: 3, w: 3, placement: 'virtual-nodes' },
  },
  {
    name: 'never acknowledges a hint',
    file: 'store/protocol/replica/replica.ts',
    from: "(clock) => send(core, from, { kind: 'AcknowledgeHint', key, clock })",
    to: '() => {}',
    kind: 'expression',
    config: { ...LOSES_DATA, nodes: 5, n: 3, hintedHandoff: true, placement: 'virtual-nodes' },
  },
  {
    name: 'uses its home actor ID as a fallback',
    file: 'store/protocol/coordinator/local-replica.ts',
    from: '`${core.identity}+${epoch}`',
    to: 'core.identity',
    kind: 'expression',
    config: { ...LOSES_DATA, nodes: 5, n: 2, hintedHandoff: true, placement: 'virtual-nodes' },
  },
  {
    name: 'answers before the commit',
    file: 'simulator/cluster/node/node-storage.ts',
    from: 'return this.#engine.commit(this.#mark());',
    to: 'return;',
    kind: 'statement',
    config: LOSES_DATA,
  },
  {
    name: 'loses an edit of the MANIFEST',
    file: 'store/storage/persistence/manifest.ts',
    from: 'this.applyEdit(edit);\n    this.stageEdit(edit);',
    to: 'this.applyEdit(edit);',
    kind: 'statement',
    config: SMALL_TABLES,
    firstSeed: 2, // seed 1 is slow to fail
  },
  {
    name: 'has a Bloom filter with false negatives',
    file: 'store/storage/sstable/filter-block.ts',
    from: 'bloomMayContain(this.bytes, bloomHash(userKey), start, end)',
    to: 'bloomMayContain(this.bytes, bloomHash(userKey) + 1, start, end)',
    kind: 'expression',
    config: SMALL_TABLES,
  },
  {
    name: 'deletes the log before its table is written',
    file: 'store/storage/engine/write-path.ts',
    from: 'this.immutable = { memtable, log, draft: new TableDraft(memtable, this.parts.compression) };',
    to: "this.immutable = { memtable, log, draft: new TableDraft(memtable, this.parts.compression) }; this.parts.staging.deleteFile('wal', log.file);",
    kind: 'statement',
    config: SMALL_TABLES,
    firstSeed: 2, // seed 1 is slow to fail
  },
  {
    name: 'does not verify a log record’s checksum',
    file: 'store/storage/log/log-reader.ts',
    from: 'view.getUint32(0, true) !== maskedCrc(bytes.subarray(start - 1, next))',
    to: 'false',
    kind: 'expression',
    config: LOSES_DATA,
    firstSeed: 835,
  },
  {
    name: 'appends to a torn log',
    file: 'store/storage/persistence/recovery.ts',
    from: 'nextLog === undefined && tornBytes === 0',
    to: 'nextLog === undefined',
    kind: 'expression',
    config: LOSES_DATA,
    firstSeed: 38,
  },
  {
    name: 'rebuilds a register from only one other home replica',
    file: 'store/protocol/repair/rebuilding.ts',
    from: 'intact.length >= n - Math.min(r, w) + 1',
    to: 'intact.length >= 1',
    kind: 'expression',
    config: { ...REGISTERS, nodes: 3, antiEntropy: false, hintedHandoff: false },
    firstSeed: 232,
  },
  {
    name: 'takes half of N for `quorum` (rule 38)',
    file: 'store/protocol/quorum-levels.ts',
    from: 'majorityOf(n)',
    to: 'Math.ceil(n / 2)',
    kind: 'expression',
    config: LOSES_DATA,
    quorums: true,
  },
  {
    name: 'counts fallbacks towards PR and PW (rule 39)',
    file: 'store/protocol/coordinator/quorum-conditions.ts',
    from: 'standsInFor === undefined',
    to: 'true',
    kind: 'expression',
    config: LOSES_DATA,
    quorums: true,
  },
  {
    name: 'accepts a weak quorum in cp (rule 40)',
    file: 'store/protocol/quorum-levels.ts',
    from: 'fewest >= required',
    to: 'true',
    kind: 'expression',
    config: REGISTERS,
    quorums: true,
  },
  {
    name: 'places replicas without regard to datacenters (rule 41)',
    file: 'store/protocol/ring/datacenters.ts',
    from: 'datacenters.get(node) === dc',
    to: 'true',
    kind: 'expression',
    config: LOSES_DATA,
    quorums: true,
  },
  {
    name: 'takes a fallback from another datacenter (rule 42)',
    file: 'store/protocol/ring/preference.ts',
    from: 'datacenters.get(fallback) === datacenters.get(node)',
    to: 'true',
    kind: 'expression',
    config: LOSES_DATA,
    quorums: true,
  },
  {
    name: 'uses the local latency between datacenters (rule 43)',
    file: 'base/default-link.ts',
    from: 'fromDc === toDc',
    to: 'true',
    kind: 'expression',
    config: LOSES_DATA,
    quorums: true,
  },
  {
    name: 'counts remote replicas towards local_quorum (rule 44)',
    file: 'store/protocol/quorum-levels.ts',
    from: 'majorities.filter(({ dc }) => dc === localDc)',
    to: 'majorities.filter(({ dc }) => dc === localDc).map(({ needed }) => ({ needed }))',
    kind: 'expression',
    config: LOSES_DATA,
    quorums: true,
  },
  {
    name: 'adds up each_quorum across datacenters (rule 45)',
    file: 'store/protocol/quorum-levels.ts',
    from: "if (level === 'each_quorum') return majorities;",
    to: "if (level === 'each_quorum') return [{ needed: totalNeeded(majorities) }];",
    kind: 'statement',
    config: LOSES_DATA,
    quorums: true,
  },
];
