// The laboratory's entry in the table of products: the page Compare, and the links of shared runs.

import { hasLinkParameter } from '#simulator/lab/runs/link-parameter.ts';
import { withChunkRetry } from '../browser/chunk-retry';
import { lazyComponent } from '../browser/lazy-component';
import { LoadingPage } from '../components/loading-page';
import type { Product } from '../context/products';
import { openSharedRun } from '../sharing/shared-view-state';
import { isCompareRoute, type RoutedLink, type RoutedPage } from '../state/routes';
import { showRun, useRuns } from '../state/runs';
import { ReplayProgress } from '../top-bar/replay-progress';

const ComparePage = lazyComponent(async () => (await import('../compare/compare-page')).ComparePage, <LoadingPage />);

export const COMPARE_PAGE: RoutedPage = {
  name: 'compare',
  yieldsToImport: true,
  render: () => <ComparePage replayProgress={<ReplayProgress />} />,
};

export const LABORATORY: Product = {
  parsePage: (hash) => (isCompareRoute(hash) ? COMPARE_PAGE : undefined),
  parseLink: (hash) => (hasLinkParameter('run', hash) ? runLinkAt(hash) : undefined),
};

const importDecoder = () => import('#simulator/lab/runs/run-link.ts');

const runLinkAt = (hash: string): RoutedLink => ({
  name: 'run',
  isActivity: false,

  async open(signal) {
    const open = useRuns.getState().runs.find(({ route, activity }) => route === hash && activity === undefined);
    if (open !== undefined) {
      showRun(open.id);
      return true;
    }

    const { decodeRunLink } = await withChunkRetry(importDecoder, { signal });
    if (signal.aborted) return false;

    const run = decodeRunLink(hash);
    return run !== undefined && openSharedRun(run, { route: hash });
  },

  async embed() {
    const run = (await withChunkRetry(importDecoder)).decodeRunLink(hash);
    return run !== undefined && openSharedRun(run);
  },
});
