// The debugger's entry in the table of products. A first visit loads this file, so its page and dialog are lazy.

import { navigate } from '#laboratory/browser/address.ts';
import { lazyComponent, prefetchedComponent } from '#laboratory/browser/lazy-component.ts';
import { LoadingPage } from '#laboratory/components/loading-page.tsx';
import type { Product } from '#laboratory/context/products.ts';
import type { RoutedPage } from '#laboratory/state/routes.ts';
import { DEBUGGER_CONTROLS } from './debugger-controls';
import { useDraftedMergeCode } from './merge-function-draft';
import { DEBUG_CONFLICT_ROUTE, isDebuggerRoute } from './routes';

const ConflictPage = lazyComponent(async () => (await import('./conflict-page')).loadConflictPage(), <LoadingPage />);
const LinkedResolveDialog = prefetchedComponent(
  async () => (await import('./linked-resolve-dialog')).LinkedResolveDialog,
);

const PAGE: RoutedPage = { name: 'debug-conflict', render: () => <ConflictPage /> };
const LINK = { label: 'Debug a conflict', open: () => navigate(DEBUG_CONFLICT_ROUTE) };

export const DEBUGGER: Product = {
  parsePage: (hash) => (isDebuggerRoute(hash) ? PAGE : undefined),
  dialogs: { resolve: LinkedResolveDialog },
  viewControls: DEBUGGER_CONTROLS,
  useMergeCode: useDraftedMergeCode,

  clusterMenuLinks: [LINK],
  welcomeLinks: [{ ...LINK, detail: 'Check your own merge function' }],
  conclusionLinks: [{ label: 'Back to the debugger', hash: DEBUG_CONFLICT_ROUTE }],
  paletteTools: [{ label: LINK.label, isCommon: true, run: LINK.open }],
};
