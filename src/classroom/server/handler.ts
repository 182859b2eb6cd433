// Pairs an event's schema with its implementation.
import type { z } from 'zod';
import { RejectedError } from '../wire/rejections';

export type Handler<Value = unknown> = (input: unknown) => Promise<Value>;

export type Handlers<Calls> = {
  readonly [Name in keyof Calls]: Calls[Name] extends (input: never) => infer Value ? Handler<Value> : never;
};

export const validatedHandler =
  <Input, Value>(schema: z.ZodType<Input>, handle: (input: Input) => Promise<Value>): Handler<Value> =>
  async (input) => {
    const parsed = schema.safeParse(input);
    if (!parsed.success) throw new RejectedError('malformed');
    return handle(parsed.data);
  };
