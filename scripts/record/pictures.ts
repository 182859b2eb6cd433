// Screenshots of the five views, each showing a real cluster with a fixed seed.
import { join } from 'node:path';
import type { Browser } from 'playwright';
import type { Lab } from '../../src/lab/api/lab-api';
import { DEFINE_NAME } from '../browsers/automation.mjs';

/** Runs in the page: 120 keys, then a partition with a write to the cart on each side. */
async function createSiblings(lab: Lab): Promise<void> {
  const [phone, laptop] = [lab.client('phone'), lab.client('laptop')];
  for (let i = 1; i < 120; i++) await lab.put(`user:${i}`, `visits ${i}`);
  await phone.put('cart:alice', ['pen'], { via: 'n1' });
  await laptop.get('cart:alice', { via: 'n4' });
  await lab.runFor(3000);
  await lab.partition([['n1', 'n2']]);
  await phone.put('cart:alice', ['pen', 'ink'], { via: 'n1' });
  await laptop.put('cart:alice', ['pen', 'cup'], { via: 'n4' });
  await lab.runFor(7000);
}

export async function takePictures(browser: Browser, address: string, folder: string): Promise<void> {
  const page = await browser.newPage({ viewport: { width: 1366, height: 860 }, reducedMotion: 'reduce' });
  const save = async (name: string) => {
    await page.locator(`[data-stage=${name}] [data-diagram]`).waitFor();
    await page.waitForTimeout(1000); // inspections start after the first render
    await page.locator('[data-stage] [aria-busy=true]').waitFor({ state: 'detached' });
    await page.locator('[data-stage]').screenshot({ path: join(folder, `${name}.png`) });
  };
  await page.addInitScript(DEFINE_NAME);
  await page.goto(address);
  await page.waitForFunction(() => window.ringside !== undefined);
  await page.evaluate(
    async () => void (await window.ringside?.create({ merkleBuckets: 8 }, { executor: 'in-process', seed: 1 })),
  );
  await page.evaluate(`(${createSiblings.toString()})(window.ringside)`);
  await page.getByRole('region', { name: 'Recent operations' }).getByRole('button').first().dblclick(); // selects the cart
  for (const name of ['ring', 'versions', 'gossip', 'merkle']) {
    await page.goto(`${address}#stage=${name}`);
    await save(name);
  }
  await page.goto(`${address}#lesson=read-path/3`);
  await page.setViewportSize({ width: 1366, height: 720 });
  await page.waitForTimeout(8000); // the step plays to its end
  await save('storage');
  await page.close();
}
