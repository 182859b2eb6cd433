import type { BrowserContext } from '@playwright/test';

/** Returns a function that ends the context's browser with SIGKILL. It needs no reply from the browser by then. */
export async function prepareKill(context: BrowserContext): Promise<() => Promise<void>> {
  const session = await context.browser()?.newBrowserCDPSession();
  const processes = (await session?.send('SystemInfo.getProcessInfo'))?.processInfo ?? [];

  return async () => {
    const closed = context.waitForEvent('close');
    // Kill the storage service first; otherwise it would flush its data on noticing that the browser process has died.
    for (const type of [/storage/i, /^renderer$/, /^browser$/])
      for (const { id } of processes.filter((each) => type.test(each.type))) process.kill(id, 'SIGKILL');
    await closed;
  };
}
