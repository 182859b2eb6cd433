// Tests the zip built by `npm run site`, unpacked under a sub-path of a web server.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execaSync } from 'execa';
import { unzipSync } from 'fflate';
import { serve } from '#simulator/cli/serve.mjs';
import { startHostSite } from '../support/host-site';
import { liveNodes, showTab } from '../support/lab-page';
import { expect, ownOrigins, test } from '../support/test';

test.use({ serviceWorkers: 'allow', ownPage: true, allowedErrors: /Failed to load resource|fetching the script/ });

test('the unpacked site zip serves an embed and a lesson, and then an exercise and a problem offline', async ({
  page,
}, info) => {
  const zip = info.outputPath('site.zip');
  execaSync(process.execPath, ['scripts/site.mjs', zip]);
  const files = unzipSync(readFileSync(zip));
  expect(Object.keys(files).filter((name) => name.endsWith('.map'))).toEqual([]);
  for (const [name, bytes] of Object.entries(files)) {
    const path = join(info.outputPath('host/teacher/ringside'), name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, bytes);
  }
  const server = await serve(info.outputPath('host'), 0);
  const coursePage = await startHostSite();
  const address = `http://localhost:${server.port}/teacher/ringside/`;
  ownOrigins.add(new URL(address).origin);
  const lesson = page.getByRole('region', { name: 'Lesson', exact: true });

  try {
    await page.goto(coursePage.publish(`<iframe src="${address}?embed#exercise=two-truths" width=800 height=500>`));
    await expect(page.frameLocator('iframe').getByRole('button', { name: 'Tip 1 of 3' })).toBeVisible();
    await page.goto(`${address}#lesson=consistent-hashing`);
    await expect(lesson).toBeVisible();
    await page.waitForFunction(() => navigator.serviceWorker.controller?.state === 'activated');

    server.close();
    await page.goto(`${address}#exercise=bring-it-home`);
    await page.reload();
    await expect(page.getByRole('complementary', { name: 'Exercise' })).toBeVisible();
    await showTab(page, 'Overview');
    await expect(liveNodes(page)).toHaveCount(5);

    await page.goto(`${address}#problem=quorum-sizes&n=3&quorum=W2`);
    await page.getByRole('button', { name: 'Show the answer' }).click();
    await page.getByRole('button', { name: 'Watch the cluster do it' }).click();
    await expect(lesson).toContainText('With 1 replica down');
  } finally {
    server.close();
    coursePage.close();
  }
});
