// The limits of a live class. docs/teaching.md lists those that a class can reach.

export const MAX_ROOMS = 200;
export const ROOM_LIFETIME_MS = 12 * 3_600_000;
export const MAX_STUDENTS = 600;
/** The limit on joins per room. Removed students count, because their records stay in the room. */
export const MAX_JOINS = 5 * MAX_STUDENTS;
export const MAX_CONNECTIONS = 10_000;
/** Guards the server against other clients. The messages of Ringside's own pages are smaller. */
export const MAX_MESSAGE_BYTES = 64 * 1024;

/** This limit is per student, not per address, because a whole class may share one address. */
export const STUDENT_RATE = { points: 30, duration: 10 } as const;
/** High enough for the teacher's page to respond to every request from a full class. */
export const TEACHER_RATE = { points: 20_000, duration: 10 } as const;
/** Limits wrong join codes per address. QR code invitations and tokens are exempt, because they are unguessable. */
export const GUESS_RATE = { points: 120, duration: 60 } as const;

/** A room remembers this many of a student's votes, and of its closed polls. It forgets the oldest. */
export const MAX_POLLS = 100;

export const MAX_NAME_LENGTH = 24;
export const MAX_ITEM_LENGTH = 24;
export const MAX_CART_ITEMS = 300;
/** The most items that a response lists. Merged siblings can exceed MAX_CART_ITEMS, and this many fit in a message. */
export const MAX_LISTED_ITEMS = 2 * MAX_CART_ITEMS;

/** Omits 0, 1, I, L and O, which are easily confused on a projector. */
export const CODE_ALPHABET = '23456789ABCDEFGHJKMNPQRSTUVWXYZ';
export const CODE_LENGTH = 6;
