// A client's attempts at one request: their IDs, and the outcome that they add up to.
import { type RequestId, requestId } from './ids';
import { isLabClientRequest } from './load-request-ids';

type Outcome = 'ok' | 'failed' | 'unknown';

/** Returns the ID of a request's first attempt: `load1/lab/17` for the retry `load1/lab/17.2`. */
export const firstAttemptOf = (request: RequestId): RequestId =>
  isLabClientRequest(request) ? requestId(request.replace(/\.\d+$/, '')) : request;

/** Returns the ID of a request's second or later attempt. */
export const retryId = (request: RequestId, attempt: number): RequestId =>
  requestId(`${firstAttemptOf(request)}.${attempt}`);

/** An attempt without a response has failed if it is a read. A write may still have taken effect. */
export const outcomeWithoutResponse = (op: string): Outcome => (op === 'get' ? 'failed' : 'unknown');

/** A request's outcome after one more attempt. A rejected retry does not undo an attempt that may have taken effect. */
export const outcomeAfterAttempt = (earlier: Outcome | undefined, latest: Outcome): Outcome =>
  latest === 'failed' && earlier === 'unknown' ? 'unknown' : latest;
