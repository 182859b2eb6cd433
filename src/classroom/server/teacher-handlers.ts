// The events that a teacher may send.
import type { TeacherCalls } from '../wire/events';
import { RejectedError } from '../wire/rejections';
import { emptySchema, removalSchema, responseSchema, stateSchema } from '../wire/schemas';
import { type ClassServer, disconnectAudience, studentOf, studentsOf, teacherOf } from './audiences';
import { type Handlers, validatedHandler } from './handler';
import type { Room } from './room';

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
    io.to(studentsOf(room)).emit('state', stored);
    return null;
  }),

  respond: validatedHandler(responseSchema, async (response) => {
    const { student, seq } = response;
    const stored = await room.write(`response:${student}`, seq, response);
    await room.write(`answered:${student}`, seq, seq);
    io.to(studentOf(room, student)).emit('response', stored);
    return null;
  }),

  remove: validatedHandler(removalSchema, async ({ student: number }) => {
    const [student] = await room.read(`student:${number}`);
    if (student === undefined) throw new RejectedError('malformed');
    const removed = await room.write(`student:${number}`, 2, { ...student, isRemoved: true });
    disconnectAudience(io.to(studentOf(room, number)), 'removed');
    io.to(teacherOf(room)).emit('participant', { number, ...removed });
    return null;
  }),

  end: validatedHandler(emptySchema, async () => {
    await room.delete();
    disconnectAudience(io.to([studentsOf(room), teacherOf(room)]), 'ended');
    return null;
  }),
});
