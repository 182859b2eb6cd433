import { expect, it } from 'vitest';
import { declaredSignature, parseSignature, signatureWarning, withSignature } from './merge-signature';

it.each([
  ['function resolve(siblings) {}', '(siblings)'],
  ['all => all[0]', '(siblings)'],
  ['([a, b]) => a', '(siblings)'],
  ['// (base, siblings)\n(a: Record<string, number>, b: { x: 1, y: 2 }) => a', '(a, b)'],
  ['const id = (x) => x;\nexport default (base = {}, ours, theirs) => ours', '(base, ours, theirs)'],
  ['function merge(base, [a, b]) {}\nfunction helper(a, b) {}', undefined],
  ['function merge(local, remote, base) {}', '(local, remote, base)'],
  ['export function cart(key, server, client) { pick(); }\nfunction pick(all) {}', '(_, remote, local)'],
  ['(b, s) => s[0]', undefined],
  ['(base) => base', undefined],
  ['() => 1', undefined],
])('signatureWarning infers that the merge function %j has the signature %s', (source, likely) => {
  expect(signatureWarning(source)?.match(/look like (\(.*?\))/)?.[1]).toBe(likely);
});

it('withSignature replaces an existing @signature comment, and the result causes no signature warning', () => {
  const source = withSignature('// @signature (a,b)\n(all) => all[0]', '(siblings)');
  expect([declaredSignature(source), signatureWarning(source)]).toEqual(['(siblings)', undefined]);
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
