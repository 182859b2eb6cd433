import { expect, it } from 'vitest';
import { suggestWord } from './did-you-mean';

const STEPS = ['put', 'get', 'delete', 'kill', 'start', 'wipe', 'cut', 'heal', 'runFor', 'whenIdle', 'removeNode'];

it.each([
  ['runfor', 'runFor'],
  ['run_for', 'runFor'],
  ['PUT', 'put'],
  ['strat', 'start'],
  ['kil', 'kill'],
  ['whenIddle', 'whenIdle'],
  ['removeNodes', 'removeNode'],
  ['del', 'delete'],
])('suggestWord corrects %s to %s', (given, meant) => {
  expect(suggestWord(given, STEPS)).toBe(meant);
});

it.each(['set', 'wait', '', '-', 'x', 'checkpoint', '__proto__'])('suggestWord suggests nothing for %j', (given) => {
  expect(suggestWord(given, STEPS)).toBeUndefined();
});

it('suggestWord expands an abbreviation only if it is unambiguous', () => {
  expect(suggestWord('ctx', ['context', 'via'])).toBe('context');
  expect(suggestWord('ctx', ['context', 'contextual'])).toBeUndefined();
});
