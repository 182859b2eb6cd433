// Converts an exception or an exceeded limit in user code to the reason that a trace records.
import { type Reason, reasonFor } from '#base/reasons.ts';
import { UNSUPPORTED } from './built-ins/prelude';
import { SANDBOX_LIMITS, type SandboxError } from './sandbox';

export const MAX_MESSAGE_LENGTH = 300;
const MIB = 1024 * 1024;

/** The kind of user code: a merge function or a coding exercise. Saved traces rely on their separate error codes. */
type Caller = 'merge' | 'code';

/** The name of an error that the engine or Ringside's own scripts caused, and not the user's code. */
export const ENGINE_FAILURE = 'EngineFailure';
/** The messages of the internal errors that mean an exceeded limit. QuickJS reports its own defects in the same way. */
const EXCEEDED_LIMIT = /^(interrupted|stack overflow|out of memory.*|string too long)$/;

export const isEngineFailure = ({ name, message }: SandboxError): boolean =>
  name === ENGINE_FAILURE || (name === 'InternalError' && !EXCEEDED_LIMIT.test(message));

export function sandboxErrorReason(thrown: SandboxError, caller: Caller): Reason {
  const name = thrown.name?.slice(0, MAX_MESSAGE_LENGTH);
  const message = thrown.message.slice(0, MAX_MESSAGE_LENGTH);
  const isMerge = caller === 'merge';
  if (name === undefined) return reasonFor(`${caller}-threw`, message);
  if (isEngineFailure(thrown)) return reasonFor('engine-failure', message);
  // The prelude throws a 'Refused' error when the code uses Math.random or the current time.
  if (name === 'Refused')
    return isMerge ? reasonFor('merge-nondeterministic', message) : reasonFor('code-nondeterministic');
  if (name === UNSUPPORTED)
    return sandboxErrorReason({ ...thrown, name: 'ReferenceError', message: `'${message}' is not defined` }, caller);
  if (isMerge && name === 'SyntaxError') return reasonFor('merge-syntax', message);
  if (isMerge && name === 'ReferenceError') return reasonFor('merge-outside-variable', message);
  if (name !== 'InternalError') return reasonFor('exception', name, message);
  if (message === 'interrupted') return reasonFor(`${caller}-steps`, SANDBOX_LIMITS.steps / 1e6);
  if (message === 'stack overflow') return reasonFor(`${caller}-stack`);
  return isMerge ? reasonFor('merge-memory', SANDBOX_LIMITS.bytes / MIB) : reasonFor('code-memory');
}
