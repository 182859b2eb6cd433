import { expect, it } from 'vitest';
import type { CartResponse } from '../wire/schemas';
import { RequestQueue, type RequestResult } from './request-queue';

const student = (number: number) => ({ number, name: `s${number}`, request: { seq: 1, op: 'read' } }) as const;

function queueWith(claim = () => true) {
  const finish = new Map<number, (result: RequestResult) => void>();
  const responses: CartResponse[] = [];
  const queue = new RequestQueue({
    claim,
    execute: ({ number }) => new Promise((resolve) => finish.set(number, resolve)),
    respond: (response) => responses.push(response),
  });
  return { queue, finish, responses };
}

it('the queue runs eight requests at a time, ignores duplicates and drops a removed student’s request', async () => {
  const { queue, finish, responses } = queueWith();
  for (const number of [1, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 10]) queue.enqueueStudentRequest(student(number));
  expect([finish.size, queue.size]).toEqual([8, 10]);
  queue.enqueueStudentRequest({ ...student(9), isRemoved: true });
  finish.get(1)?.({ outcome: 'ok', message: 'done' });
  await expect.poll(() => responses).toEqual([{ student: 1, seq: 1, outcome: 'ok', message: 'done' }]);
  queue.enqueueStudentRequest(student(1));
  expect([...finish.keys()]).toEqual([1, 2, 3, 4, 5, 6, 7, 8, 10]);
  expect(queue.size).toBe(8);
});

it('the queue does not repeat a request that started before a reload, and reports its outcome as “unknown”', async () => {
  const { queue, finish, responses } = queueWith(() => false);
  queue.enqueueStudentRequest(student(1));
  await expect.poll(() => responses).toMatchObject([{ student: 1, seq: 1, outcome: 'unknown' }]);
  expect(finish.size).toBe(0);
});
