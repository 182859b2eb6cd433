import { afterEach, expect, it, vi } from 'vitest';
import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import { persistForms } from './persist-forms';
import { setRequestLevel } from './request-quorum';
import { DEFAULT_KEY, useUiStore } from './ui-store';
import { useWorkload } from './workload';

vi.mock('#simulator/lab/browser-session/page-hidden.ts');
afterEach(() => vi.unstubAllGlobals());

it.each([true, false])(
  'opens the value of an earlier release’s form, typed: %s, and saves it with its key',
  (typed) => {
    const value = { text: 'de ad', type: 'bytes', typed };
    const forms = {
      laptop: { key: 'other', via: 'n1', blind: false },
      phone: { key: 'blob', value, via: 'n2', blind: true },
    };
    const stored = new Map([['ringside.fields', JSON.stringify({ client: 'phone', forms })]]);
    vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });

    for (let reload = 0; reload < 2; reload++) {
      useUiStore.setState({ ...DEFAULT_KEY, forms: new Map() });
      persistForms();
      const drafts = new Map([['blob', value]]);
      expect(useUiStore.getState().selectedKey).toBe('blob');
      expect(useUiStore.getState().forms.get('phone')).toMatchObject({ drafts, via: 'n2', blind: true });
      vi.mocked(onPageHidden).mock.lastCall?.[0]();
    }
  },
);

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
