// The story of a random run is complete and short, and the same live, later and from a link. The referee checks that it
// is true.
// @module-tag nightly
import { describe, expect, it } from 'vitest';
import { sweep } from '#base/testing/sweep.ts';
import { create, replay } from '#simulator/lab/node-lab.ts';
import { captureRun } from '#simulator/lab/runs/run-file.ts';
import { decodeRunLink, encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import type { LabEvent } from '#simulator/trace/events/event.ts';
import { collectAttempts } from '#simulator/trace/events/traced-requests.ts';
import { beatsOf, Story } from '#simulator/trace/story/story.ts';
import { PRESETS, playRandomHistory } from '../testing/random-history';

const VIEWS = ['gossip', 'merkle', 'storage'];

describe.each(['ap', 'cp'] as const)('the story of a random run in %s mode', (consistency) => {
  it.each(['faults', 'concurrent', 'chaos'] as const)('is the same live and from a link: %s', async (preset) => {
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
      const unfinished = [...beats.values()].filter(({ text }) => /…$|undefined|NaN|\blab\b|\bD\d/.test(text));
      expect(unfinished, `seed ${seed}`).toEqual([]);

      const narrated = new Set([...beats.values()].flatMap((beat) => beat.events.map((index) => events[index])));
      const responses = collectAttempts(events).flatMap(({ answered }) => answered ?? []);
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
  });
});
