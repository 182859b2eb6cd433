// IDs of load generator requests. Their prefixes distinguish them from all other requests.
import { type RequestId, requestId } from './ids';

const LOAD_PREFIX = 'load';
const METRICS_ONLY_PREFIX = '~';

/** Returns an ID such as `load1/n3/17`. Metrics-only requests get a `~` prefix and are left out of the trace. */
export const loadRequestId = (load: RequestId, node: string, number: number, traced: boolean): RequestId =>
  requestId(`${traced ? '' : METRICS_ONLY_PREFIX}${load}/${node}/${number}`);

/** True for a load generator request that appears in the trace. */
export const isTracedLoadRequest = (request: RequestId): boolean => request.startsWith(LOAD_PREFIX);

/** Returns the ID of the load generator run that issued the request: `load1` for `load1/n3/17`. */
export const loadOf = (request: RequestId): RequestId => requestId(request.slice(0, request.indexOf('/')));

/** True for any load generator request, traced or metrics-only. */
export const isLoadRequest = (request: RequestId): boolean => isTracedLoadRequest(request) || isMetricsOnly(request);

export const isMetricsOnly = (request: RequestId | undefined): boolean =>
  request?.startsWith(METRICS_ONLY_PREFIX) === true;

/** Names the clients on one start of a node, for their requests' IDs: `n3`, and `n3.2` after a restart. */
export const clientsName = (node: string, start: number): string => (start === 1 ? node : `${node}.${start}`);

/** True for a request of a client that the lab itself runs, such as `load1/lab/17`. Only these clients retry. */
export const isLabClientRequest = (request: RequestId): boolean => request.includes('/lab/');
