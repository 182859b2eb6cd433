import { expect, it } from 'vitest';
import { createSingleFlight } from './actions';

it('createSingleFlight shares one call among concurrent callers, and starts a new one after it settles', async () => {
  const once = createSingleFlight();
  let count = 0;
  const countCall = async () => {
    count += 1;
    return count;
  };
  expect(await Promise.all([once('put', countCall), once('put', countCall), once('delete', countCall)])).toEqual([
    1, 1, 2,
  ]);
  expect(await once('put', countCall)).toBe(3);
  const rejectingCall = () => once('put', () => Promise.reject(new Error('refused')));
  await expect(rejectingCall()).rejects.toThrow('refused');
  expect(await once('put', countCall)).toBe(4);
});
