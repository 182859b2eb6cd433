import { describe, expect, it, vi } from 'vitest';
import { labTime } from '#base/ids.ts';
import { prepareBoot } from '#store/protocol/boot.ts';
import { expectSync, openRun, put, randomLog, runOptions, runTo } from '../../testing/scripts';

const SECOND = 1_000_000;

/** Its nodes call no request finished, so they are run for every timeout. */
const bootWithoutSkipping: typeof prepareBoot = (spec) => {
  const booted = prepareBoot(spec);
  return { ...booted, node: { ...booted.node, isOver: () => false } };
};

describe('the timeouts of a finished request', () => {
  it('cost no round trip to the node', () => {
    const grantsAfterPut = (boot: typeof prepareBoot): number => {
      const run = openRun(runOptions(), [], boot);
      expectSync(run.apply([put(1, 'cart', 'milk', 'n1')]));
      while (run.working) expectSync(run.advance(labTime(SECOND)));

      const grants = vi.spyOn(run.executor, 'run');
      runTo(run, 1.2 * SECOND);
      return grants.mock.results.filter(({ value }) => value.events.length === 0).length;
    };

    expect(grantsAfterPut(bootWithoutSkipping)).toBeGreaterThan(1);
    expect(grantsAfterPut(prepareBoot)).toBe(0);
  });

  it.each([1, 2, 3])('move no window and no single step, at which programs go on: seed %i', (seed) => {
    const stopsWith = (boot: typeof prepareBoot) => {
      const options = runOptions({}, seed);
      const run = openRun(options, randomLog(seed, options.settings, 30, 6 * SECOND), boot);
      const stops: number[] = [];
      while (run.now < 8 * SECOND) {
        expectSync(stops.length % 7 === 0 ? run.step() : run.advance(labTime(8 * SECOND)));
        stops.push(run.now);
      }
      return { stops, hash: run.hash() };
    };

    expect(stopsWith(prepareBoot)).toEqual(stopsWith(bootWithoutSkipping));
  });
});
