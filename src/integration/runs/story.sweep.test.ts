// Checks the story of random runs under faults against their traces.
// @module-tag nightly
import { describe, expect, it } from 'vitest';
import { sweep } from '../../base/testing/sweep';
import type { ObservableLab } from '../../lab/api/lab-api';
import { create, replay } from '../../lab/node-lab';
import { captureRun } from '../../lab/runs/run-file';
import { decodeRunLink, encodeRunLink } from '../../lab/runs/run-link';
import type { LabEvent } from '../../trace/events/event';
import { collectRequests } from '../../trace/events/traced-requests';
import type { Beat } from '../../trace/story/beat';
import { beatsOf, Story } from '../../trace/story/story';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const VIEWS = ['gossip', 'merkle', 'storage'];
const NODE = /\bn\d+\b/g;
const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map((match) => match[1] ?? match[0]);
const previewsOf = (data: unknown) => matches(JSON.stringify(data), /"preview":"((?:[^"\\]|\\.)*)"/g);

/** Every number that the events state: their numeric fields, the sizes of their lists and their durations. */
function numbersOf(data: unknown): number[] {
  if (typeof data === 'number') return [data];
  if (typeof data === 'string') return matches(data, /\d+/g).map(Number);
  if (typeof data !== 'object' || data === null) return [];
  const { at: _at, seq: _seq, ...fields } = data as Record<string, unknown>;
  return [...(Array.isArray(data) ? [data.length] : []), ...Object.values(fields).flatMap(numbersOf)];
}

/** Returns what is wrong with a sentence. `before` is the trace up to the beat. */
function errorsOf(beat: Beat, before: readonly LabEvent[], lab: ObservableLab): string[] {
  const { text, kind, request, key } = beat;
  const own = beat.events.map((index) => before[index] as LabEvent);
  const ofRequest = before.filter((event) => request !== undefined && 'request' in event && event.request === request);
  const ofKey = before.filter((event) => 'key' in event && event.key === key);
  const last = own.at(-1) as LabEvent;
  const errors: string[] = [];
  const check = (holds: boolean, what: string) => holds || errors.push(`${what}: ${text}`);
  check(text.split(/\s+/).length <= 20, 'too long');
  check(!text.endsWith('…'), 'cut off');
  check(!/undefined|NaN|\blab\b|\bD\d/.test(text), 'not in plain words');
  check(last.at === beat.at, 'time');

  // These sentences also refer to earlier events, which the specific checks below cover.
  const refersBack = ['stale-read-explained', 'link-cut', 'gossip-merged', 'ring-change-blocked'].includes(kind);
  // A fate rests on the earlier events of its key, and a destroyed hint on the event that stored it.
  const isFate = beat.version !== undefined || kind === 'tombstone-purged';
  const hints =
    kind === 'hint-destroyed'
      ? before.filter((event) => event.kind === 'HintStored' || event.kind === 'HintsRecovered')
      : [];
  const involved = matches(JSON.stringify([own, ofRequest, isFate ? ofKey : hints]), NODE);
  check(refersBack || matches(text, NODE).every((node) => involved.includes(node)), 'nodes');

  const values = matches(text, /“([^”]*)”/g);
  const recalls = isFate || /explained|stored|discarded|hint-sent|read-(stale|answered|repair)/.test(kind);
  const known = previewsOf(recalls ? ofKey : [own, ofRequest]);
  check(
    values.every((value) => known.includes(value)),
    'values',
  );

  const counts = matches(text.replace(/“[^”]*”|[\d.]+ (ms|s|µs|%)|\bn\d+|\S*[a-z.-]\d\S*/g, ''), /\b\d+\b/g).map(
    Number,
  );
  const isCounted =
    /summarised|hint-destroyed|ring-changed|link-|merkle-(level|repaired)|stale-read-explained|gossip-sent|read-siblings|read-merged/.test(
      kind,
    );
  check(isCounted || counts.every((count) => numbersOf([own, ofRequest]).includes(count)), 'counts');

  const responders = ofRequest.flatMap((event) =>
    event.kind === 'ReplicaAnswered' ? event.replica : event.kind === 'StorePhaseStarted' ? event.held : [],
  );
  const named = /^(.*) (has|have) (acknowledged|responded) \(.=(\d+)\)/.exec(text);
  if (named !== null && last.kind === 'RequestAnswered') {
    const nodes = matches(named[1] ?? '', NODE);
    check(
      nodes.every((node) => responders.some((each) => each === node)),
      'responders',
    );
    check(Number(named[4]) === last.needed && nodes.length >= last.needed, 'quorum');
  }
  if (
    last.kind === 'RequestAnswered' &&
    /^(read-(returned|stale|siblings|merged)|write-succeeded|request-(failed|unknown))$/.test(kind)
  ) {
    const outcome = kind === 'request-failed' ? 'failed' : kind === 'request-unknown' ? 'unknown' : 'ok';
    check(last.outcome === outcome, 'outcome');
    const isStale = lab.trace.atIndex(beat.index).requests.recent.get(last.request)?.missed !== undefined;
    check(isStale === (kind === 'read-stale'), 'staleness');
    const returned = kind === 'read-stale' ? values.slice(0, -1) : values;
    check(last.op !== 'get' || returned.every((value) => previewsOf(last).includes(value)), 'returned values');
    check(kind !== 'read-siblings' || counts.every((count) => count === previewsOf(last).length), 'siblings');
  }
  if (kind === 'read-answered' && last.kind === 'ReplicaAnswered') {
    const sources = text.includes('held as a hint') ? ['HintStored'] : ['VersionStored', 'HintStored'];
    const held = ofKey.filter((event) => sources.includes(event.kind) && event.node === last.replica);
    check(
      values.every((value) => previewsOf(held).includes(value)),
      'the replica’s value',
    );
  }
  if (kind.endsWith('-stored') && last.kind === 'VersionStored') {
    const stored = matches(text.replace(/ (in place of|which now replaces) .*/, ''), /“([^”]*)”/g);
    check(
      stored.every((value) => previewsOf(last).includes(value)),
      'stored value',
    );
  }
  if (kind === 'stale-read-explained' && text.includes('no overlap')) {
    const [writers = [], readers = []] = text.split('this read').map((half) => matches(half, NODE));
    check(
      readers.every((node) => responders.some((each) => each === node) && !writers.includes(node)),
      'overlap',
    );
  }
  if (kind === 'hint-destroyed' && last.kind === 'DiskWiped') {
    const held = lab.trace.atIndex(beat.index - 1).nodes.get(last.subject)?.hintsHeld;
    check((key === undefined ? counts[0] : 1) === held, 'destroyed hints');
  }
  if (kind === 'link-cut' && text.includes('splits')) {
    const [near = [], far = []] = text.split('cannot reach').map((half) => matches(half, NODE));
    const { cut } = lab.trace.atIndex(beat.index).links;
    check(
      near.every((a) => far.every((b) => cut.has(`${a}>${b}`) && cut.has(`${b}>${a}`))),
      'sides',
    );
  }
  if (kind === 'ring-change-blocked') {
    const { nodes, links } = lab.trace.atIndex(beat.index);
    const stopped = [...nodes.values()].flatMap(({ node, state, paused }) => (state !== 'live' || paused ? node : []));
    const cutOff = [...links.cut.values()].flatMap(({ from, to }) => [from, to]);
    const faulty: string[] = [...stopped, ...(text.includes('cut') ? cutOff : [])];
    check(
      matches(text, NODE).every((node) => faulty.includes(node)),
      'blocking faults',
    );
  }
  // One event, such as a wipe, can change the fates of many writes.
  if (/^(losses|resurrections|recoveries)-summarised/.test(kind)) check((counts[0] ?? 0) >= own.length, 'summary');
  else if (kind.endsWith('summarised')) check(counts[0] === own.length, 'summary');
  return errors;
}

it.each([
  ['node', /\bn\d\b/, 'n9', 'nodes'],
  ['value', /“pen”/, '“ink”', 'values'],
  ['count', /W=2/, 'W=7', 'counts'],
])('a sentence with a wrong %s fails the check', async (_, right, wrong, error) => {
  const lab = await create({}, { seed: 1 });
  await lab.put('cart', 'pen');
  const events = lab.events();
  const beat = beatsOf(events).find(({ text }) => text.includes('stores “pen”')) as Beat;
  const errorsWith = (text: string) => errorsOf({ ...beat, text }, events.slice(0, beat.index), lab);
  expect(errorsWith(beat.text)).toEqual([]);
  expect(errorsWith(beat.text.replace(right, wrong))).toEqual([expect.stringMatching(`^${error}: `)]);
  await lab.close();
});

describe.each(['ap', 'cp'] as const)('the story of a random run in %s mode', (consistency) => {
  it.each(['faults', 'concurrent', 'chaos'] as const)(
    'agrees with the trace, live and from a link: %s',
    async (preset) => {
      const kinds = new Set<string>();
      for (const seed of sweep({ whole: 30, sample: 2 })) {
        const conflicts = consistency === 'ap' && seed % 4 === 0 ? 'last-write-wins' : 'siblings';
        const quorum = consistency === 'ap' ? 1 + (seed % 2) : 2;
        const lab = await create({ consistency, conflicts, r: quorum, w: quorum }, { seed });
        const live = new Story('x');
        let read = 0;
        const snapshots: (readonly [number, string])[] = [];
        const catchUp = () => {
          for (; read < lab.trace.length; read++)
            live.add(lab.trace.eventAt(read) as LabEvent, read, lab.trace.eventAt(read + 1));
          if (snapshots.length < 3 && read > 500 * (snapshots.length + 1))
            snapshots.push([read, JSON.stringify(live.beats())]);
        };
        lab.on('events', catchUp);
        await playRandomHistory(lab, seed, PRESETS[preset]);
        await lab.runFor(1);
        const events = lab.events();
        const beats = new Map(VIEWS.flatMap((view) => live.beats({ view }).map((beat) => [beat.id, beat] as const)));
        for (const beat of beats.values()) kinds.add(beat.kind);
        const errors = [...beats.values()].flatMap((beat) => errorsOf(beat, events.slice(0, beat.index), lab));
        expect(errors, `seed ${seed}`).toEqual([]);

        const narrated = new Set([...beats.values()].flatMap((beat) => beat.events.map((index) => events[index])));
        const responses = collectRequests(events).flatMap(({ answered }) => answered ?? []);
        const delivered = events.filter(({ kind }) => kind === 'HintDeleted');
        expect(responses.length).toBeGreaterThan(0);
        expect(
          [...responses, ...delivered].filter((event) => !narrated.has(event)),
          `seed ${seed}`,
        ).toEqual([]);

        expect(snapshots.length).toBeGreaterThan(0);
        for (const [length, shown] of snapshots)
          expect(JSON.stringify(beatsOf(events.slice(0, length), { key: 'x' }))).toBe(shown);
        if (preset !== 'chaos') {
          // its imported disks do not fit in a link
          const run = decodeRunLink(`#${encodeRunLink(await captureRun(lab))}`);
          const shared = await replay(run as NonNullable<typeof run>);
          expect(beatsOf(shared.events(), { key: 'x' })).toEqual(live.beats());
          await shared.close();
        }
        await lab.close();
      }
      expect(kinds.size).toBeGreaterThan(10);
    },
  );
});
