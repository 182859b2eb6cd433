import { afterEach, beforeAll, expect, it, vi } from 'vitest';
import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { formOf } from './clients';
import { persistForms } from './persist-forms';
import { setRequestLevel } from './request-quorum';
import { useRuns } from './runs';
import { setKey } from './selected-key';
import { DEFAULT_KEY, useUiStore } from './ui-store';
import { useWorkload } from './workload';

vi.mock('#simulator/lab/browser-session/page-hidden.ts');
afterEach(() => vi.unstubAllGlobals());
beforeAll(async () => {
  const mainLab = await create();
  useRuns.setState({ mainLab });
  return () => mainLab.close();
});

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

it('saves nothing while another tab has the cluster, and then takes that tab’s forms', () => {
  const fields = (key: string, via: string) =>
    JSON.stringify({ key, client: 'laptop', forms: { laptop: { via, blind: false } } });
  const stored = new Map([['ringside.fields', fields('old', 'n4')]]);
  vi.stubGlobal('localStorage', { getItem: stored.get.bind(stored), setItem: stored.set.bind(stored) });
  const { mainLab } = useRuns.getState();
  useRuns.setState({ mainLab: undefined });
  persistForms();

  stored.set('ringside.fields', fields('new', 'n2'));
  setKey('only looked at');
  vi.mocked(onPageHidden).mock.lastCall?.[0]();
  expect(stored.get('ringside.fields')).toBe(fields('new', 'n2'));

  useRuns.setState({ mainLab });
  const ui = useUiStore.getState();
  expect([ui.selectedKey, formOf(ui, 'laptop').via]).toEqual(['new', 'n2']);
});
