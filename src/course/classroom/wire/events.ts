// The events between the classroom server and its clients. Every event can be repeated or arrive late: each record has
// a version, and receivers keep the highest.
import type { Ballot } from './ballot';
import type { Rejection } from './rejections';
import type { CartRequest, CartResponse, ClassState, Vote } from './schemas';

/** What the teacher knows about one student. An update may omit `vote` and `request`. */
export interface Participant {
  /** The student's position in the order of joining, from 1. */
  readonly number: number;
  readonly name: string;
  readonly isRemoved?: boolean | undefined;
  readonly vote?: Ballot | undefined;
  /** The student's latest request, unless the server already has the response to it. */
  readonly request?: CartRequest | undefined;
}

export interface RoomInfo {
  readonly code: string;
  /** An unguessable token that the QR code carries in place of the short join code. */
  readonly invitation: string;
  /** The page's address for other devices. Absent if the server listens only on loopback. */
  readonly publicUrl?: string | undefined;
}

export interface TeacherSnapshot {
  readonly room: RoomInfo;
  readonly state: ClassState;
  readonly participants: readonly Participant[];
}

export interface StudentSnapshot extends Participant {
  readonly token: string;
  readonly state: ClassState;
  readonly response?: CartResponse | undefined;
}

/** The events that a teacher sends. The server acknowledges each with a Reply once its effect is stored. */
export interface TeacherCalls {
  readonly sync: (input: Record<string, never>) => TeacherSnapshot;
  readonly publish: (state: ClassState) => null;
  readonly respond: (response: CartResponse) => null;
  readonly remove: (input: { student: number }) => null;
  readonly end: (input: Record<string, never>) => null;
}

export interface StudentCalls {
  readonly sync: (input: Record<string, never>) => StudentSnapshot;
  readonly vote: (vote: Vote) => Ballot;
  readonly request: (request: CartRequest) => null;
}

export type Reply<Value> = { readonly value: Value } | { readonly rejected: Rejection };

export interface ServerEvents {
  /** Sent to the teacher. */
  readonly participant: (update: Participant) => void;
  /** Sent to all students of the room. */
  readonly state: (state: ClassState) => void;
  /** Sent to every tab of one student, as is `response`. */
  readonly voted: (ballot: Ballot) => void;
  readonly response: (response: CartResponse) => void;
  /** The server is about to close the connection, and the client must not reconnect. */
  readonly closed: (reason: Rejection) => void;
}
