// Checks the statements about faults against the commands, and those about a storage engine against its raw events.
import type { NodeId } from '#base/ids.ts';
import type { FAULT_WORDINGS } from '#simulator/trace/story/statements/fault-statements.ts';
import type { StatementOfKind } from '#simulator/trace/story/statements/statement.ts';
import type { STORAGE_WORDINGS } from '#simulator/trace/story/statements/storage-statements.ts';
import type { StatementOf } from '#simulator/trace/story/statements/terms.ts';
import { areEqual, areSame, type Checks, type Claims, idsIn, idsOf, type Moment } from './moment';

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

const NODE_CHANGES: Record<StatementOfKind<'node-changed'>['beat'], (node: NodeId, m: Moment) => Claims> = {
  'node-paused': (node, m) => ({ isPaused: isCommanded(m, 'PauseNode', node) && m.is(node, 'paused') }),
  'disk-wiped': (node, m) => ({ isCommanded: isCommanded(m, 'Wipe', node) }),
  'disk-kept': (node, m) => ({ isDamaged: isDamaged(m, node), isDown: m.is(node, 'down') }),
  'disk-replaced': (node, m) => {
    const next = m.witness.boots.find((boot) => boot.node === node && boot.at >= m.at);
    const isImported = m.with({ at: next?.at ?? m.at }).commands('ImportDisk', m.at).length > 0;
    return { isDamaged: isDamaged(m, node), isEmpty: isImported || (next?.records ?? 0) === 0 };
  },
  'disk-full': (node, m) => ({ isFull: m.knowledge(node).some(({ isFull }) => isFull) }),
  'disk-has-room': (node, m) => ({ hasRoom: m.knowledge(node).some(({ isFull }) => !isFull) }),
  'data-lost': (node, m) => ({ isRebuilding: m.knowledge(node).some(({ isRebuilding }) => isRebuilding) }),
};

/** The event that each of them describes. */
const CHANGE_EVENTS = {
  'node-paused': 'NodePaused',
  'disk-wiped': 'DiskWiped',
  'disk-kept': 'DiskKept',
  'disk-replaced': 'DiskPutAside',
  'disk-full': 'DiskFull',
  'disk-has-room': 'DiskHasRoom',
  'data-lost': 'CopiesForgotten',
} as const;

export const FAULT_CHECKS: Checks<StatementOf<typeof FAULT_WORDINGS>> = {
  reloaded: (_, m) => ({ isANewSession: m.events('LabOpened').some(({ session }) => session > 1) }),
  'node-crashed': ({ nodes, wasDown = false, reported }, m) => ({
    areThoseNodes: areSame(nodes, [
      ...new Set([...m.described('NodeKilled'), ...m.described('NodeCrashed')].map(({ subject }) => subject)),
    ]),
    isItsReason: reported?.reason === m.described('NodeCrashed')[0]?.reason,
    areDown: nodes.every((node) => m.is(node, 'down')),
    wereRunning: wasDown || nodes.every((node) => m.runs(node) || m.commands('Start').length > 0),
    wereDown: !wasDown || nodes.every((node) => m.with({ at: m.at - 1 }).is(node, 'down')),
  }),
  'node-restarted': ({ nodes, disk }, m) => {
    const boots = m.witness.boots.filter(({ at, node }) => at === m.at && nodes.includes(node));
    const imports = m.commands('ImportDisk', 0).map(({ node }) => node);
    return {
      areThoseNodes: areSame(nodes, [...new Set(m.described('NodeStarted').map(({ subject }) => subject))]),
      start: nodes.every((node) => boots.some((boot) => boot.node === node)),
      diskIsEmpty: disk !== 'empty' || boots.some(({ records }) => records === 0),
      diskIsImported: disk !== 'imported' || nodes.every((node) => imports.includes(node)),
    };
  },
  'node-changed': ({ node, beat }, m) => ({
    ...NODE_CHANGES[beat](node, m),
    isThatEvent: m.described(CHANGE_EVENTS[beat]).length > 0,
  }),
  'node-resumed': ({ node, hasCutLink }, m) => ({
    resumes: isCommanded(m, 'ResumeNode', node) && m.is(node, 'paused'),
    namesTheCut: hasCutLink
      ? m.nodes.some((other) => m.wasCut(other, node) || m.wasCut(node, other))
      : m.commands('Cut').length > 0 || m.nodes.every((other) => !m.endsCut(other, node)),
  }),
  'request-stalled': ({ client, op, key, via }, m) => ({
    isPaused: m.is(via, 'paused'),
    isThatRequest: m
      .described('RequestStalled')
      .some(
        (stalled) =>
          stalled.via === via &&
          m
            .commands('Request', 0)
            .some(
              ({ request }) =>
                request.request === stalled.request &&
                request.client === client &&
                request.op === op &&
                request.key === key.name,
            ),
      ),
  }),
  'conditions-changed': ({ change }, m) => ({
    isThatEvent: m.described(change.kind).some((event) => areEqual(event, change)),
    isCommanded:
      change.kind === 'DiskChanged'
        ? m.commands('SetDisk').some((set) => set.node === change.subject && areEqual(set.latency, change.latency))
        : m.commands('SetClock').some((set) => set.node === change.subject && set.offsetMs === change.offsetMs),
  }),

  'disk-corrupted': ({ node, file }, m) => ({
    isThatFile: m.described('BitFlipped').some((flip) => flip.file === file),
    isCommanded: isCommanded(m, 'FlipBit', node),
  }),
  'disk-imported': ({ node, records }, m) => ({
    countsTheRecords: m.described('DiskImported').some((each) => each.records === records),
    isCommanded: isCommanded(m, 'ImportDisk', node),
  }),
  'disk-rebuilt': ({ node, isCp }, m) => ({
    isThatKindOfRebuild: m.described(isCp ? 'CopiesRebuilt' : 'DiskRebuilt').length > 0,
    runs: m.runs(node),
    servesReads: !isCp || m.knowledge(node).some(({ isRebuilding }) => !isRebuilding),
    hasCompared: isCp || m.sent('CompareMerkle', node).length + m.sent('AnswerMerkle', node).length > 0,
  }),

  'link-cut': ({ pairs, from, to, isBothWays, sides, joiner, mover, regions, oneWay, named }, m) => ({
    namesTheLinks: named.every(
      ([a, b]) => m.described('LinkCut').some((cut) => cut.from === a && cut.to === b) && m.endsCut(b, a),
    ),
    sidesShareNoNode: new Set(sides.flat()).size === sides.flat().length,
    countsThePairs: changedPairs(m, true) === pairs,
    isCut: m.endsCut(from, to) && (!isBothWays || m.endsCut(to, from)),
    sidesAreSeparate: areSeparate(sides, m),
    cutsOnlyItsLinks:
      joiner === undefined ||
      m.commands('Cut').every(({ links }) => links.every((link) => link.from === joiner || link.to === joiner)),
    isNew: joiner === undefined || m.commands('AddNode').some(({ member }) => member.id === joiner),
    hasMoved:
      mover === undefined ||
      [m.described('LinkHealed'), m.described('LinkCut')].every(
        (links) => links.length > 0 && links.every((link) => link.from === mover || link.to === mover),
      ),
    reachesNewSide: mover === undefined || m.described('LinkHealed').every((link) => !m.endsCut(link.from, link.to)),
    sidesAreRegions: regions?.every((names, i) => areRegions(names, sides[i] ?? [], m)) ?? true,
    isOneWay: oneWay?.from.every((a) => oneWay.to.every((b) => m.endsCut(a, b) && !m.endsCut(b, a))) ?? true,
  }),
  'link-healed': ({ pairs, from, to, isLastCut, isBothWays }, m) => ({
    isThatLink: m.described('LinkHealed').some((each) => each.from === from && each.to === to),
    isHealedBothWays: pairs > 1 || isBothWays === m.described('LinkHealed').some((each) => each.from === to),
    countsThePairs: changedPairs(m, false) === pairs,
    isHealed: !m.endsCut(from, to),
    noLinkIsCut:
      !isLastCut || m.nodes.every((a) => m.nodes.every((b) => !m.endsCut(a, b) || m.isRemoved(a) || m.isRemoved(b))),
  }),
  'link-changed': ({ change, nodes }, m) => {
    const links = m.commands('SetLink').flatMap((command) => command.links);
    return {
      isThatEvent: areEqual(m.described('LinkChanged').at(-1), change),
      hasThoseSettings: m.witness.links.get(`${change.from}>${change.to}`)?.after(m.at)?.loss === change.link.loss,
      areThoseNodes: nodes.every((node) => links.some(({ from, to }) => node === from || node === to)),
    };
  },
  'message-changed': ({ from, to, type, fate }, m) => {
    const fates = m.commands('Message').map((command) => (typeof command.fate === 'string' ? command.fate : 'deliver'));
    const wanted = { dropped: 'drop', duplicated: 'duplicate', rescheduled: 'deliver' } as const;
    return {
      isThatMessage: m.subject.events?.some(
        (event) => 'from' in event && 'to' in event && event.from === from && event.to === to,
      ),
      isCommanded: fates.includes(wanted[fate]),
      wasSent: m.sent(type, from, to).length > 0,
    };
  },
};

export const STORAGE_CHECKS: Checks<StatementOf<typeof STORAGE_WORDINGS>> = {
  'log-appended': ({ node, versions }, m) => ({
    areThoseVersions: areSame(idsIn(m.described('VersionStored')[0]), idsOf(versions)),
    isOnItsDisk: m.replica(node).some((set) => areSame(idsIn(set), idsOf(versions))),
  }),
  'memtable-filling': ({ node }, m) => ({
    isWrittenTo: m.eventsOf(node, 'VersionMinted').length > 0,
  }),
  'memtable-full': ({ node }, m) => ({
    isRotated: m.eventsOf(node, 'MemtableRotated').some(({ requested }) => !requested),
  }),
  'memtable-flushed': ({ node, table, isFull }, m) => ({
    isWritten: m.eventsOf(node, 'TableWritten').some((each) => each.table === table && isFull === !each.requested),
    isNoCompaction: !m
      .events('CompactionEnded', m.witness.boots.findLast((boot) => boot.node === node && boot.at <= m.at)?.at)
      .some((end) => end.node === node && tablesOf(end).includes(table)),
  }),
  'compaction-started': ({ node, level, inputs, isFull, outputLevel }, m) => ({
    starts: m
      .eventsOf(node, 'CompactionStarted')
      .some((each) =>
        areEqual(
          [level, inputs, isFull, outputLevel],
          [each.level, each.inputs.length, each.because === 'level-0-full', each.outputLevel],
        ),
      ),
  }),
  'compaction-ended': ({ node, inputs, outputs }, m) => ({
    ends: m
      .eventsOf(node, 'CompactionEnded')
      .some((each) => each.inputs.length === inputs && each.outputs.length === outputs),
  }),
  'place-searched': ({ node, key, place, isFound, isSkipped }, m) => ({
    isThatResult: m.described('ReadServed').some((read) => {
      if (read.node !== node || read.key !== `d/${key.name}`) return false;
      if (typeof place !== 'number')
        return read[place] !== 'absent' && isFound === (read[place] !== 'miss') && !isSkipped;
      return read.tables.some(
        (each) => each.table === place && each.found === isFound && (each.bloom === 'no') === isSkipped,
      );
    }),
  }),
  'tables-out-of-range': ({ node, key, tables }, m) => {
    const record = `d/${key.name}`;
    const reads = m.described('ReadServed').filter((read) => read.node === node && read.key === record);
    const known = m.truth.events.flatMap((event) => {
      if (event.node !== node || event.at > m.at) return [];
      if (event.kind === 'EngineRecovered') return event.tables;
      if (event.kind === 'CompactionEnded') return event.outputs;
      return event.kind === 'TableWritten' ? [event] : [];
    });
    const isOutside = (table: number) => {
      const range = known.findLast((each) => each.table === table); // a new disk uses the numbers again
      return range !== undefined && (record < range.smallest || record > range.largest);
    };
    return {
      reachesTheDisk: reads.some(({ memtable }) => memtable === 'miss'),
      areNotSearched: reads.every((read) => read.tables.every(({ table }) => !tables.includes(table))),
      areOutOfRange: tables.every(isOutside),
    };
  },
  'engine-operated': ({ node, action }, m) => ({
    succeeds: m
      .described('OperationEnded')
      .some((end) => areEqual([end.subject, end.action, end.outcome], [node, action, 'ok'])),
  }),
  'memtable-lost': ({ node }, m) => ({ stops: m.runs(node) && m.is(node, 'down') }),
  'log-replayed': ({ node }, m) => ({
    starts: m.eventsOf(node, 'NodeStarted').length + m.eventsOf(node, 'NodeCrashed').length > 0,
  }),
  'corruption-found': ({ node, where }, m) => ({
    isThatPlace: m.described('CorruptionFound').some((found) => found.where === where),
    isDamaged: isDamaged(m, node),
  }),
};

const tablesOf = ({ outputs }: { readonly outputs: readonly { readonly table: number }[] }) =>
  outputs.map(({ table }) => table);
