// The run of Figure 3 in the Dynamo paper (§4.4): two writes at A, one each at B and C, and their reconciliation at A.
import { validateRun } from '#simulator/lab/runs/run-file.ts';
import { openSharedRun } from './shared-view-state';

const KEY = 'cart';
const GAP_US = 200_000;

/** A request without `text` is a get. `after` numbers the request whose response gives a put its context. */
const REQUESTS = [
  { client: 'phone', via: 'A', text: 'pen' },
  { client: 'phone', via: 'A', text: 'pen, ink', after: 1 },
  { client: 'laptop', via: 'C' },
  { client: 'phone', via: 'B', text: 'pen, ink, cup', after: 2 },
  { client: 'laptop', via: 'C', text: 'pen, ink, hat', after: 3 },
  { client: 'phone', via: 'A' },
  { client: 'phone', via: 'A', text: 'pen, ink, cup, hat', after: 6 },
];

/** Rejects with a LabError. */
export function openDynamoRun(): Promise<boolean> {
  const commands = REQUESTS.map(({ client, via, text, after }, i) => {
    const context = after === undefined ? undefined : { answer: `r${after}` };
    const operation = text === undefined ? { op: 'get' } : { op: 'put', value: { type: 'string', text }, context };
    const request = { request: `r${i + 1}`, key: KEY, client, ...operation };
    return { at: (i + 1) * GAP_US, command: { kind: 'Request', request, via } };
  });

  const run = validateRun({
    format: 'ringside-run',
    version: 1,
    name: 'Dynamo’s Figure 3',
    settings: { nodes: [{ id: 'A' }, { id: 'B' }, { id: 'C' }] },
    until: (REQUESTS.length + 1) * GAP_US,
    shown: { key: KEY, stage: 'versions' },
    commands,
  });
  return openSharedRun(run, { executor: 'in-process' });
}
