import { expect, it } from 'vitest';
import { reasonFields, reasonFor, withNotes } from '#base/reasons.ts';
import { shortReason } from './statements/wording';

it.each([
  [withNotes(reasonFor('node-down', 'n1'), reasonFor('nothing-stored')), 'n1 is down'],
  [reasonFor('disk-read-failed'), 'the disk could not be read'],
  [reasonFor('quorum-not-met', false, 1, 2, ['n1']), '1 of 2 required replicas acknowledged'],
  [
    reasonFor('key-overloaded', 'n1', 'cart: Dr. Who', 9),
    'n1 has 9 updates of cart: Dr. Who queued, which is the limit',
  ],
])('short reason %# is the whole cause, without advice', (reason, clause) => {
  expect(shortReason(reasonFields(reason))).toBe(clause);
});
