import { expect, it } from 'vitest';
import { page } from 'vitest/browser';
import { labTime } from '#base/ids.ts';
import { useScreen } from '../screen/use-screen';
import { useUiStore } from '../state/ui-store';
import { StageView } from '../views/stage-view';
import { createLab, mount, nextCaption, playUntil, screenshot, textProblems } from './mount';
import { mountCluster, mountLaboratory } from './mount-page';

it('types, clicks and plays captions in the whole laboratory', async () => {
  const lab = await mountLaboratory({ ui: { theme: 'dark' } });
  await lab.pause();
  await page.getByRole('textbox', { name: 'Value' }).fill('quill');
  await page.getByRole('button', { name: 'Put', exact: true }).click();
  await playUntil(/quill/);

  expect(JSON.stringify(lab.commandLog())).toContain('quill');
  expect(getComputedStyle(document.documentElement).colorScheme).toBe('dark');
  await screenshot('laboratory');
  expect(textProblems()).toEqual([]);
});

it('starts each test with fresh stores, in the window that it asks for', async () => {
  await mount(null, { window: [390, 700] });

  expect(useUiStore.getState()).toEqual(useUiStore.getInitialState());
  expect(useScreen.getState()).toMatchObject({ size: 'phone', guide: undefined });
});

it('shows one view at an earlier moment, and plays on from there', async () => {
  const lab = await createLab();
  await lab.runFor(100);
  await lab.put('cart', 'quill');
  const ui = { selectedKey: 'cart', viewPosition: { at: labTime(0) } };
  await mount(<StageView stage="ring" />, { lab, ui, size: [734, 525], isNarrated: true });
  expect(document.body).not.toMatchTextContent('quill');

  expect(await nextCaption()).toContain('quill');
  await playUntil(/acknowledg|succe/);
  await expect.element(document.body).toMatchTextContent('quill');
});

it('reports text that overlaps, is cut off or leaves its box', async () => {
  await mount(
    <>
      <p>under</p>
      <p style={{ position: 'absolute' }}>over</p>
      <p style={{ width: 20, overflow: 'hidden' }}>truncated</p>
      <p style={{ width: 20, border: '1px solid' }}>overflowing</p>
      <p style={{ border: '1px solid' }}>fitting</p>
      <svg role="img" aria-label="A label">
        <rect width={20} height={20} />
        <text y={15}>drawn</text>
      </svg>
    </>,
  );

  expect(textProblems()).toEqual([
    'overlap: under | over',
    'cut off: truncated',
    'outside its box: overflowing',
    'outside its box: drawn',
  ]);
});

it('fails a wait for something that never appears', async () => {
  await mount(null);
  const wait = async () => await expect.element(page.getByText('absent'), { timeout: 100 }).toBeVisible();
  await expect(wait()).rejects.toThrow(/absent/);
});

it.fails('fails a test of a cluster that logs an error', { tags: 'long' }, async () => {
  await mountCluster();
  // biome-ignore lint/suspicious/noConsole: the check under test watches the console
  console.error('a planted error');
});

it.fails('fails a test of a cluster that has a control in a live region', { tags: 'long' }, async () => {
  await mountCluster();
  page.getByRole('main').element().setAttribute('aria-live', 'polite');
});
