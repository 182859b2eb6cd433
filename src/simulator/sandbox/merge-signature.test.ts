import { expect, it } from 'vitest';
import { parseParameters } from '#base/text/parameters.ts';
import {
  declaredSignature,
  invalidSignature,
  parseSignature,
  suggestedSignature,
  withSignature,
} from './merge-signature';

it.each([
  ['function resolve(siblings) {}', '(siblings)'],
  ['all => all[0]', '(siblings)'],
  ['([a, b]) => a', '(siblings)'],
  ['// (base, siblings)\n(a: Record<string, number>, b: { x: 1, y: 2 }) => a', '(a, b)'],
  ['(base = {}, ours, theirs) => ours', '(base, ours, theirs)'],
  ['function merge(base, [a, b]) {}', undefined],
  ['function merge(local, remote, base) {}', '(local, remote, base)'],
  ['function cart(key, server, client) {}', '(_, remote, local)'],
  ['(b, s) => s[0]', undefined],
  ['(base) => base', undefined],
  ['() => 1', undefined],
])('the parameters of %j suggest the signature %s', (source, likely) => {
  expect(suggestedSignature(parseParameters(source), source)).toBe(likely);
});

it('withSignature replaces an existing @signature comment', () => {
  const source = withSignature('// @signature (a,b)\n(all) => all[0]', '(siblings)');
  expect([declaredSignature(source), invalidSignature(source)]).toEqual(['(siblings)', undefined]);
});

it.each([
  '',
  '()',
  '(base)',
  '(a, a)',
  '(a, b',
  '(a b)',
  '(a, b, mode)',
  '([a, b)',
  '({ a: })',
  '(a, b) => merged',
  'couch',
])('parseSignature rejects %j', (text) => expect(parseSignature(text)).toBeUndefined());

it('declaredSignature ignores text that follows the signature in a @signature comment', () => {
  expect(declaredSignature('// @signature (a,b) as in the app\nfunction merge(a, b) {}')).toBe('(a, b)');
});
