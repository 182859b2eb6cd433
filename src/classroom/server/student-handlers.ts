// The events that a student may send. A retry of a stored vote or request succeeds even if the teacher has since frozen
// input or moved on, because the first attempt counted.
import { isDeepStrictEqual } from 'node:util';
import type { StudentCalls } from '../wire/events';
import { RejectedError } from '../wire/rejections';
import { type ClassState, emptySchema, requestSchema, type Vote, voteSchema } from '../wire/schemas';
import { checkStudent, type StudentIdentity } from './admission';
import { type ClassServer, teacherOf } from './audiences';
import { type Handlers, validatedHandler } from './handler';

export function studentHandlers(io: ClassServer, identity: StudentIdentity): Handlers<StudentCalls> {
  const { room, number, token } = identity;
  const teacher = io.to(teacherOf(room));
  return {
    sync: validatedHandler(emptySchema, async () => {
      const [{ state, name }, participant, [response]] = await Promise.all([
        checkStudent(identity),
        room.participant(number),
        room.read(`response:${number}`),
      ]);
      const own = { ...participant, number, name };
      teacher.emit('participant', own);
      return { ...own, token, state, response };
    }),

    vote: validatedHandler(voteSchema, async (vote) => {
      const [{ state, name }, [previous]] = await Promise.all([checkStudent(identity), room.read(`vote:${number}`)]);
      if (!isDeepStrictEqual(previous, vote)) checkVote(vote, state);
      const stored = await room.write(`vote:${number}`, vote.seq, vote);
      if (!isDeepStrictEqual(stored, vote)) throw new RejectedError('busy'); // another tab voted first
      teacher.emit('participant', { number, name, vote });
      return null;
    }),

    request: validatedHandler(requestSchema, async (request) => {
      const [{ state, name }, [previous, response]] = await Promise.all([
        checkStudent(identity),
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
