import { expect, it } from 'vitest';
import { parseRun } from '../runs/run-file';
import { isSlowToRebuild, type LabState } from './lab-state';

function runOf(puts: number, text = 'pen', seconds = 10) {
  const commands = Array.from({ length: puts }, (_, i) => ({
    at: 0,
    command: {
      kind: 'Request',
      via: 'n1',
      request: { request: `r${i + 1}`, op: 'put', key: `k${i}`, value: { type: 'string', text } },
    },
  }));
  return parseRun(JSON.stringify({ format: 'ringside-run', version: 14, commands, until: seconds * 1e6 }));
}

it('an Undo is slow after hours, after thousands of puts, and after megabytes of values', { tags: 'long' }, () => {
  expect(isSlowToRebuild({ run: runOf(500, 'pen', 600) })).toBe(false);
  expect(isSlowToRebuild({ run: runOf(0, 'pen', 4 * 3600) })).toBe(true);
  expect(isSlowToRebuild({ run: runOf(5000) })).toBe(true);
  expect(isSlowToRebuild({ run: runOf(25, 'x'.repeat(1_000_000)) })).toBe(true);
});

it('the puts before a reload count, unless the replay starts from copies of the disks', () => {
  const sessions = [
    { session: 1, standing: undefined, disks: [], commands: runOf(5000).commands },
    { session: 2, standing: undefined, disks: [], commands: [] },
  ];
  const stateWith = (startDisks?: { session: number; disks: [] }): LabState => ({
    run: runOf(0),
    source: { sessions, startDisks, hashes: [] },
  });
  expect(isSlowToRebuild(stateWith())).toBe(true);
  expect(isSlowToRebuild(stateWith({ session: 2, disks: [] }))).toBe(false);
});
