// Tells a misspelt name in the user's call from an error in their function.
import { LabError } from '#base/lab-error.ts';
import { didYouMean } from '#base/text/did-you-mean.ts';
import type { MergeResult } from './run-call';

export interface KnownNames {
  /** The names that the code declares or exports. */
  readonly variables: readonly string[];
  /** The paths of its functions, such as `Resolver.resolve`. */
  readonly functions: readonly string[];
}

/** Throws LabError `bad-arguments` if the call failed because it uses a name that the code does not have. */
export function requireKnownNames(call: string, result: MergeResult, { variables, functions }: KnownNames): void {
  if (!('error' in result) || result.unsupported !== undefined) return;

  const isInCall = (text: string) => call.match(/\.?[\w$]+/g)?.includes(text);
  const reject = (kind: string, name: string, suggestion: string, known: readonly string[]): never => {
    const list = known.join(', ') || 'nothing';
    throw new LabError(
      'bad-arguments',
      `The call uses an unknown ${kind} "${name}"${suggestion}. The code has: ${list}.`,
    );
  };

  // A global may be missing only from the sandbox.
  const [, variable = ''] = /([\w$]+)'? is not defined/.exec(result.error) ?? [];
  if (
    result.name === 'ReferenceError' &&
    isInCall(variable) &&
    !variables.includes(variable) &&
    !(variable in globalThis)
  )
    reject('name', variable, didYouMean(variable, [...variables, 'base', 'local', 'remote']), variables);

  // A method may also be missing because the function returned the wrong type, so only a near miss counts.
  const [, method = ''] = /\.([\w$]+) is not a function/.exec(result.error) ?? [];
  const methods = functions.map((path) => path.replace(/.*\./, ''));
  const suggestion = didYouMean(method, methods);
  if (isInCall(`.${method}`) && !methods.includes(method) && suggestion !== '')
    reject('method', method, suggestion, functions);
}
