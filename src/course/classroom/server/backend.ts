// Where a classroom server keeps its state: in this process, or in a Redis shared with other servers.
import { createClient, ErrorReply } from '@redis/client';
import { createAdapter } from '@socket.io/redis-streams-adapter';
import { RateLimiterMemory, RateLimiterRedis } from 'rate-limiter-flexible';
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { GUESS_RATE } from '../wire/limits';
import { PREFIX, RedisStore, STREAM } from './redis-store';
import type { NewRoom, RoomStore } from './room-store';

export interface Backend {
  readonly store: RoomStore;
  /** Counts wrong join codes by address. */
  readonly guesses: RateLimiterMemory | RateLimiterRedis;
  /** Forwards events to the other servers. */
  readonly adapter?: ReturnType<typeof createAdapter>;
  /** Sets the listener that is called when the storage stops responding. */
  readonly onOutage?: (listener: () => void) => void;
  close(): void;
}

export const memoryBackend = (): Backend => ({
  store: new MemoryStore(),
  guesses: new RateLimiterMemory(GUESS_RATE),
  close: () => undefined,
});

const RECONNECT_MS = 500;
const HEARTBEAT_MS = 1000;
/** Redis counts as hung after this many unanswered heartbeat intervals. A stall of this process counts as only one. */
const MAX_MISSED_HEARTBEATS = 5;
const CONNECT_TIMEOUT_MS = 10_000;

const createRedisClient = (url: string, isStarting: () => boolean) =>
  createClient({
    url,
    RESP: 2, // the adapter expects RESP2 replies
    socket: { reconnectStrategy: (_, cause) => (isStarting() ? cause : RECONNECT_MS) },
  });

type Redis = ReturnType<typeof createRedisClient>;

/** Rejects with LabError `no-redis` if Redis is unreachable or denies access. Later outages are logged and retried. */
export async function redisBackend(url: string, log: (message: string) => void): Promise<Backend> {
  let status: 'connecting' | 'up' | 'down' = 'connecting';
  let onOutage = (): void => undefined;
  const redis = await connectToRedis(url, () => status === 'connecting');
  status = 'up';

  const markDown = (cause: string): void => {
    if (status !== 'up') return;
    status = 'down';
    log(`Lost the connection to Redis (${cause}). Classes wait until it is back.`);
    onOutage();
  };

  let missed = 0;
  const store = new RedisStore({
    get isReady() {
      return redis.isReady && missed <= MAX_MISSED_HEARTBEATS;
    },
    sendCommand: (words) => redis.sendCommand(words),
  });

  const checkHeartbeat = async (): Promise<void> => {
    if (++missed > MAX_MISSED_HEARTBEATS) markDown('it does not respond');
    if (missed > 1) return;
    const hasResponded = await Promise.all([store.heartbeat(), store.expireMessages()]).then(
      () => true,
      (thrown: unknown) => thrown instanceof ErrorReply,
    );
    missed = 0;
    if (!hasResponded || status === 'up') return;
    status = 'up';
    log('Reconnected to Redis.');
  };
  const timer = setInterval(checkHeartbeat, HEARTBEAT_MS).unref();
  void checkHeartbeat();
  redis.on('error', (thrown) => markDown(thrownMessage(thrown)));

  return {
    store,
    guesses: new RateLimiterRedis({
      ...GUESS_RATE,
      storeClient: redis,
      useRedisPackage: true,
      keyPrefix: `${PREFIX}:guesses`,
    }),
    adapter: createAdapter(redis, { streamName: STREAM, channelPrefix: PREFIX, onlyPlaintext: true }),
    onOutage: (listener) => {
      onOutage = listener;
    },
    close() {
      clearInterval(timer);
      redis.destroy();
    },
  };
}

async function connectToRedis(url: string, isStarting: () => boolean): Promise<Redis> {
  let redis: Redis | undefined;
  let timer: NodeJS.Timeout | undefined;
  const deadline = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error('it does not respond')), CONNECT_TIMEOUT_MS);
  });
  try {
    redis = createRedisClient(url, isStarting).on('error', () => undefined); // `connect` rejects with the same error
    await Promise.race([redis.connect().then(checkPermissions), deadline]);
    return redis;
  } catch (thrown) {
    if (redis?.isOpen) redis.destroy();
    const cause = thrownMessage(thrown instanceof AggregateError ? thrown.errors[0] : thrown); // one error per address tried
    throw new LabError(
      'no-redis',
      cause.startsWith('NOPERM')
        ? `Redis denied access: ${cause}. Its user needs these ACL rules: ~${PREFIX}:* &${PREFIX}#* +@all -@dangerous`
        : `Could not connect to Redis: ${cause}. Check that it is running and that --redis has the form redis://HOST:6379.`,
    );
  } finally {
    clearTimeout(timer);
  }
}

/** Fails early if permissions are missing: the Socket.IO adapter would crash on subscribing, or retry reads forever. */
async function checkPermissions(redis: Redis): Promise<void> {
  await redis.subscribe([`${PREFIX}#/#`, `${PREFIX}#/#check#`], () => undefined);
  await redis.unsubscribe();
  await redis.xRead({ key: STREAM, id: '$' });
  await redis.eval('return 0', { keys: [`${PREFIX}:key`] });
}

interface StoredRoom {
  readonly fields: Map<string, { readonly version: number; readonly value: unknown }>;
  readonly expiry: NodeJS.Timeout;
}

/** Keeps rooms in this process, for a single server. */
class MemoryStore implements RoomStore {
  readonly #rooms = new Map<string, StoredRoom>();
  readonly #idsByCode = new Map<string, string>();
  #key: string | undefined;

  async adoptKey(candidate: string): Promise<string> {
    this.#key ??= candidate;
    return this.#key;
  }

  async hasKey(): Promise<boolean> {
    return false;
  }

  async create({ id, code, lifetimeMs, maxRooms, fields }: NewRoom): ReturnType<RoomStore['create']> {
    if (this.#rooms.has(id)) return 'exists';
    if (this.#idsByCode.has(code)) return 'code-taken';
    if (this.#rooms.size >= maxRooms) return 'full';
    this.#idsByCode.set(code, id);
    this.#rooms.set(id, {
      fields: new Map(Object.entries(fields).map(([field, value]) => [field, { version: 1, value }])),
      expiry: setTimeout(() => void this.delete(id, code), lifetimeMs).unref(),
    });
    return 'created';
  }

  async idOf(code: string): Promise<string | undefined> {
    return this.#idsByCode.get(code);
  }

  async read(id: string, fields: readonly string[]): Promise<readonly unknown[]> {
    const room = this.#rooms.get(id);
    return fields.map((field) => room?.fields.get(field)?.value);
  }

  async write(id: string, field: string, version: number, value: unknown): Promise<unknown> {
    const fields = this.#rooms.get(id)?.fields;
    if (version > (fields?.get(field)?.version ?? 0)) fields?.set(field, { version, value });
    return fields?.get(field)?.value;
  }

  async increment(id: string, field: string): Promise<number | undefined> {
    const fields = this.#rooms.get(id)?.fields;
    const next = (fields?.get(field)?.version ?? 0) + 1;
    fields?.set(field, { version: next, value: next });
    return fields && next;
  }

  async delete(id: string, code: string): Promise<void> {
    clearTimeout(this.#rooms.get(id)?.expiry);
    this.#rooms.delete(id);
    this.#idsByCode.delete(code);
  }
}
