// Limits a site's real storage. Chromium honours the limit only if one is set before the site first uses storage.
import type { Page } from '@playwright/test';

export async function quotaControl(page: Page, address = '') {
  const session = await page.context().newCDPSession(page);
  const { origin } = new URL(address);

  return {
    setQuota: (quotaSize: number) => session.send('Storage.overrideQuotaForOrigin', { origin, quotaSize }),
    usedBytes: async (): Promise<number> => (await session.send('Storage.getUsageAndQuota', { origin })).usage,
  };
}
