import { expect, it } from 'vitest';
import { repairShortLink } from './short-link';

it.each([
  ['#lesson=cap-theorem.', '#lesson=cap-theorem'],
  ['#lesson=cap-theorem/2)', '#lesson=cap-theorem/2'],
  ['#lesson%3Dcap-theorem', '#lesson=cap-theorem'],
  ['#lesson%253Dcap-theorem%252F2', '#lesson=cap-theorem/2'],
  ['#lesson=cap-%0D%0Atheorem%E2%80%9D,', '#lesson=cap-theorem'],
  ['#lessons%3E', '#lessons'],
  ['#exercise=back-to-one.', '#exercise=back-to-one'],
  ['#problem=moved-keys&amp;seed=3.', '#problem=moved-keys&seed=3'],
  ['#problem%3Dmoved-keys%26seed%3D3', '#problem=moved-keys&seed=3'],
])('repairs %s', (damaged, whole) => expect(repairShortLink(damaged)).toBe(whole));

it.each([
  '',
  '#exercise=back-to-one&student=Ann%20B.',
  '#exercise=back-to-one&student=17.',
  '#exercise=back-to-one&w=1&nodes=[%22a%22]',
  '#design&back=assignment%2Fweek%2F1',
  '#run=1abc.',
])('leaves “%s” as it is', (hash) => expect(repairShortLink(hash)).toBe(hash));
