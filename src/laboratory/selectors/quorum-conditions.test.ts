// Tests the explanations of requests that override the cluster's quorums, using real runs.
import { expect, it } from 'vitest';
import type { ObservableLab, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { TWO_REGIONS } from '#simulator/lab/settings/region-presets.ts';
import { anomalyOf } from '#simulator/trace/story/anomaly-text.ts';
import { whyRequest } from '#simulator/trace/why/why.ts';
import { adviceForMissedQuorum } from './quorum-shortfall';

function explain(lab: ObservableLab, result: OperationResult) {
  const view = lab.trace.latest();
  const request = view.requests.recent.get(result.request);
  if (request === undefined) throw new Error('the request is not in the trace');
  return { ...request, anomaly: anomalyOf(request, view), advice: adviceForMissedQuorum(request, view) };
}

it('a stale read is explained by the quorums of the read and the write, not the cluster’s defaults', async () => {
  const lab = await create(TWO_REGIONS);
  await lab.isolateDatacenter('west');
  await lab.put('k', 1, { via: 'n1', w: 'local_quorum' });
  const { anomaly, request } = explain(lab, await lab.get('k', { via: 'n5', r: 'local_quorum' }));
  expect(anomaly?.label).toBe('stale');
  expect(whyRequest(lab.trace, request)?.allowedBy.slice(0, 2)).toEqual([
    { kind: 'local-quorum', dc: 'east', towards: 'write' },
    { kind: 'local-quorum', dc: 'west', towards: 'read' },
  ]);
  await lab.close();
});

it('advice for a failed local_quorum read counts only local replicas and suggests the other datacenter', async () => {
  const lab = await create(TWO_REGIONS);
  for (const node of ['n2', 'n3', 'n4']) await lab.kill(node);
  const { advice } = explain(lab, await lab.get('k', { via: 'n1', r: 'local_quorum' }));
  expect(advice).toMatch(/^Restart n[2-4].*retry via n[5-8]/);
  await lab.close();
});

it('the explanation of a missed PW quorum does not count fallbacks', async () => {
  const lab = await create();
  const [via = '', down = ''] = explain(lab, await lab.get('k')).preference;
  await lab.kill(down);
  const { advice } = explain(lab, await lab.put('k', 1, { via, pw: 'all' }));
  expect(advice).toContain(`Restart ${down}.`);
  await lab.close();
});
