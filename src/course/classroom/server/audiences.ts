// Names the Socket.IO rooms (audiences) of a class. Names derive from the authenticated identity, never from client
// input.
import type { Server, Socket } from 'socket.io';
import type { ServerEvents } from '../wire/events';
import type { Rejection } from '../wire/rejections';
import type { Room } from './room';

/** Client events are untyped here, because they are validated on arrival. */
export type ClassServer = Server<Record<string, never>, ServerEvents>;
export type ClassSocket = Socket<Record<string, never>, ServerEvents>;

export const teacherAudience = ({ id }: Room): string => `${id}/teacher`;
export const allStudentsAudience = ({ id }: Room): string => `${id}/students`;
export const studentAudience = ({ id }: Room, number: number): string => `${id}/${number}`;

/** Sends `reason` to every socket in the audience, on any server, and disconnects those sockets. */
export function disconnectAudience(audience: ReturnType<ClassServer['to']>, reason: Rejection): void {
  audience.emit('closed', reason);
  audience.disconnectSockets(true);
}
