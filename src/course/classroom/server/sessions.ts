// Serves authenticated connections. Checks each event's rate limit, sender role and schema.
import { RateLimiterMemory } from 'rate-limiter-flexible';
import { thrownMessage } from '#base/lab-error.ts';
import type { Reply } from '../wire/events';
import { STUDENT_RATE, TEACHER_RATE } from '../wire/limits';
import { RejectedError, type Rejection } from '../wire/rejections';
import { type Identity, requireActiveStudent } from './admission';
import {
  allStudentsAudience,
  type ClassServer,
  type ClassSocket,
  disconnectAudience,
  studentAudience,
  teacherAudience,
} from './audiences';
import { type Handler, studentHandlers, teacherHandlers } from './handlers';

interface SessionOptions {
  readonly publicUrl: () => string | undefined;
  readonly log: (message: string) => void;
}

/** A sender that reaches this multiple of its rate limit is ignoring the rejections, and is disconnected. */
const FLOOD_FACTOR = 10;

export class Sessions {
  readonly #rates = { teacher: new RateLimiterMemory(TEACHER_RATE), student: new RateLimiterMemory(STUDENT_RATE) };
  readonly #admitted = new WeakMap<ClassSocket, { readonly identity: Identity; readonly expiresAt: number }>();
  #lastError = '';

  constructor(
    private readonly io: ClassServer,
    private readonly options: SessionOptions,
  ) {}

  /** Completes a connection's authentication. Rejects if the room has ended or the student was removed. */
  async completeAdmission(socket: ClassSocket, identity: Identity): Promise<void> {
    if (identity.role === 'student') await requireActiveStudent(identity);
    const { expiresAt } = await identity.room.require('header');
    this.#admitted.set(socket, { identity, expiresAt });
  }

  serve(socket: ClassSocket): void {
    const admitted = this.#admitted.get(socket);
    if (admitted === undefined) return void socket.disconnect(true);
    const { identity, expiresAt } = admitted;
    const { room } = identity;
    const sender = identity.role === 'teacher' ? teacherAudience(room) : studentAudience(room, identity.number);
    // Disconnect any other teacher page, because two pages would both execute every request.
    if (identity.role === 'teacher') disconnectAudience(this.io.to(sender).except(socket.id), 'replaced');
    void socket.join(identity.role === 'teacher' ? sender : [sender, allStudentsAudience(room)]);
    const expiry = setTimeout(() => disconnectAudience(this.io.local.to(socket.id), 'ended'), expiresAt - Date.now());
    socket.on('disconnect', () => clearTimeout(expiry));

    const handlers: Readonly<Record<string, Handler>> =
      identity.role === 'teacher'
        ? teacherHandlers(this.io, room, this.options.publicUrl())
        : studentHandlers(this.io, identity);
    const rate = this.#rates[identity.role];
    const handle = async (event: unknown, input: unknown): Promise<Reply<unknown>> => {
      try {
        const { consumedPoints } = await rate.penalty(sender);
        if (consumedPoints > FLOOD_FACTOR * rate.points) socket.disconnect(true);
        if (consumedPoints > rate.points) return { rejected: 'too-fast' };
        const handler = typeof event === 'string' && Object.hasOwn(handlers, event) ? handlers[event] : undefined;
        return handler === undefined ? { rejected: 'forbidden' } : { value: await handler(input) };
      } catch (thrown) {
        return { rejected: this.rejectionFor(thrown) };
      }
    };
    socket.onAny((event: unknown, input: unknown, acknowledge: unknown) => {
      void handle(event, input).then((reply) => {
        // Closing makes the client reconnect and resend the event, perhaps to a server that can reach the storage.
        if ('rejected' in reply && reply.rejected === 'unavailable') socket.conn.close();
        else if (typeof acknowledge === 'function') acknowledge(reply);
      });
    });
  }

  /** Returns the rejection to send for an error. Logs unexpected errors, skipping consecutive duplicates. */
  rejectionFor(thrown: unknown): Rejection {
    if (thrown instanceof RejectedError) return thrown.reason;
    const message = thrownMessage(thrown);
    if (message !== this.#lastError) this.options.log(`A classroom event failed: ${message}`);
    this.#lastError = message;
    return 'unavailable';
  }
}
