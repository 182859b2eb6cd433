import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { sentences } from './announced';
import { AnnouncementQueue } from './announcement-queue';

let spoken: string[];
let queue: AnnouncementQueue;

/** Each test begins while a sentence of about six seconds is being spoken. */
beforeEach(() => {
  vi.useFakeTimers();
  spoken = [];
  queue = new AnnouncementQueue((text) => spoken.push(text));
  queue.add('word '.repeat(20), 'text');
  vi.advanceTimersByTime(500);
  expect(spoken.splice(0)).toHaveLength(1);
});
afterEach(() => void vi.useRealTimers());

function heardIn(seconds: number): string[] {
  vi.advanceTimersByTime(seconds * 1000);
  return spoken.splice(0);
}

test('texts wait for the speech before them, and keep their order', () => {
  queue.add('Which one?', 'text');
  queue.add('A: This. B: That.', 'text');
  expect(heardIn(4)).toEqual([]);
  expect(heardIn(60)).toEqual(['Which one?', 'A: This. B: That.']);
});

test('a newer caption replaces a routine one, but never a result', () => {
  queue.add('n1 sends.', 'routine');
  queue.add('n3 crashes.', 'result');
  queue.add('The put fails.', 'result');
  queue.add('The put fails.', 'result');
  queue.add('n1 waits.', 'routine');
  queue.add('n1 retries.', 'routine');
  queue.add('That is a timeout.', 'text');
  expect(heardIn(60)).toEqual(['n3 crashes.', 'The put fails.', 'The put fails.', 'n1 retries.', 'That is a timeout.']);
});

test('a verdict comes first, at once and once', () => {
  queue.add('The put fails.', 'result');
  queue.add('n1 retries.', 'routine');
  queue.add('Not yet. One replica is down.', 'verdict');
  queue.add('Not yet. One replica is down.', 'verdict');
  expect(heardIn(1)).toEqual(['Not yet. One replica is down.']);
  expect(heardIn(60)).toEqual(['The put fails.']);
});

test('a verdict of one word is spoken together with its explanation', () => {
  queue.add('Only one range moves.', 'text');
  queue.add('Correct.', 'verdict');
  expect(heardIn(1)).toEqual(['Correct. Only one range moves.']);
});

test('leaving a step drops all but errors, and the next step does not wait', () => {
  queue.add('The put fails.', 'result');
  queue.add('Incorrect.', 'verdict');
  queue.clear();
  queue.add('Step 2.', 'text');
  expect(heardIn(1)).toEqual(['Step 2.']);

  queue.add('Your work could not be saved.', 'notice');
  queue.clear();
  expect(heardIn(60)).toEqual(['Your work could not be saved.']);
});

test('a key press ends the wait, but does not release a backlog', () => {
  queue.onUserInput();
  queue.add('The phone puts a pen in the cart.', 'routine');
  expect(heardIn(1)).toHaveLength(1);

  queue.add('The put succeeds.', 'result');
  queue.onUserInput();
  expect(heardIn(1)).toEqual([]);
  expect(heardIn(60)).toEqual(['The put succeeds.']);
});

test('a flood of results loses none, and does not hold up what follows', () => {
  const results = Array.from({ length: 500 }, (_, i) => `Put ${i} succeeds.`);
  for (const text of results) queue.add(text, 'result');
  expect(heardIn(1)).toEqual([results.join(' ')]);

  queue.add('n3 crashes.', 'result');
  expect(heardIn(1)).toEqual(['n3 crashes.']);
});

test('lines become sentences', () => {
  expect(sentences('\nWhich one?\n\nA: No  value\nB: “Sold out.”\n')).toBe('Which one? A: No value. B: “Sold out.”');
});
