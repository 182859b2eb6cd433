import { expect, it } from 'vitest';
import { MAX_PICTURE_WAIT_MS } from './picture-wait';
import { openSimulatedPage } from './testing/simulated-page';

async function pageWithLoadingPicture() {
  const page = await openSimulatedPage();
  page.change({ isPictureLoading: true });
  void page.put('phone', 'pen');
  await page.pass(MAX_PICTURE_WAIT_MS / 2);
  return page;
}

it('a live caption gets its reading time once its picture is drawn', async () => {
  const { captions, change, pass } = await pageWithLoadingPicture();
  change({ isPictureLoading: false });
  await pass(1000);
  expect(captions).toHaveLength(1);

  await pass(8000);
  expect(captions.at(-1)?.kind).toBe('write-succeeded');
});

it('a picture that never loads releases the caption', async () => {
  const { captions, pass } = await pageWithLoadingPicture();
  await pass(MAX_PICTURE_WAIT_MS);
  expect(captions.at(-1)?.kind).toBe('write-succeeded');
});
