// The page's entry point. It is small so that the cluster can start while the preloaded UI bundle is still downloading
// (see scripts/build/vite/chunks.ts). It may run before the document is fully parsed.

import { IS_EMBED } from '#laboratory/browser/embedding.ts';
import { preloadConductorWorker } from '#simulator/lab/conductor-client/preload-conductor.ts';
import '#laboratory/theme.css';

/** In such a browser, index.html shows a message. */
const IS_OLD_BROWSER = 'oldBrowser' in document.documentElement.dataset;

// No top-level await: the chunks loaded here import this one and would deadlock waiting for it.
if (!IS_OLD_BROWSER) openPage().catch(reportError);

async function openPage(): Promise<void> {
  if (!IS_EMBED) {
    preloadConductorWorker();
    await (await import('#laboratory/state/main-lab.ts')).waitForConductorStart();
  }
  if (document.readyState === 'loading')
    await new Promise((resolve) => document.addEventListener('DOMContentLoaded', resolve, { once: true }));
  const root = document.getElementById('root');
  if (root === null) throw new Error('broken invariant: index.html has no #root');
  if (IS_EMBED) (await import('./page/embed/mount-embed')).mountEmbed(root);
  else (await import('./page/mount')).mountApp(root);
}
