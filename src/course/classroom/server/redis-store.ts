// Keeps rooms in Redis, for several servers. A room is one hash, whose values have the form `VERSION JSON`.
import { createHash } from 'node:crypto';
import type { NewRoom, RoomStore } from './room-store';

export const PREFIX = 'ringside:class';
/** The stream in which the servers pass each other the messages of all rooms. */
export const STREAM = `${PREFIX}:events`;
/** Longer than a server can stall before its clients reconnect, which makes them read the room afresh. */
const MESSAGE_LIFETIME_MS = 60_000;
/** A sorted set of room ids by expiry time, for the room limit. */
const ROOMS = `${PREFIX}:rooms`;
const TEACHER_KEY = `${PREFIX}:key`;
const digest = (key: string): string => createHash('sha256').update(key).digest('hex');
const announcementKey = (key: string): string => `${TEACHER_KEY}:${digest(key)}`;
const roomKey = (id: string): string => `${PREFIX}:room:${id}`;
const codeKey = (code: string): string => `${PREFIX}:code:${code}`;

const ADOPT_KEY = `redis.call('SETNX', KEYS[1], ARGV[1]) return redis.call('GET', KEYS[1])`;

const ANNOUNCE_KEY = `if redis.call('GET', KEYS[1]) ~= ARGV[1] then redis.call('SET', KEYS[2], 1, 'EX', 10) end`;

/** It creates an empty stream, so that no message is ever in one without an expiry time. */
const EXPIRE_MESSAGES = `
local stream, lifetime = KEYS[1], ARGV[1]
if redis.call('EXISTS', stream) == 0 then redis.call('XADD', stream, 'MAXLEN', 0, '*', 'empty', 1) end
redis.call('PEXPIRE', stream, lifetime)
redis.call('XTRIM', stream, 'MINID', string.format('%d', redis.call('TIME')[1] * 1000 - lifetime))`;

const CREATE = `
local room, code, rooms, id, lifetime = KEYS[1], KEYS[2], KEYS[3], ARGV[1], ARGV[2]
if redis.call('EXISTS', room) == 1 then return 'exists' end
if redis.call('EXISTS', code) == 1 then return 'code-taken' end
local time = redis.call('TIME')
local now = time[1] * 1000 + math.floor(time[2] / 1000)
redis.call('ZREMRANGEBYSCORE', rooms, 0, now)
if redis.call('ZCARD', rooms) >= tonumber(ARGV[3]) then return 'full' end
redis.call('ZADD', rooms, now + lifetime, id)
redis.call('SET', code, id, 'PX', lifetime)
redis.call('HSET', room, unpack(ARGV, 4))
redis.call('PEXPIRE', room, lifetime)
return 'created'`;

/** Lua that reads a field's version. It exits if the room is gone, so that late writes cannot recreate the room. */
const CURRENT_VERSION = `
if redis.call('EXISTS', KEYS[1]) == 0 then return false end
local stored = redis.call('HGET', KEYS[1], ARGV[1])
local version = stored and tonumber(string.match(stored, '^%d+')) or 0`;

const WRITE = `${CURRENT_VERSION}
if version >= tonumber(ARGV[2]) then return stored end
redis.call('HSET', KEYS[1], ARGV[1], ARGV[3])
return ARGV[3]`;

const INCREMENT = `${CURRENT_VERSION}
redis.call('HSET', KEYS[1], ARGV[1], (version + 1) .. ' ' .. (version + 1))
return version + 1`;

const DELETE = `redis.call('DEL', KEYS[1], KEYS[2]) redis.call('ZREM', KEYS[3], ARGV[1])`;

const encodeField = (version: number, value: unknown): string => `${version} ${JSON.stringify(value)}`;
const decodeField = (stored: string | null): unknown =>
  stored === null ? undefined : JSON.parse(stored.slice(stored.indexOf(' ')));

interface RedisConnection {
  readonly isReady: boolean;
  sendCommand<Reply>(words: string[]): Promise<Reply>;
}

export class RedisStore implements RoomStore {
  #key: string | undefined;

  constructor(private readonly redis: RedisConnection) {}

  async adoptKey(candidate: string): Promise<string> {
    this.#key = await this.#runScript<string>(ADOPT_KEY, [TEACHER_KEY], [candidate]);
    return this.#key;
  }

  /**
   * Checks that Redis responds, and announces this server's teacher key. After Redis loses its data, servers can end up
   * with different keys. The announcements let each server accept the others' teacher links.
   */
  async heartbeat(): Promise<void> {
    const key = this.#key;
    await (key === undefined
      ? this.#sendCommand(['PING'])
      : this.#runScript(ANNOUNCE_KEY, [TEACHER_KEY, announcementKey(key)], [key]));
  }

  /** Deletes old messages, which hold students' names and votes. The rest expire if no server calls this again. */
  async expireMessages(): Promise<void> {
    await this.#runScript(EXPIRE_MESSAGES, [STREAM], [`${MESSAGE_LIFETIME_MS}`]);
  }

  async hasKey(key: string): Promise<boolean> {
    const [stored, announced] = await this.#sendCommand<(string | null)[]>(['MGET', TEACHER_KEY, announcementKey(key)]);
    return announced !== null || digest(stored ?? '') === digest(key);
  }

  create({ id, code, lifetimeMs, maxRooms, fields }: NewRoom): ReturnType<RoomStore['create']> {
    const pairs = Object.entries(fields).flatMap(([field, value]) => [field, encodeField(1, value)]);
    return this.#runScript(CREATE, [roomKey(id), codeKey(code), ROOMS], [id, `${lifetimeMs}`, `${maxRooms}`, ...pairs]);
  }

  async idOf(code: string): Promise<string | undefined> {
    return (await this.#sendCommand<string | null>(['GET', codeKey(code)])) ?? undefined;
  }

  async read(id: string, fields: readonly string[]): Promise<readonly unknown[]> {
    if (fields.length === 0) return [];
    return (await this.#sendCommand<(string | null)[]>(['HMGET', roomKey(id), ...fields])).map(decodeField);
  }

  async write(id: string, field: string, version: number, value: unknown): Promise<unknown> {
    return decodeField(await this.#runScript(WRITE, [roomKey(id)], [field, `${version}`, encodeField(version, value)]));
  }

  async increment(id: string, field: string): Promise<number | undefined> {
    return (await this.#runScript<number | null>(INCREMENT, [roomKey(id)], [field])) ?? undefined;
  }

  async delete(id: string, code: string): Promise<void> {
    await this.#runScript(DELETE, [roomKey(id), codeKey(code), ROOMS], [id]);
  }

  #runScript<Reply>(script: string, keys: readonly string[], args: readonly string[]): Promise<Reply> {
    return this.#sendCommand(['EVAL', script, `${keys.length}`, ...keys, ...args]);
  }

  /** Fails at once during an outage. Queued commands would pile up, because clients keep retrying. */
  async #sendCommand<Reply>(words: string[]): Promise<Reply> {
    if (!this.redis.isReady) throw new Error('Redis is not connected.');
    return this.redis.sendCommand<Reply>(words);
  }
}
