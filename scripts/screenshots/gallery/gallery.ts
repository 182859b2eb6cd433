// `npm run gallery`: takes screenshots of the built page across sizes, themes and cluster states for manual review, and
// lists the layout problems detected in each.
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import type { CDPSession, Page } from 'playwright';
import { coveredNodes, horizontalOverflow, overlappingParts, overlappingTexts } from '../../../e2e/support/layout';
import { clippedTexts, interceptedTaps, smallTargets, smallTexts, watchCanvases } from '../../../e2e/support/readable';
import { DEFINE_NAME, withBrowser, withSite } from '../../browsers/automation.mjs';
import { dist, ensureBuild } from '../../build.mjs';
import { root } from '../../install.mjs';
import { CLUSTERS, setUpClusterInPage } from './clusters';
import { SIZES, type Theme, VIEWS, type View, viewName } from './views';

interface Screenshot {
  readonly file: string;
  readonly cluster: string;
  readonly view: string;
  readonly findings: readonly string[];
}

const escapeHtml = (text: string): string =>
  text.replace(/[&<>"]/g, (sign) => ({ '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' })[sign] ?? sign);

const STYLE = `
  body { margin: 2rem; font: 14px/1.4 system-ui, sans-serif; background: #e9ebef; color: #151922; }
  section { display: flex; flex-wrap: wrap; align-items: flex-start; gap: 1.5rem; }
  figure { margin: 0; max-width: 100%; }
  img { display: block; height: 420px; max-width: 100%; object-fit: contain; object-position: left top; background: #fff; box-shadow: 0 1px 6px #0004; }
  figcaption { margin-top: 0.4rem; max-width: 40rem; }
  details { color: #a3261d; }
  li { overflow-wrap: anywhere; }
`;

function indexPage(screenshots: readonly Screenshot[]): string {
  const clusters = [...new Set(screenshots.map(({ cluster }) => cluster))];
  const sections = clusters.map(
    (name) =>
      `<h2>${escapeHtml(name)}</h2>\n<section>\n${screenshots
        .filter(({ cluster }) => cluster === name)
        .map(figureHtml)
        .join('\n')}\n</section>`,
  );
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>Ringside: gallery</title>
<style>${STYLE}</style>
<h1>${screenshots.length} screenshots</h1>
${sections.join('\n')}
</html>
`;
}

function figureHtml({ file, view, findings }: Screenshot): string {
  const list = findings.map((finding) => `<li>${escapeHtml(finding)}</li>`).join('');
  const found =
    findings.length === 0 ? '' : `<details><summary>${findings.length} findings</summary><ul>${list}</ul></details>`;
  return `<figure><a href="${escapeHtml(file)}"><img loading="lazy" src="${escapeHtml(file)}" alt="${escapeHtml(view)}"></a><figcaption>${escapeHtml(view)}${found}</figcaption></figure>`;
}

const USAGE = `Usage: npm run gallery -- [--only WORD,…] [--into FOLDER]
  --only WORD,…   only screenshots whose name has one of the words: a cluster (${Object.keys(CLUSTERS).join(', ')}), a size (390), a theme (dark) or “stage”
  --into FOLDER   output folder, default gallery/`;

const { only, folder } = parseOptions();
if (!ensureBuild()) process.exit(1);
rmSync(folder, { recursive: true, force: true });
mkdirSync(folder, { recursive: true });

const screenshots: Screenshot[] = [];
await withSite(dist, (address) => withBrowser(async (browser) => takeScreenshots(await browser.newPage(), address)));
console.log(`${screenshots.length} screenshots: ${join(folder, 'index.html')}`);

async function takeScreenshots(page: Page, address: string): Promise<void> {
  await page.addInitScript(DEFINE_NAME);
  await watchCanvases(page);
  await page.addInitScript(() => localStorage.setItem('ringside.choices', '{"promptDismissed":true}'));
  const touch = await page.context().newCDPSession(page);
  await page.goto(address);
  await page.waitForFunction(() => window.ringside !== undefined);
  for (const [id, cluster] of Object.entries(CLUSTERS)) {
    const views = VIEWS[id as keyof typeof CLUSTERS].filter((view) =>
      matchesOnlyOption(`${id} ${cluster.name} ${viewName(view)}`),
    );
    if (views.length === 0) continue;
    await showView(page, touch, { size: 'desk', look: 'light' });
    await setUpClusterInPage(page, cluster);
    for (const view of views) {
      await showView(page, touch, view);
      if (view.part !== undefined && !(await openTab(page, view.part))) continue;
      await waitForLayout(page);
      const file = `${id}-${viewName(view)
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, '-')}.png`;
      await page.screenshot({ path: join(folder, file) });
      const findings = await findLayoutProblems(page, SIZES[view.size].touch);
      screenshots.push({ file, cluster: cluster.name, view: viewName(view), findings });
      console.log(`${cluster.name}, ${viewName(view)}${findings.length === 0 ? '' : `: ${findings.length} findings`}`);
    }
    writeFileSync(join(folder, 'index.html'), indexPage(screenshots)); // written early so that partial results can be viewed
  }
}

async function showView(page: Page, touch: CDPSession, { size, look, stage = 'ring' }: View): Promise<void> {
  const { width, height, touch: enabled } = SIZES[size];
  await page.setViewportSize({ width, height });
  await touch.send('Emulation.setTouchEmulationEnabled', { enabled, maxTouchPoints: 1 });
  await page.emulateMedia({
    colorScheme: look === 'dark' ? 'dark' : 'light',
    forcedColors: look === 'forced colours' ? 'active' : 'none',
  });
  await setProjectorMode(page, look);
  await page.evaluate((name) => window.location.assign(`#stage=${name}`), stage);
}

/** Uses the command palette, because projector mode is an app setting that media emulation cannot set. */
async function setProjectorMode(page: Page, look: Theme): Promise<void> {
  const isOn = await page.evaluate(() => document.documentElement.dataset.projector !== undefined);
  if (isOn === (look === 'projector')) return;
  await page.keyboard.press('Control+k');
  await page.keyboard.type('projector');
  await page.keyboard.press('Enter');
}

/** Opens a tab. Returns false if the current layout does not have it. */
async function openTab(page: Page, part: string): Promise<boolean> {
  const opener = page
    .getByRole('tab', { name: part, exact: true })
    .or(page.getByRole('radio', { name: part, exact: true }));
  if ((await opener.count()) === 0) return false;
  await opener.first().click();
  await page.mouse.move(0, 0);
  return true;
}

/** Waits until fonts have loaded, no diagram is still fetching data and the layout has had a few frames to settle. */
function waitForLayout(page: Page): Promise<void> {
  return page.evaluate(async () => {
    await document.fonts.ready;
    for (let i = 0; i < 6 || document.querySelector('[data-stage] [aria-busy=true]'); i++)
      await new Promise(requestAnimationFrame);
  });
}

async function findLayoutProblems(page: Page, isTouched: boolean): Promise<readonly string[]> {
  const labelFindings = (kind: string, found: readonly string[]) => found.map((each) => `${kind}: ${each}`);
  const sideways = await horizontalOverflow(page);
  return [
    ...labelFindings('overlapping text', await overlappingTexts(page)),
    ...labelFindings('overlapping elements', await overlappingParts(page)),
    ...labelFindings('covered node', await coveredNodes(page)),
    ...labelFindings('cut off', await clippedTexts(page)),
    ...labelFindings('small type', await smallTexts(page, 12)),
    ...labelFindings('small target', isTouched ? await smallTargets(page) : []),
    ...labelFindings('tap intercepted by another element', isTouched ? await interceptedTaps(page) : []),
    ...(sideways > 0 ? [`wider than the window: ${sideways} px`] : []),
  ];
}

function matchesOnlyOption(name: string): boolean {
  return only.length === 0 || only.some((word) => name.toLowerCase().includes(word));
}

function parseOptions(): { readonly only: readonly string[]; readonly folder: string } {
  try {
    const { values } = parseArgs({ options: { only: { type: 'string' }, into: { type: 'string' } } });
    const words = values.only?.toLowerCase().split(',') ?? [];
    return { only: words.filter((word) => word !== ''), folder: values.into ?? join(root, 'gallery') };
  } catch (thrown) {
    console.error(`${thrown instanceof Error ? thrown.message : thrown}\n${USAGE}`);
    process.exit(2);
  }
}
