import { expect, it } from 'vitest';
import { keysForSearch, paletteMatchScore } from './palette-item';

it('palette search matches words in any order, but not scattered letters', () => {
  expect(paletteMatchScore('Glossary Meaning of hint', 'hint')).toBe(1);
  expect(paletteMatchScore('Nodes Isolate n4', 'n4 iso')).toBe(0.8);
  expect(paletteMatchScore('Cluster Heal every link', 'partition', ['partition'])).toBe(1);
  expect(paletteMatchScore('Client Get \u2068עגלה\u2069 as phone', 'עגלה')).toBe(1);
  expect(paletteMatchScore('Answers Quorum calculator: who can write and read during faults?', 'hint')).toBe(0);
  const inside = paletteMatchScore('Time Unhinted', 'hint');
  expect(inside).toBeGreaterThan(0);
  expect(inside).toBeLessThan(1);
});

it('the palette lists matching keys first and then the newest keys, however many keys exist', () => {
  const keys = ['cart:alice', ...Array.from({ length: 300 }, (_, i) => `user:${i}`)];
  expect(keysForSearch(keys, '')).toEqual(keys.slice(-50));
  expect(keysForSearch(keys, 'select Cart')[0]).toBe('cart:alice');
  expect(keysForSearch(keys, 'get user:1')[0]).toBe('user:1');
  expect(keysForSearch(keys, 'user:1')).toHaveLength(50);
});
