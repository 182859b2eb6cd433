// @module-tag long
import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { type Comparison, validateComparison } from '../../../../analysis/comparison/comparison';
import { summarise } from '../../../../analysis/comparison/report';
import { mount } from '../../../testing/mount';
import { OutcomeTable } from './outcome-table';
import { ShareComparisonDialog } from './share-comparison-dialog';
import { useResults } from './use-results';

function Table({ comparison }: { readonly comparison: Comparison }) {
  const results = useResults(comparison);
  return <OutcomeTable summary={summarise(comparison, results.rows)} results={results} />;
}

/** The designs differ only at the last put, when one replica is down. */
function comparisonAfterEqualPuts(count: number): Comparison {
  const puts = Array.from({ length: count }, (_, i) => ({ put: [`early${i}`, 'pen'], via: 'n1' }));
  return validateComparison({
    format: 'ringside-comparison',
    version: 2,
    scenario: { config: { nodes: 3 }, steps: [...puts, { kill: 'n3' }, { put: ['late', 'ink'], via: 'n1' }] },
    designs: [
      { name: 'Majority', config: { w: 2 } },
      { name: 'All', config: { w: 3 } },
    ],
  });
}

async function showAfterEqualPuts(count: number): Promise<void> {
  await mount(<Table comparison={comparisonAfterEqualPuts(count)} />);
  await expect.poll(() => document.querySelector('[data-differs]')).not.toBeNull();
}

const earlyPuts = () => page.getByRole('rowheader', { name: /put.*early/ }).elements();
const unfold = page.getByRole('button', { name: /earlier lines with equal outcomes/ });

it('lists every line if the designs differ early', async () => {
  await showAfterEqualPuts(2);
  expect(earlyPuts()).toHaveLength(2);
  expect(unfold.query()).toBeNull();
});

it('folds the equal lines before a late difference, until the user asks for them', async () => {
  await showAfterEqualPuts(10);
  expect(earlyPuts()).toHaveLength(5);
  await unfold.click();
  await expect.poll(earlyPuts).toHaveLength(10);
});

it('the Share dialog offers the results as CSV only once every design has run', async () => {
  const comparison = comparisonAfterEqualPuts(0);
  const ignore = () => undefined;
  const runs = { rows: [], done: 0, error: undefined, canRetry: false, cancel: ignore, resume: ignore };
  const csv = page.getByRole('button', { name: 'CSV' });

  for (const status of ['running', 'cancelled', 'finished'] as const) {
    await mount(<ShareComparisonDialog comparison={comparison} results={{ ...runs, status }} onClose={ignore} />);
    await expect.element(csv).toBeVisible();
    expect(csv.element().matches(':enabled'), status).toBe(status === 'finished');
  }
});
