// Schemas of everything that a browser sends to the classroom server. The student page imports only their types.
import { z } from 'zod';
import { MAX_ITEM_LENGTH, MAX_JOINS, MAX_LISTED_ITEMS, MAX_NAME_LENGTH, MAX_POLLS } from './limits';

/** 128 bits in hex. */
const secret = z.string().regex(/^[0-9a-f]{32}$/);
const sequence = z.int().min(1);
const studentNumber = z.int().min(1).max(MAX_JOINS);

/** Removes invisible characters, because they could disguise a student's name or reorder the text around it. */
const studentTextSchema = (maxLength: number) =>
  z
    .string()
    .max(4 * maxLength)
    .transform((text) => text.replace(/\s+/g, ' ').replace(/\p{C}/gu, '').normalize('NFC').trim())
    .pipe(z.string().min(1).max(maxLength));

export const nameSchema = studentTextSchema(MAX_NAME_LENGTH);

export const authSchema = z.discriminatedUnion('role', [
  /** If `key` is the server's key and no room exists for `secret`, the server creates one. */
  z.strictObject({ role: z.literal('teacher'), secret, key: secret.optional() }),
  /** `code` is a join code or an invitation. Joins with the same `nonce` get the same token. */
  z.strictObject({ role: z.literal('newcomer'), code: z.string().max(64), name: z.string().max(200), nonce: secret }),
  z.strictObject({ role: z.literal('student'), token: z.string().regex(/^[0-9a-f]{64}$/) }),
]);

const pollSchema = z.strictObject({
  /** A question has the same id whenever the teacher returns to it. */
  id: sequence,
  question: z.string().max(2000),
  answers: z.array(z.string().max(1000)).min(2).max(5),
  /** Votes per answer. Publishing them closes the poll. */
  counts: z.array(z.int().min(0)).max(5).optional(),
  /** The index of the correct answer. Published only after the lesson step has run. */
  correct: z.int().min(0).max(4).optional(),
});

const sideSchema = z.strictObject({ name: z.string().max(40), nodes: z.array(z.string().max(200)).min(1).max(64) });

const activitySchema = z.discriminatedUnion('kind', [
  z.strictObject({ kind: z.literal('waiting') }),
  z.strictObject({
    kind: z.literal('lesson'),
    title: z.string().max(300),
    /** The number of the current lesson step, from 1. */
    step: sequence,
    steps: sequence,
    text: z.string().max(8000),
    /** The name of a built-in lesson, which students can open for themselves. */
    name: z
      .string()
      .regex(/^[\w-]{1,60}$/)
      .optional(),
    poll: pollSchema.optional(),
  }),
  /** `sides` are the sides of the network partition. A cluster without a partition has one side. */
  z.strictObject({ kind: z.literal('cart'), sides: z.array(sideSchema).min(1).max(64) }),
]);

/** What the teacher shows to every student. A higher `version` replaces a lower one. */
export const stateSchema = z.strictObject({
  version: sequence,
  activity: activitySchema,
  /** The polls whose votes were revealed, oldest first, with the answer if that was published too. */
  closedPolls: z
    .array(pollSchema.pick({ id: true, correct: true }))
    .max(MAX_POLLS)
    .optional(),
  isFrozen: z.boolean(),
  isLocked: z.boolean(),
  hidesText: z.boolean(),
});

/** A student's vote replaces any in the same poll with a lower `seq`. */
export const voteSchema = z.strictObject({ seq: sequence, poll: sequence, choice: z.int().min(0).max(4) });

/** A student has at most one pending request. Its `seq` is the last response's `seq` plus one. */
export const requestSchema = z.discriminatedUnion('op', [
  z.strictObject({ seq: sequence, op: z.literal('read') }),
  z.strictObject({ seq: sequence, op: z.enum(['add', 'remove']), item: studentTextSchema(MAX_ITEM_LENGTH) }),
]);

const items = z.array(z.string().max(MAX_ITEM_LENGTH)).max(MAX_LISTED_ITEMS);

export const responseSchema = z.strictObject({
  student: studentNumber,
  seq: sequence,
  outcome: z.enum(['ok', 'failed', 'unknown']),
  message: z.string().max(500),
  /** `items` are in every sibling, `disputed` only in some. Absent if the cart could not be read. */
  cart: z.strictObject({ siblings: z.int().min(0), items, disputed: items }).optional(),
});

export const removalSchema = z.strictObject({ student: studentNumber });
export const emptySchema = z.strictObject({});

export type Auth = z.infer<typeof authSchema>;
export type ClassState = z.infer<typeof stateSchema>;
export type Activity = ClassState['activity'];
export type Poll = z.infer<typeof pollSchema>;
export type Side = z.infer<typeof sideSchema>;
export type Vote = z.infer<typeof voteSchema>;
export type CartRequest = z.infer<typeof requestSchema>;
export type CartResponse = z.infer<typeof responseSchema>;
