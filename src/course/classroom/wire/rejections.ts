// The reasons for which the classroom server rejects a connection or an event, and their messages.
import { MAX_CONNECTIONS, MAX_NAME_LENGTH, MAX_ROOMS, MAX_STUDENTS } from './limits';

export const REJECTIONS = {
  'bad-key': 'This teacher link is not valid for this server. Open the link that the server printed when it started.',
  'too-many-rooms': `The server already has ${MAX_ROOMS} classes, which is its limit. Try again when one has ended.`,
  'wrong-code': 'No class has this code. Check the code on the projector.',
  'too-many-guesses': 'Too many wrong codes came from this network. Scan the QR code, or try again in a minute.',
  'bad-name': `Enter a name of 1 to ${MAX_NAME_LENGTH} characters.`,
  'name-taken': 'Another student has this name. Add an initial or a number.',
  locked: 'The teacher has closed this class to new students.',
  'room-full': `This class has reached its limit of ${MAX_STUDENTS} students.`,
  ended: 'This class has ended.',
  removed: 'The teacher removed you from this class.',
  replaced: 'This class is now open in another tab.',
  frozen: 'The teacher has frozen input.',
  'poll-closed': 'This poll is closed.',
  'cart-closed': 'The shared cart is closed.',
  busy: 'Your previous request is still running. Wait for its response.',
  'too-fast': 'You are sending too fast. Wait a few seconds.',
  forbidden: 'This action is not available to you.',
  malformed: 'The server could not read this input. Check it, or reload the page.',
  unavailable: 'The server cannot reach its storage. Retrying…',
} as const;

export type Rejection = keyof typeof REJECTIONS;

/** Why a WebSocket cannot be opened although the server responds to HTTP. A browser does not reveal the cause. */
export const OBSTACLES = {
  'no-upgrade':
    'A proxy in front of the classroom server does not forward WebSockets. Its administrator must pass on the Upgrade and Connection headers.',
  'wrong-origin':
    'The classroom server does not accept pages from this address. It must be restarted with --url and this address.',
  'too-many-connections': `The classroom server has reached its limit of ${MAX_CONNECTIONS} connections. Retrying…`,
} as const;

export type Obstacle = keyof typeof OBSTACLES;

export class RejectedError extends Error {
  constructor(readonly reason: Rejection) {
    super(REJECTIONS[reason]);
  }
}
