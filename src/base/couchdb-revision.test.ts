import { expect, it } from 'vitest';
import { ancestorsOf } from './couchdb-revision';

it.each([
  { start: { toString: 1 }, ids: ['b', 'a'] },
  { start: 2, ids: ['b', { toString: 1 }] },
])('names the mistake in the history %j', (_revisions) => {
  expect(() => ancestorsOf({ _id: 'a', _rev: '2-b', _revisions })).toThrow('`_revisions.start` must be a number');
});
