// What moving between pages and views does to the title, the address and failed downloads.
// @module-tag long
import { type ReactNode, useState } from 'react';
import { expect, it, onTestFinished } from 'vitest';
import { page } from 'vitest/browser';
import { validateScenario } from '../../analysis/comparison/comparison';
import { currentHash } from '../browser/address';
import { lazyComponent } from '../browser/lazy-component';
import { ChunkError } from '../components/chunk-error';
import { PageHeader } from '../components/page-header';
import { startDesignTask, useTaskSource } from '../state/design-task-source';
import { BUILDER_ROUTE } from '../state/routes';
import { useUiStore } from '../state/ui-store';
import { recordViewHistory, withoutHistoryEntry } from '../state/view-history';
import { mount } from '../testing/mount';

const button = (name: string) => page.getByRole('button', { name, exact: true });

function TwoPages({ first, second }: { readonly first: ReactNode; readonly second: ReactNode }) {
  const [isFirst, setFirst] = useState(true);
  return (
    <>
      {isFirst ? first : second}
      <button type="button" onClick={() => setFirst(false)}>
        Next page
      </button>
      <ChunkError />
    </>
  );
}

it('the tab’s title follows a page that changes under the same header', async () => {
  const header = (title: string) => <PageHeader title={title}>{title}</PageHeader>;
  await mount(<TwoPages first={header('Quorums')} second={header('Gossip')} />);
  expect(document.title).toBe('Quorums · Ringside');

  await button('Next page').click();
  expect(document.title).toBe('Gossip · Ringside');
});

it('leaving a page that failed to download removes its retry button', async () => {
  const Unavailable = lazyComponent<object>(() =>
    Promise.reject(new TypeError('Failed to fetch dynamically imported module')),
  );
  await mount(<TwoPages first={<Unavailable />} second={null} />);
  await button('Cancel').click();
  await expect.element(button('Retry loading')).toBeVisible();

  await button('Next page').click();
  expect(button('Retry loading').query()).toBeNull();
});

it('the address still follows the chosen view after a navigation has restored another', async () => {
  await mount(null);
  onTestFinished(recordViewHistory());
  const { choose } = useUiStore.getState();
  withoutHistoryEntry(() => choose({ stage: 'gossip' }));

  choose({ stage: 'storage' });
  expect(currentHash()).toBe('#stage=storage');
});

it('starting a design task opens the assignment builder with the comparison', async () => {
  await mount(null);
  const comparison = { scenario: validateScenario({ steps: [{ kill: 'n1' }] }), designs: [] };

  startDesignTask(comparison);
  expect(currentHash()).toBe(BUILDER_ROUTE);
  expect(useTaskSource.getState()).toBe(comparison);
});
