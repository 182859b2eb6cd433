// Checks a formula that is expected to be true.
import { LabError, thrownMessage } from '#base/lab-error.ts';
import { evaluate, toBoolean } from './evaluate';
import { type Expression, parseExpression } from './expression';
import type { FormulaScope } from './scope';
import { formatForError } from './values';

/** Returns an empty list if the claim holds, otherwise the reason it fails. */
export function checkClaim(claim: string, scope: FormulaScope): readonly string[] {
  try {
    const expression = parseExpression(claim, new Set(scope.names.keys()));
    return toBoolean(evaluate(expression, scope)) ? [] : [`${claim}${actualValueText(expression, scope)}`];
  } catch (thrown) {
    if (!(thrown instanceof LabError)) throw thrown;
    return [`${claim}: ${thrownMessage(thrown)}`];
  }
}

/** A claim that cannot be evaluated, such as one about a request that was never sent, does not hold. */
export const holds = (claim: string, scope: FormulaScope): boolean => checkClaim(claim, scope).length === 0;

function actualValueText(expression: Expression, scope: FormulaScope): string {
  if (expression.type !== 'BinaryExpression' || ['and', 'or'].includes(expression.operator)) return ': it is false';
  return `: the left side is ${formatForError(evaluate(expression.left, scope))}`;
}
