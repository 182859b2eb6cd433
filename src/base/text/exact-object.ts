// Schema helpers that suggest the right name for a misspelt field and describe violated constraints.
import { z } from 'zod';
import { didYouMean } from './did-you-mean';

/** An object schema that rejects unknown fields. `what` is the noun used in errors, such as "setting" or "field". */
export const exactObject = <Shape extends z.core.$ZodLooseShape>(what: string, shape: Shape) =>
  z.strictObject(shape, {
    error: (issue) =>
      issue.code === 'unrecognized_keys'
        ? issue.keys.map((field) => `there is no ${what} '${field}'${didYouMean(field, Object.keys(shape))}`).join('; ')
        : undefined,
  });

/** Describes the violated constraint. Uses the schema's custom message if it has one. */
export function issueText(issue: z.core.$ZodIssue): string {
  if (!ZOD_DEFAULT_MESSAGE.test(issue.message)) return issue.message;
  const what = 'origin' in issue && issue.origin === 'string' ? ' characters' : '';
  switch (issue.code) {
    case 'too_big':
      return `must be at most ${issue.maximum}${what}`;
    case 'too_small':
      return `must be at least ${issue.minimum}${what}`;
    case 'invalid_type':
      return `must be ${issue.expected === 'int' ? 'a whole number' : `${/^[aeiou]/.test(issue.expected) ? 'an' : 'a'} ${issue.expected}`}`;
    case 'invalid_value':
      return `must be one of ${issue.values.map(String).join(', ')}`;
    case 'invalid_union':
      return 'options' in issue && Array.isArray(issue.options)
        ? `must be one of ${issue.options.map(String).join(', ')}`
        : 'is not valid here';
    default:
      return issue.message;
  }
}

const ZOD_DEFAULT_MESSAGE = /^(Too (big|small)|Invalid (input|option|discriminator))/;
