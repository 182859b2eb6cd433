import { expect, it } from 'vitest';
import type { AnswerFormat } from './answers';
import { textAfterTap } from './taps';

const names = ['A', 'B'];

it.each<[AnswerFormat, string[], string]>([
  [{ type: 'clock', names }, ['B+1', 'A+1', 'B+1'], 'A:1 B:2'],
  [{ type: 'clock', names, entries: ['A:7', 'A:16', 'B:9'] }, ['A:16', 'B:9', 'A:7'], 'A:7 B:9'],
  [{ type: 'set', names }, ['B', 'A', 'B'], 'A'],
  [{ type: 'pairs', names: ['pen', 'ink'], targets: names }, ['A', 'pen', 'B', 'ink', 'A'], 'pen → B, ink → A'],
])('in %j the taps %j give %j', (format, taps, text) => {
  expect(taps.reduce((typed, name) => textAfterTap(format, typed, name), '')).toBe(text);
});
