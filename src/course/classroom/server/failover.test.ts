// @module-tag long
import { expect, it } from 'vitest';
import { CLASS_FROM_SOURCE } from '../testing/class-process';
import { runFailover } from '../testing/failover';
import { hasRedis } from '../testing/redis-server';

it.runIf(hasRedis())('no vote or request is lost or duplicated when one of two servers is killed', async () => {
  const result = await runFailover(CLASS_FROM_SOURCE, 4, 30);
  expect(result).toMatchObject({ votes: 60, requests: 180, unacknowledged: 0, unanswered: 0, lost: 0, doubled: 0 });
  expect(result.inFlightAtKill).toBeGreaterThan(0);
});
