import { afterEach, expect, it, vi } from 'vitest';
import { onPageHidden } from '../../lab/browser-session/page-hidden';
import { persistForms } from './persist-forms';
import { setRequestLevel } from './request-quorum';
import { useUiStore } from './ui-store';
import { useWorkload } from './workload';

vi.mock('../../lab/browser-session/page-hidden');
afterEach(() => vi.unstubAllGlobals());

it('reads forms that were saved without a workload, and keeps the workload across the next reload', () => {
  const stored = new Map([['ringside.fields', '{"client":"laptop","forms":{}}']]);
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  persistForms();
  expect(useUiStore.getState().client).toBe('laptop');

  setRequestLevel('local_quorum');
  useWorkload.setState({ perSecond: 6 });
  vi.mocked(onPageHidden).mock.lastCall?.[0]();
  useWorkload.setState(useWorkload.getInitialState(), true);

  persistForms();
  expect(useWorkload.getState()).toMatchObject({ perSecond: 6, quorum: { r: 'local_quorum', w: 'local_quorum' } });
});
