// Checks the statements about faults against the commands, and those about a storage engine against its raw events.
import type { NodeId } from '../../../base/ids';
import type { FAULT_WORDINGS } from '../../../trace/story/statements/fault-statements';
import type { STORAGE_WORDINGS } from '../../../trace/story/statements/storage-statements';
import type { StatementOf } from '../../../trace/story/statements/terms';
import { areSame, type Checks, idsIn, idsOf, type Moment } from './moment';

type Sides = readonly (readonly NodeId[])[];

const isCommanded = (m: Moment, kind: 'Wipe' | 'FlipBit' | 'ImportDisk' | 'PauseNode' | 'ResumeNode', node: NodeId) =>
  m.commands(kind).some((command) => command.node === node);

const isDamaged = (m: Moment, node: NodeId): boolean => m.commands('FlipBit', 0).some((flip) => flip.node === node);

/** The number of node pairs whose link is different after this instant. */
function changedPairs(m: Moment, toCut: boolean): number {
  const pairs = [...m.witness.cuts].flatMap(([link, cuts]) => {
    const states = cuts.during(m.at);
    return states.length > 1 && states.at(-1) === toCut ? link.split('>').sort().join() : [];
  });
  return new Set(pairs).size;
}

/** A node that is down joins no sides. */
export function areSeparate(sides: Sides, m: Moment): boolean {
  const running = sides.map((side) => side.filter((node) => m.witness.state(node).after(m.at) !== 'down'));
  return running.every((side) =>
    running.every((other) => other === side || side.every((from) => other.every((to) => m.endsCut(from, to)))),
  );
}

/** Whether the nodes are all those of these datacenters, apart from any that have left. */
export const areRegions = (regions: readonly string[], nodes: readonly NodeId[], m: Moment): boolean =>
  nodes.every((node) => regions.includes(m.dcOf(node) ?? '')) &&
  regions.flatMap((dc) => m.nodesIn(dc)).every((node) => nodes.includes(node) || m.isRemoved(node));

export const FAULT_CHECKS: Checks<StatementOf<typeof FAULT_WORDINGS>> = {
  reloaded: (_, m) => ({ isANewSession: m.events('LabOpened').some(({ session }) => session > 1) }),
  'node-crashed': ({ nodes, wasDown = false }, m) => ({
    areDown: nodes.every((node) => m.is(node, 'down')),
    wereRunning: wasDown || nodes.every((node) => m.runs(node) || m.commands('Start').length > 0),
    wereDown: !wasDown || nodes.every((node) => m.with({ at: m.at - 1 }).is(node, 'down')),
  }),
  'node-restarted': ({ nodes, disk }, m) => {
    const boots = m.witness.boots.filter(({ at, node }) => at === m.at && nodes.includes(node));
    const imports = m.commands('ImportDisk', 0).map(({ node }) => node);
    return {
      start: nodes.every((node) => boots.some((boot) => boot.node === node)),
      diskIsEmpty: disk !== 'empty' || boots.some(({ records }) => records === 0),
      diskIsImported: disk !== 'imported' || nodes.every((node) => imports.includes(node)),
    };
  },
  'node-paused': ({ node }, m) => ({ isPaused: isCommanded(m, 'PauseNode', node) && m.is(node, 'paused') }),
  'node-resumed': ({ node, hasCutLink }, m) => ({
    resumes: isCommanded(m, 'ResumeNode', node) && m.is(node, 'paused'),
    namesTheCut: hasCutLink
      ? m.nodes.some((other) => m.wasCut(other, node) || m.wasCut(node, other))
      : m.commands('Cut').length > 0 || m.nodes.every((other) => !m.endsCut(other, node)),
  }),
  'request-stalled': ({ client, op, key, via }, m) => ({
    isPaused: m.is(via, 'paused'),
    isSent: m
      .commands('Request', 0)
      .some(({ request }) => request.client === client && request.op === op && request.key === key.name),
  }),
  'conditions-changed': ({ change }, m) => ({
    isCommanded:
      change.kind === 'DiskChanged'
        ? m.commands('SetDisk').some((set) => set.node === change.subject && set.latency.maxMs === change.latency.maxMs)
        : m.commands('SetClock').some((set) => set.node === change.subject && set.offsetMs === change.offsetMs),
  }),

  'disk-wiped': ({ node }, m) => ({ isCommanded: isCommanded(m, 'Wipe', node) }),
  'disk-corrupted': ({ node }, m) => ({ isCommanded: isCommanded(m, 'FlipBit', node) }),
  'disk-kept': ({ node }, m) => ({ isDamaged: isDamaged(m, node), isDown: m.is(node, 'down') }),
  'disk-replaced': ({ node }, m) => {
    const next = m.witness.boots.find((boot) => boot.node === node && boot.at >= m.at);
    const isImported = m.with({ at: next?.at ?? m.at }).commands('ImportDisk', m.at).length > 0;
    return { isDamaged: isDamaged(m, node), isEmpty: isImported || (next?.records ?? 0) === 0 };
  },
  'disk-imported': ({ node }, m) => ({ isCommanded: isCommanded(m, 'ImportDisk', node) }),
  'disk-full': ({ node }, m) => ({ isFull: m.knowledge(node).some(({ isFull }) => isFull) }),
  'disk-has-room': ({ node }, m) => ({ hasRoom: m.knowledge(node).some(({ isFull }) => !isFull) }),
  'data-lost': ({ node }, m) => ({ isRebuilding: m.knowledge(node).some(({ isRebuilding }) => isRebuilding) }),
  'disk-rebuilt': ({ node, isCp }, m) => ({
    runs: m.runs(node),
    servesReads: !isCp || m.knowledge(node).some(({ isRebuilding }) => !isRebuilding),
    hasCompared: isCp || m.sent('CompareMerkle', node).length + m.sent('AnswerMerkle', node).length > 0,
  }),

  'link-cut': ({ pairs, from, to, isBothWays, sides, joiner, regions, oneWay }, m) => ({
    countsThePairs: changedPairs(m, true) === pairs,
    isCut: m.endsCut(from, to) && (!isBothWays || m.endsCut(to, from)),
    sidesAreSeparate: areSeparate(sides, m),
    cutsOnlyItsLinks:
      joiner === undefined ||
      m.commands('Cut').every(({ links }) => links.every((link) => link.from === joiner || link.to === joiner)),
    isNew: joiner === undefined || m.commands('AddNode').some(({ member }) => member.id === joiner),
    sidesAreRegions: regions?.every((names, i) => areRegions(names, sides[i] ?? [], m)) ?? true,
    isOneWay: oneWay?.from.every((a) => oneWay.to.every((b) => m.endsCut(a, b) && !m.endsCut(b, a))) ?? true,
  }),
  'link-healed': ({ pairs, from, to, isLastCut }, m) => ({
    countsThePairs: changedPairs(m, false) === pairs,
    isHealed: !m.endsCut(from, to),
    noLinkIsCut:
      !isLastCut || m.nodes.every((a) => m.nodes.every((b) => !m.endsCut(a, b) || m.isRemoved(a) || m.isRemoved(b))),
  }),
  'link-changed': ({ change, nodes }, m) => {
    const links = m.commands('SetLink').flatMap((command) => command.links);
    return {
      hasThoseSettings: m.witness.links.get(`${change.from}>${change.to}`)?.after(m.at)?.loss === change.link.loss,
      areThoseNodes: nodes.every((node) => links.some(({ from, to }) => node === from || node === to)),
    };
  },
  'message-changed': ({ from, to, type, fate }, m) => {
    const fates = m.commands('Message').map((command) => (typeof command.fate === 'string' ? command.fate : 'deliver'));
    const wanted = { dropped: 'drop', duplicated: 'duplicate', rescheduled: 'deliver' } as const;
    return { isCommanded: fates.includes(wanted[fate]), wasSent: m.sent(type, from, to).length > 0 };
  },
};

export const STORAGE_CHECKS: Checks<StatementOf<typeof STORAGE_WORDINGS>> = {
  'log-appended': ({ node, versions }, m) => ({
    isOnItsDisk: m.replica(node).some((set) => areSame(idsIn(set), idsOf(versions))),
  }),
  'memtable-full': ({ node }, m) => ({ isRotated: m.eventsOf(node, 'MemtableRotated').length > 0 }),
  'memtable-flushed': ({ node, entries, table }, m) => ({
    isWritten: m.eventsOf(node, 'TableWritten').some((each) => each.table === table && each.entries === entries),
    isNoCompaction: !m
      .events('CompactionEnded', m.witness.boots.findLast((boot) => boot.node === node && boot.at <= m.at)?.at)
      .some((end) => end.node === node && tablesOf(end).includes(table)),
  }),
  'compaction-started': ({ node, level, inputs }, m) => ({
    starts: m.eventsOf(node, 'CompactionStarted').some((each) => each.level === level && each.inputs.length === inputs),
  }),
  'compaction-ended': ({ node, outputs, dropped }, m) => ({
    ends: m
      .eventsOf(node, 'CompactionEnded')
      .some((each) => each.outputs.length === outputs && each.droppedVersions === dropped),
  }),
  'memtable-lost': ({ node }, m) => ({ stops: m.runs(node) && m.is(node, 'down') }),
  'log-replayed': ({ node }, m) => ({
    starts: m.eventsOf(node, 'NodeStarted').length + m.eventsOf(node, 'NodeCrashed').length > 0,
  }),
  'corruption-found': ({ node }, m) => ({ isDamaged: isDamaged(m, node) }),
};

const tablesOf = ({ outputs }: { readonly outputs: readonly { readonly table: number }[] }) =>
  outputs.map(({ table }) => table);
