// Authenticates a connection: opens the teacher's room, exchanges a join code for a token, or checks a token. Rooms
// store only hashes of secrets and tokens.
import { createHash, randomInt } from 'node:crypto';
import { assertUnreachable } from '#base/assert.ts';
import { CODE_ALPHABET, CODE_LENGTH, GUESS_RATE } from '../wire/limits';
import { RejectedError } from '../wire/rejections';
import { type Auth, authSchema, type ClassState, nameSchema } from '../wire/schemas';
import type { Backend } from './backend';
import { Room } from './room';

export interface StudentIdentity {
  readonly role: 'student';
  readonly room: Room;
  readonly token: string;
  readonly number: number;
}

export type Identity = StudentIdentity | { readonly role: 'teacher'; readonly room: Room };

export interface AdmissionOptions {
  readonly backend: Backend;
  /** The secret in the teacher link, which permits creating rooms. */
  readonly key: string;
  readonly maxRooms: number;
  readonly lifetimeMs: number;
}

const HASH_LENGTH = 32;
const hash = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, HASH_LENGTH);
const randomCode = (): string =>
  Array.from({ length: CODE_LENGTH }, () => CODE_ALPHABET[randomInt(CODE_ALPHABET.length)]).join('');

const FIRST_STATE: ClassState = {
  version: 1,
  activity: { kind: 'waiting' },
  isFrozen: false,
  isLocked: false,
  hidesText: false,
};

/** Rejects with a RejectedError. */
export async function authenticate(given: unknown, address: string, options: AdmissionOptions): Promise<Identity> {
  const auth = authSchema.safeParse(given).data;
  if (auth === undefined) throw new RejectedError('malformed');
  switch (auth.role) {
    case 'teacher':
      return { role: 'teacher', room: await openOrCreateRoom(auth, options) };
    case 'newcomer':
      return joinRoom(await findRoom(auth.code, address, options.backend), auth);
    case 'student': {
      const room = new Room(options.backend.store, auth.token.slice(0, HASH_LENGTH));
      return { role: 'student', room, token: auth.token, number: await room.require(`token:${hash(auth.token)}`) };
    }
    default:
      return assertUnreachable(auth);
  }
}

async function openOrCreateRoom(
  auth: Extract<Auth, { role: 'teacher' }>,
  { backend: { store }, key, maxRooms, lifetimeMs }: AdmissionOptions,
): Promise<Room> {
  const room = new Room(store, hash(auth.secret));
  const [header] = await room.read('header');
  if (header !== undefined) return room;
  if (auth.key === undefined) throw new RejectedError('ended');
  // Compare hashes instead of the keys themselves, so that timing reveals nothing about the key.
  if (hash(auth.key) !== hash(key) && !(await store.hasKey(auth.key))) throw new RejectedError('bad-key');
  for (;;) {
    const code = randomCode();
    const fields = { header: { code, expiresAt: Date.now() + lifetimeMs }, state: FIRST_STATE };
    const result = await store.create({ id: room.id, code, lifetimeMs, maxRooms, fields });
    if (result === 'full') throw new RejectedError('too-many-rooms');
    if (result !== 'code-taken') return room;
  }
}

/**
 * Finds a room by join code or invitation. Once an address has made too many wrong guesses, even a correct code is
 * rejected; otherwise the limit would not stop guessing.
 */
async function findRoom(code: string, address: string, { store, guesses }: Backend): Promise<Room> {
  if (code.length === HASH_LENGTH) return new Room(store, code); // a QR code's invitation is the room id itself
  const id = await store.idOf(code.replace(/[\s-]/g, '').toUpperCase());
  const count = id === undefined ? await guesses.penalty(address) : await guesses.get(address);
  if (count !== null && count.msBeforeNext > 0 && count.consumedPoints > GUESS_RATE.points)
    throw new RejectedError('too-many-guesses');
  if (id === undefined) throw new RejectedError('wrong-code');
  return new Room(store, id);
}

/** Each step is idempotent, so a join that a server crash interrupted completes when it is retried. */
async function joinRoom(room: Room, auth: Extract<Auth, { role: 'newcomer' }>): Promise<StudentIdentity> {
  const name = nameSchema.safeParse(auth.name).data;
  if (name === undefined) throw new RejectedError('bad-name');
  const token = room.id + hash(room.id + auth.nonce);
  const tokenHash = hash(token);
  const [state, joined = 0, known] = await room.read('state', 'joined', `token:${tokenHash}`);
  if (state === undefined) throw new RejectedError('ended');
  let number = known;
  if (number === undefined) {
    if (state.isLocked) throw new RejectedError('locked');
    if (!(await room.hasSpaceForStudent(joined + 1))) throw new RejectedError('room-full');
    const owner = await room.write(`name:${name.toLowerCase()}`, 1, tokenHash);
    if (owner !== tokenHash) throw new RejectedError('name-taken');
    const next = await room.nextStudentNumber();
    if (!(await room.hasSpaceForStudent(next))) {
      await room.write(`student:${next}`, 1, { name, isRemoved: true }); // another student took the last seat
      throw new RejectedError('room-full');
    }
    number = await room.write(`token:${tokenHash}`, 1, next);
  }
  await room.write(`student:${number}`, 1, { name });
  return { role: 'student', room, token, number };
}

/** Rejects if the room has ended or the student was removed. */
export async function requireActiveStudent({ room, token, number }: StudentIdentity) {
  const [state, holder, student] = await room.read('state', `token:${hash(token)}`, `student:${number}`);
  if (state === undefined || student === undefined || holder !== number) throw new RejectedError('ended');
  if (student.isRemoved) throw new RejectedError('removed');
  return { state, name: student.name };
}
