// Compares the fate of every write in the swarm's runs with the nodes' real disks and with the story, and
// what the ring, Messages, Versions and the caption say about each replica.
// @module-tag long

import { assert, describe, expect, it } from 'vitest';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { expectSync } from '#base/maybe-promise.ts';
import { sweep } from '#base/testing/sweep.ts';
import { isOutage } from '#laboratory/views/messages/sequence.ts';
import { storySequence } from '#laboratory/views/messages/sequence-scope.ts';
import { cardValues } from '#laboratory/views/network/cards/card-values.ts';
import { generatePlan } from '#simulator/swarm/generate-plan.ts';
import type { Plan } from '#simulator/swarm/plan.ts';
import { type PlanOutcome, runPlan } from '#simulator/swarm/run-plan.ts';
import { savedPlan } from '#simulator/swarm/testing/saved-plans.ts';
import { covers, versionId } from '#simulator/trace/events/causality.ts';
import type { Dot, LabEvent } from '#simulator/trace/events/event.ts';
import { faultsOfNode, isGone, stopsNode } from '#simulator/trace/facts/faults.ts';
import { LAG_TEXTS, lagText, responseStatus } from '#simulator/trace/facts/replicas.ts';
import { isLoss, KeyFates, lossTimeOf, lostWrites } from '#simulator/trace/facts/write-fate.ts';
import { StoryEvents } from '#simulator/trace/log/story-events.ts';
import { TraceLog } from '#simulator/trace/log/trace-log.ts';
import { FactTracker } from '#simulator/trace/projections/fact-tracker.ts';
import { beatsOf } from '#simulator/trace/story/story.ts';
import type { FactView } from '#simulator/trace/views/views.ts';
import { type SettingsInput, settingsFrom } from '#store/protocol/settings.ts';
import { EMPTY_SET, type VersionSet } from '#store/protocol/versions/version-set.ts';
import { versioningOf } from '#store/protocol/versions/versioning.ts';

const idsOf = ({ siblings }: VersionSet) => siblings.map(({ dot }) => versionId(dot));

/** Reads the key's replica and hints from every disk that counts. Undefined if one of them is corrupt. */
function readDisks({ executor, settings }: PlanOutcome, view: FactView, key: string) {
  const disks = new Map<NodeId, readonly VersionSet[]>();
  try {
    for (const node of view.nodes.keys()) {
      if (isGone(view, node)) continue;
      const { replica, hints } = expectSync(executor.inspect(node, settings, { kind: 'Records', key }));
      disks.set(node, [...(replica === undefined ? [] : [replica]), ...hints.map(({ set }) => set)]);
    }
  } catch (thrown) {
    if (thrown instanceof LabError) return undefined;
    throw thrown;
  }
  return disks;
}

function compareWithDisks(outcome: PlanOutcome, view: FactView, seen: Set<string>): string[] {
  const errors: string[] = [];
  const { merge } = versioningOf(outcome.settings);
  for (const fates of KeyFates.ofKeys(view, view.versions.keys())) {
    const disks = readDisks(outcome, view, fates.name);
    if (disks === undefined) continue;
    const survivors = idsOf([...disks.values()].flat().reduce(merge, EMPTY_SET));
    const current = fates.state.siblings.map(({ id }) => id);
    for (const version of fates.versions) {
      const fate = fates.of(version);
      const check = (holds: boolean, what: string) =>
        holds || errors.push(`${fates.name} ${version.id} is ${fate?.kind}, but ${what}`);
      check(fate !== undefined || version.acknowledged === undefined, 'it was acknowledged');
      if (fate === undefined) continue;
      seen.add(fate.kind);
      const holders = [...disks].flatMap(([node, sets]) => (sets.flatMap(idsOf).includes(version.id) ? node : []));
      check(String(fate.holders.toSorted()) === String(holders.toSorted()), `it is on the disks of [${holders}]`);
      if (fate.kind === 'lost' || fate.kind === 'purged') check(holders.length === 0, 'a disk has it');
      if (current.includes(version.id)) check(survivors.includes(version.id), 'a merge of all disks drops it');
      if (fate.kind === 'discarded') check(!survivors.includes(version.id), 'a merge of all disks keeps it');
      if (isLoss(fate)) {
        const lostAt = lossTimeOf(fate);
        check(lostAt >= version.mintedAt && outcome.events.some(({ at }) => at === lostAt), 'nothing happened then');
      }
    }
    for (const [node, sets] of disks) {
      const hasCurrent = sets.flatMap(idsOf).some((id) => current.includes(id));
      const { status } = responseStatus(view, fates.name, node);
      if (status !== 'empty' && (status === 'stale' || status === 'losing') === hasCurrent)
        errors.push(`${node} is not ${status} for ${fates.name}`);
    }
  }
  return errors;
}

/** Replays the trace, and collects the writes that were lost or resurrected at any of a sample of times. */
function replay({ events }: PlanOutcome) {
  const tracker = new FactTracker();
  const { view } = tracker;
  const mishaps = new Map<string, { key: string; id: string; kinds: readonly string[]; at: number }>();
  let due = 0;
  for (const [index, event] of events.entries()) {
    tracker.apply(event);
    const { at } = event;
    if (events[index + 1]?.at === at || (index < due && index < events.length - 1)) continue;
    due = index + 500;
    const note = (key: string, id: string, ...kinds: string[]) => {
      if (!mishaps.has(`${kinds} ${id} ${key}`)) mishaps.set(`${kinds} ${id} ${key}`, { key, id, kinds, at });
    };
    // The story counts a load's lost writes in its summary of the traffic, and gives them no beats.
    const lost = lostWrites(view).filter(
      ({ version }) => version.request === undefined || !isLoadRequest(version.request),
    );
    for (const { key, version } of lost) note(key, version.id, 'write-lost', 'write-discarded');
    for (const fates of KeyFates.ofKeys(view, view.versions.keys()))
      for (const fate of fates.state.siblings.map((version) => fates.of(version)))
        if (fate !== undefined && 'undoes' in fate && fate.undoes) note(fate.key, fate.version.id, 'key-resurrected');
  }
  return { view, mishaps: [...mishaps.values()] };
}

/**
 * Whether a write has seen the version by the time `now`. A node that has purged its own tombstone has seen it too, and
 * the clock of its next write covers it (rule 15).
 */
function isSuperseded(dot: Dot, eventsOfKey: readonly LabEvent[], now: number): boolean {
  const isIn = (dots: readonly Dot[]) => dots.some((one) => versionId(one) === versionId(dot));
  const purgedBy = new Set<string>();
  return eventsOfKey.some((event) => {
    if (event.kind === 'TombstoneReaped' && isIn(event.dots)) purgedBy.add(event.node);
    if (event.kind !== 'VersionMinted' || event.at > now) return false;

    return covers(event.context, dot) || isIn(event.replaced) || (purgedBy.has(event.node) && covers(event.clock, dot));
  });
}

/** The views are compared at this many moments per key and status. */
const MOMENTS = 4;

/** Compares what the views say about a replica at the moments at which it stores a version or responds to a read. */
function compareViews({ events, settings }: PlanOutcome, key: string, seen: Set<string>): string[] {
  const trace = new TraceLog();
  trace.append(events);
  const story = new StoryEvents(trace, [key]);
  const keepsSiblings = settings.consistency !== 'cp' && settings.conflicts !== 'last-write-wins';
  const ofKey = events.filter((event) => 'key' in event && event.key === key);
  const repairs = beatsOf(events, { key }).filter((beat) => beat.kind === 'read-repair-sent' && beat.key === key);

  const compared = new Map<string, number>();
  const errors: string[] = [];
  for (const [index, event] of events.entries()) {
    const isResponse = event.kind === 'MessageSent' && event.type === 'ReturnReplica';
    if (!(isResponse || event.kind === 'VersionStored') || event.key !== key) continue;
    const selected = story.before(index + 1);
    const { held, index: selectedIndex } = selected.at(-1) ?? {};
    if (held === undefined || selectedIndex !== index) continue;

    const node = event.node as NodeId;
    const check = (holds: boolean, what: string) =>
      holds || errors.push(`event ${index}: Messages has ${node} as ${held.status} for ${key}, but ${what}`);
    if (held.status === 'stale' && keepsSiblings) {
      const isSeen = ({ dot }: (typeof held.versions)[number]) => isSuperseded(dot, ofKey, event.at);
      check(held.versions.every(isSeen), 'no write has seen its version');
    }

    const caption = isResponse
      ? repairs.find(({ request, text }) => request === event.request && text.includes(`that ${node} `))
      : undefined;
    for (const [status, words] of Object.entries(LAG_TEXTS)) {
      if (!caption?.text.includes(`that ${node} ${words}`)) continue;
      seen.add('caption');
      check(status === held.status, `the caption says: ${caption.text}`);
    }

    const topic = `${event.kind} ${held.status}`;
    if ((compared.get(topic) ?? 0) >= MOMENTS) continue;
    compared.set(topic, (compared.get(topic) ?? 0) + 1);

    const view = trace.atIndex(index + 1);
    const cards = cardValues(view, key, node, true, {
      lines: 1000,
      perLine: 1,
      naming: 'version',
    }).flat();
    const isOnCard = ({ id }: (typeof held.versions)[number]) => cards.some((card) => card.id === id);
    // A card does not show a version that a confirmed purge has deleted, which no read can return.
    check(held.status === 'empty' || held.versions.every(isOnCard), 'its card lacks that version');

    // A response includes the node's hints, so its status is not that of the replica.
    if (isResponse && cards.some(({ status }) => status === 'hint')) {
      seen.add('response with a hint');
      continue;
    }
    seen.add(`${held.status} replica`);
    // A card calls a stale replica pending while a write is still on its way to it.
    check(
      (cards[0]?.status.replace('pending', 'stale') ?? 'empty') === held.status,
      `the ring says ${cards[0]?.status}`,
    );
    if (Object.hasOwn(LAG_TEXTS, held.status))
      check(
        lagText(view, key, node) === LAG_TEXTS[held.status as 'stale'],
        `Merkle says it ${lagText(view, key, node)}`,
      );

    const { items, lanes } = storySequence(selected, view);
    for (const each of view.nodes.values()) {
      if (!lanes.some(({ id }) => id === each.node) || each.since === event.at) continue;
      const drawn = items.filter(isOutage).find(({ lane, end }) => lane === each.node && end === undefined)?.kind;
      const fault = faultsOfNode(each).find(stopsNode)?.replace('crashed', 'down');
      if (drawn !== fault) errors.push(`event ${index}: Messages draws ${each.node} as ${drawn}, but it is ${fault}`);
    }

    const item = items.findLast((each) => each.start.index === index && !isOutage(each));
    if (item === undefined || held.versions.length === 0) continue;
    const said = /^[^“]*stale /.test(item.text) ? 'stale' : item.text.includes('will lose') ? 'losing' : undefined;
    check(said === (['stale', 'losing'].includes(held.status) ? held.status : undefined), `its label is: ${item.text}`);
  }
  return errors;
}

/** Returns the keys with the most versions, in which conflicts are most likely. */
const busiestKeys = ({ versions }: FactView): string[] =>
  [...versions.values()]
    .toSorted((a, b) => b.versions.size - a.versions.size)
    .slice(0, 2)
    .map(({ key }) => key);

function compareWithStory({ events }: PlanOutcome, mishaps: ReturnType<typeof replay>['mishaps']): string[] {
  // A burst of losses is summarised except for the selected key, so the story is read for each of the first few keys.
  const keys = [...new Set(mishaps.map(({ key }) => key))].slice(0, 3);
  return (keys.length === 0 ? [undefined] : keys).flatMap((selected) => {
    const beats = beatsOf(events, { key: selected });
    const unsaid = mishaps.filter(
      ({ key, id, kinds, at }) =>
        key === selected &&
        !beats.some((beat) => beat.key === key && beat.version === id && kinds.includes(beat.kind) && beat.at <= at),
    );
    const falseStores = beats.filter(({ kind, text, nodes, at, request, index }) => {
      if (kind !== 'write-stored' || !text.startsWith(`${nodes[0]} stores `)) return false;
      const own = events
        .slice(Math.max(0, index - 200), index + 200)
        .filter((event) => event.at === at && event.node === nodes[0]);
      const minted = own.find((event) => event.kind === 'VersionMinted' && event.request === request);
      if (minted?.kind !== 'VersionMinted') return true;
      return !own.some(
        (event) =>
          (event.kind === 'VersionStored' || event.kind === 'HintStored') &&
          event.key === minted.key &&
          event.siblings.some(({ dot }) => versionId(dot) === versionId(minted.dot)),
      );
    });
    return [
      ...unsaid.map((mishap) => `no beat: ${JSON.stringify(mishap)}`),
      ...falseStores.map(({ at, text }) => `false at ${at}: ${text}`),
    ];
  });
}

const MODES: Readonly<Record<string, SettingsInput>> = {
  siblings: { consistency: 'ap', conflicts: 'siblings', versioning: 'dotted' },
  'W = 1': { consistency: 'ap', conflicts: 'siblings', versioning: 'dotted', w: 1 },
  'grace-only purges': {
    consistency: 'ap',
    conflicts: 'siblings',
    versioning: 'dotted',
    tombstoneReap: 'grace-only',
    tombstoneGraceMs: 500,
  },
  'plain clocks': { consistency: 'ap', conflicts: 'siblings', versioning: 'plain' },
  'last-write-wins': { consistency: 'ap', conflicts: 'last-write-wins', versioning: 'dotted' },
  merge: { consistency: 'ap', conflicts: 'merge', versioning: 'dotted' },
  cp: { consistency: 'cp', conflicts: 'siblings', versioning: 'dotted' },
  ca: { consistency: 'ca', conflicts: 'siblings', versioning: 'dotted' },
};

/** The swarm's own plans stay within the loss budget, so these modes also wipe every disk halfway through the requests. */
const WIPED_MODES: Readonly<Record<string, SettingsInput>> = {
  'wiped siblings': { ...MODES.siblings, n: 3, r: 2, w: 2, hintedHandoff: false },
  'wiped last-write-wins': { ...MODES['last-write-wins'] },
};

function withAllDisksWiped(plan: Plan): Plan {
  const requests = plan.steps.filter((step) => 'command' in step && step.command.kind === 'Request');
  const at = requests[requests.length >> 1]?.at ?? 0;
  const wipes = settingsFrom(plan.config).nodes.map(({ id }) => ({ at, command: { kind: 'Wipe', node: id } as const }));
  return { ...plan, steps: [...plan.steps, ...wipes].sort((a, b) => a.at - b.at) };
}

/** Adds the cases that were compared to `seen`. */
function findDisagreements(plan: Plan, seen: Set<string>): string[] {
  const outcome = runPlan(plan);
  const { view, mishaps } = replay(outcome);
  return [
    ...compareWithDisks(outcome, view, seen),
    ...compareWithStory(outcome, mishaps),
    ...busiestKeys(view).flatMap((key) => compareViews(outcome, key, seen)),
  ];
}

it('the views agree when a fallback responds to a read with its hint', () => {
  const seen = new Set<string>();
  expect(findDisagreements(savedPlan('a fallback responds with its hint'), seen)).toEqual([]);
  expect([...seen]).toEqual(expect.arrayContaining(['response with a hint', 'current replica', 'stale replica']));
});

it.each([
  'an expired node restarts',
  'a hint outlives a purge',
  'a new write follows an early purge',
  'a tombstone returns after its purge and a new write',
  'a register’s last write is outranked',
  'a load discards an earlier write',
  'an unacknowledged successor is lost on its way',
])('the views agree when %s', (name) => {
  expect(findDisagreements(savedPlan(name), new Set())).toEqual([]);
});

it('a tombstone that no write has read counts as superseded only after its purge and a new write', () => {
  const { events } = runPlan(savedPlan('a tombstone returns after its purge and a new write'));
  const ofKey = events.filter((event) => 'key' in event && event.key === 'purged 3');
  const [, deletion, put] = ofKey.filter((event) => event.kind === 'VersionMinted');
  const withoutPurges = ofKey.filter(({ kind }) => kind !== 'TombstoneReaped');
  assert(deletion !== undefined && put !== undefined);

  expect(isSuperseded(deletion.dot, ofKey, put.at)).toBe(true);
  expect(isSuperseded(deletion.dot, ofKey, put.at - 1)).toBe(false);
  expect(isSuperseded(deletion.dot, withoutPurges, put.at)).toBe(false);
});

describe('the fates of the writes in a swarm run', { tags: 'nightly' }, () => {
  it.each(Object.entries({ ...MODES, ...WIPED_MODES }))(
    'agree with the disks, the story and the views: %s',
    (mode, config) => {
      const seen = new Set<string>();
      const errors: string[] = [];
      for (const seed of sweep({ whole: 24, sample: 1 })) {
        const plan = generatePlan(seed, { operations: 60, config, scenario: seed % 3 === 0 ? 'all' : undefined });
        const found = findDisagreements(mode in WIPED_MODES ? withAllDisksWiped(plan) : plan, seen);
        errors.push(...found.slice(0, 2).map((error) => `seed ${seed}: ${error}`));
      }
      expect(errors).toEqual([]);
      expect([...seen]).toEqual(expect.arrayContaining(['current replica', 'stale replica']));
    },
  );
});
