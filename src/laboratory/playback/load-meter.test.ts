import { describe, expect, it } from 'vitest';
import { labTime } from '#base/ids.ts';
import { LoadMeter } from './load-meter';

/** The events in a lab second of the default traffic, and of gossip alone. */
const TRAFFIC = 460;
const GOSSIP = 40;
const UPDATE_MS = 125;

function playingLab({ pace = 1, slowdown = 1 } = {}) {
  const meter = new LoadMeter();
  let wallMs = 0;
  let now = labTime(0);

  return {
    /** Plays for `seconds` at the lab's pace, which takes longer on a slow machine. Returns whether it is loaded. */
    play(seconds: number, eventsPerLabSecond: number): boolean {
      const labSeconds = (pace * UPDATE_MS) / 1000 / slowdown;
      for (let i = 0; i < (1000 * seconds * slowdown) / UPDATE_MS; i++) {
        wallMs += UPDATE_MS;
        now = labTime(now + Math.round(labSeconds * 1e6));
        meter.addEvents(eventsPerLabSecond * labSeconds, { now, pace }, wallMs);
      }
      return meter.isLoaded({ now, pace }, wallMs);
    },
    pause: (seconds: number): boolean => meter.isLoaded({ now, pace: 0 }, wallMs + 1000 * seconds),
  };
}

describe.each([1, 4])('on a machine that reaches 1/%i of the chosen speed', (slowdown) => {
  it('the default traffic is a load, until only gossip is left', () => {
    const lab = playingLab({ slowdown });
    expect(lab.play(2, GOSSIP)).toBe(false);
    expect(lab.play(2, TRAFFIC)).toBe(true);
    expect(lab.play(2, GOSSIP)).toBe(false);
  });

  it('a lull does not end the load', () => {
    const lab = playingLab({ slowdown });
    lab.play(2, TRAFFIC);
    expect(lab.play(1, TRAFFIC / 2)).toBe(true);
  });

  it('a pause ends the load', () => {
    const lab = playingLab({ slowdown });
    lab.play(2, TRAFFIC);
    expect(lab.pause(1)).toBe(false);
  });

  it('traffic that the user has slowed down is no load', () => {
    expect(playingLab({ pace: 0.25, slowdown }).play(8, TRAFFIC)).toBe(false);
  });
});
