// Makes the page's cluster old without waiting for it.
import type { Page } from 'playwright';

/** From its next reload on, the cluster resumes as if it had idled until at least this lab time. */
export async function ageClusterOnReload(page: Page, labSeconds: number): Promise<void> {
  await page.addInitScript((us) => {
    const key = 'ringside/demo/clock';
    const [created, at] = (location.host && localStorage.getItem(key)?.split(' ')) || [];
    if (Number(at) < us) localStorage.setItem(key, `${created} ${us}`);
  }, labSeconds * 1_000_000);
}
