// Commands that a run rejects before any of them takes effect.
import { describe, expect, it } from 'vitest';
import { labTime, nodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { expectSync, get, kill, openRun, runOptions } from '../../testing/scripts';
import type { Command } from '../commands/command';
import { LinkInterner } from '../commands/link-interner';

const OPTIONS = runOptions();

describe('a run rejects', () => {
  const codeOf = (work: () => void): unknown => {
    try {
      work();
    } catch (thrown) {
      return thrown instanceof LabError ? thrown.code : thrown;
    }
    return 'accepted';
  };

  it('too many open requests, and a duplicate request', { tags: 'long' }, () => {
    const run = openRun();
    const requests = Array.from({ length: 100_001 }, (_, i) => get(i, 'cart'));
    expect(codeOf(() => run.checkCanApply(requests))).toBe('too-many-requests');
    expect(codeOf(() => run.checkCanApply(requests.slice(1)))).toBe('accepted');
    expect(codeOf(() => run.checkCanApply([get(1, 'a'), get(1, 'a')]))).toBe('duplicate-request');
    expectSync(run.apply([get(1, 'a')]));
    expect(codeOf(() => run.checkCanApply([get(1, 'a')]))).toBe('duplicate-request');
  });

  it('a command log that is too long, is out of order or names an unknown node', { tags: 'long' }, () => {
    const log = Array.from({ length: 1_000_000 }, () => ({ at: labTime(5), command: kill('n1') }));
    expect(codeOf(() => openRun(OPTIONS, log).checkCanApply([kill('n1')]))).toBe('log-full');
    expect(codeOf(() => openRun(OPTIONS, [...log, ...log]))).toBe('log-full');
    expect(codeOf(() => openRun(OPTIONS, [...log, { at: labTime(4), command: kill('n1') }]))).toBe('bad-log');
    expect(codeOf(() => openRun(OPTIONS, [{ at: labTime(4), command: kill('n9') }]))).toBe('no-such-node');
  });
});

it('LinkInterner makes commands that name the same link share one link object', () => {
  const known = new LinkInterner();
  const heal = (): Command => known.intern({ kind: 'Heal', links: [{ from: nodeId('n1'), to: nodeId('n2') }] });
  const first = heal();
  const second = heal();
  expect(first).toEqual({ kind: 'Heal', links: [{ from: 'n1', to: 'n2' }] });
  expect('links' in first && 'links' in second && first.links[0] === second.links[0]).toBe(true);
});
