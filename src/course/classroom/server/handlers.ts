// The events that a teacher or a student may send, each with its schema.

import { isDeepStrictEqual } from 'node:util';
import type { z } from 'zod';
import { isLatestVote, withVote } from '../wire/ballot';
import type { StudentCalls, TeacherCalls } from '../wire/events';
import { RejectedError } from '../wire/rejections';
import {
  type ClassState,
  emptySchema,
  removalSchema,
  requestSchema,
  responseSchema,
  stateSchema,
  type Vote,
  voteSchema,
} from '../wire/schemas';
import { requireActiveStudent, type StudentIdentity } from './admission';
import {
  allStudentsAudience,
  type ClassServer,
  disconnectAudience,
  studentAudience,
  teacherAudience,
} from './audiences';
import type { Room } from './room';

export type Handler<Value = unknown> = (input: unknown) => Promise<Value>;

export type Handlers<Calls> = {
  readonly [Name in keyof Calls]: Calls[Name] extends (input: never) => infer Value ? Handler<Value> : never;
};

const validatedHandler =
  <Input, Value>(schema: z.ZodType<Input>, handle: (input: Input) => Promise<Value>): Handler<Value> =>
  async (input) => {
    const parsed = schema.safeParse(input);
    if (!parsed.success) throw new RejectedError('malformed');
    return handle(parsed.data);
  };

export const teacherHandlers = (io: ClassServer, room: Room, publicUrl?: string): Handlers<TeacherCalls> => ({
  sync: validatedHandler(emptySchema, async () => {
    const [{ code }, state, participants] = await Promise.all([
      room.require('header'),
      room.require('state'),
      room.participants(),
    ]);
    return { room: { code, invitation: room.id, publicUrl }, state, participants };
  }),

  publish: validatedHandler(stateSchema, async (state) => {
    const stored = await room.write('state', state.version, state);
    io.to(allStudentsAudience(room)).emit('state', stored);
    return null;
  }),

  respond: validatedHandler(responseSchema, async (response) => {
    const { student, seq } = response;
    const stored = await room.write(`response:${student}`, seq, response);
    await room.write(`answered:${student}`, seq, seq);
    io.to(studentAudience(room, student)).emit('response', stored);
    return null;
  }),

  remove: validatedHandler(removalSchema, async ({ student: number }) => {
    const [student] = await room.read(`student:${number}`);
    if (student === undefined) throw new RejectedError('malformed');
    const removed = await room.write(`student:${number}`, 2, { ...student, isRemoved: true });
    disconnectAudience(io.to(studentAudience(room, number)), 'removed');
    io.to(teacherAudience(room)).emit('participant', { number, ...removed });
    return null;
  }),

  end: validatedHandler(emptySchema, async () => {
    await room.delete();
    disconnectAudience(io.to([allStudentsAudience(room), teacherAudience(room)]), 'ended');
    return null;
  }),
});

/** Resending a stored vote or request succeeds, even if the teacher has since frozen input or changed the activity. */
export function studentHandlers(io: ClassServer, identity: StudentIdentity): Handlers<StudentCalls> {
  const { room, number, token } = identity;
  const teacher = io.to(teacherAudience(room));
  return {
    sync: validatedHandler(emptySchema, async () => {
      const [{ state, name }, participant, [response]] = await Promise.all([
        requireActiveStudent(identity),
        room.participant(number),
        room.read(`response:${number}`),
      ]);
      const own = { ...participant, number, name };
      teacher.emit('participant', own);
      return { ...own, token, state, response };
    }),

    vote: validatedHandler(voteSchema, async (vote) => {
      const [{ state, name }, [previous]] = await Promise.all([
        requireActiveStudent(identity),
        room.read(`vote:${number}`),
      ]);
      if (!isLatestVote(previous, vote)) checkVote(vote, state);
      const ballot = await room.write(`vote:${number}`, vote.seq, withVote(previous, vote));
      if (!isLatestVote(ballot, vote)) throw new RejectedError('busy'); // another tab voted first

      teacher.emit('participant', { number, name, vote: ballot });
      io.to(studentAudience(room, number)).emit('voted', ballot);
      return ballot;
    }),

    request: validatedHandler(requestSchema, async (request) => {
      const [{ state, name }, [previous, response]] = await Promise.all([
        requireActiveStudent(identity),
        room.read(`request:${number}`, `response:${number}`),
      ]);
      if (!isDeepStrictEqual(previous, request)) {
        if (state.isFrozen) throw new RejectedError('frozen');
        if (state.activity.kind !== 'cart') throw new RejectedError('cart-closed');
        if (request.seq !== (response?.seq ?? 0) + 1) throw new RejectedError('busy');
        const stored = await room.write(`request:${number}`, request.seq, request);
        if (!isDeepStrictEqual(stored, request)) throw new RejectedError('busy');
      }
      if (request.seq !== response?.seq) teacher.emit('participant', { number, name, request });
      return null;
    }),
  };
}

function checkVote(vote: Vote, { activity, isFrozen }: ClassState): void {
  const poll = activity.kind === 'lesson' ? activity.poll : undefined;
  if (isFrozen) throw new RejectedError('frozen');
  if (poll?.id !== vote.poll || poll.counts !== undefined) throw new RejectedError('poll-closed');
  if (vote.choice >= poll.answers.length) throw new RejectedError('malformed');
}
