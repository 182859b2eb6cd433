// Mounts real components on an in-process lab, with the page's styles and fonts. After each test it unmounts them,
// closes the labs and resets the stores. CONTRIBUTING.md has an example.
/// <reference types="@vitest/browser-playwright" />

import type { ReactNode } from 'react';
import { flushSync } from 'react-dom';
import { createRoot, type Root } from 'react-dom/client';
import { toast } from 'sonner';
import { afterEach, expect } from 'vitest';
import { cdp, page, server } from 'vitest/browser';
import { assert } from '#base/assert.ts';
import type { ObservableLab } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { playbackActions } from '../actions/playback-actions';
import { mountAnnouncer } from '../announcer/announcer';
import { replaceHash } from '../browser/address';
import { firstPaint, markFirstPaint } from '../browser/lazy-component';
import { LabProvider } from '../context/lab-context';
import { type ConfigInput, type Page, PageContext } from '../context/page-context';
import { type Product, ProductsContext } from '../context/products';
import { type ScreenSlots, ScreenSlotsContext } from '../context/screen-slots';
import { currentChoices } from '../context/use-narration';
import { ViewControlsContext } from '../context/view-controls';
import { FEATURE_CONTROLS } from '../page/feature-controls';
import { PageToaster } from '../page/page-toaster';
import { useAppearance } from '../page/use-appearance';
import { narrated } from '../playback/narrated';
import { playbackOf } from '../playback/store';
import { lastKeyOf, setMainLab, useRuns } from '../state/runs';
import { setKey } from '../state/selected-key';
import { type UiState, useUiStore } from '../state/ui-store';
import { viewAt } from '../state/view-at';
import { displayedLab, endingIn, useDisplayedLab, useWhatIf } from '../state/what-if';
import { Narration } from '../story/narration';
import { PLACEHOLDER_PRODUCT } from './placeholder-product';
import { resetStores } from './resettable-stores';
import { findClippedTexts, findEscapedTexts, findOverlappingTexts, recordCanvasTexts } from './text-checks';
import '../theme.css';

type Size = readonly [width: number, height: number];

export interface MountOptions {
  /** Default: a new lab with the default settings. */
  readonly lab?: ObservableLab;
  /** The size of the window, which decides the layout. Default: 1366 × 650. */
  readonly window?: Size;
  /** The size of the flex column that holds the component. Default: the whole window. */
  readonly size?: Size;
  /** The user's choices, such as `theme`, `stage`, `selectedKey` and `viewPosition`. The default key is that of the last request. */
  readonly ui?: Partial<UiState>;
  /** Default: one that only has links, so that the top bar and the welcome card have their usual size. */
  readonly products?: readonly Product[];
  /** Computes captions for a component that does not contain the page's narration. */
  readonly isNarrated?: boolean;
  /** Enables animations. By default the browser prefers reduced motion. */
  readonly hasMotion?: boolean;
  /** What a product adds to the screen. Default: nothing. */
  readonly slots?: ScreenSlots;
}

const OVERLAYS = '[role=dialog], [role=menu], [role=tooltip], [data-sonner-toast]';
const MAX_CAPTIONS = 100;
const DEFAULT_PRODUCTS = [PLACEHOLDER_PRODUCT];

const PAGE: Page = {
  watching: false,
  replacing: false,
  takeOver: undefined,
  runAsSimulation: async (config, seed) => setMainLab(await createLab(config, seed)),
  create: async (config, { seed }) => setMainLab(await createLab(config, seed)),
};

const container = document.body.appendChild(Object.assign(document.createElement('div'), { id: 'root' }));
const labs: ObservableLab[] = [];
const renderErrors: unknown[] = [];
let root: Root | undefined;

recordCanvasTexts();
mountAnnouncer();
markFirstPaint();

afterEach(async () => {
  toast.dismiss();
  unmount();
  const { runs, mainLab } = useRuns.getState(); // an Undo replaces the main lab
  await Promise.all(
    [...runs, mainLab, endingIn(useWhatIf.getState())?.lab, ...labs.splice(0)].map((open) => open?.close()),
  );

  resetStores();
  replaceHash('');
  await clearStorage();
  expect(renderErrors.splice(0), 'exceptions that reached an error boundary').toEqual([]);
});

export function unmount(): void {
  root?.unmount();
  root = undefined;
}

async function clearStorage(): Promise<void> {
  localStorage.clear();
  sessionStorage.clear();

  // Deleting a database would fail the transactions that are still running.
  const { indexedDB: databases } = window;
  for (const { name = '' } of await databases.databases()) {
    const database = await resultOf(databases.open(name));
    for (const store of database.objectStoreNames)
      await resultOf(database.transaction(store, 'readwrite').objectStore(store).clear());
    database.close();
  }
}

function resultOf<Result>(request: IDBRequest<Result>): Promise<Result> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

/** Creates a lab that is closed after the test. Its clock advances only while a call is awaited, or after Play. */
export async function createLab(config: ConfigInput = {}, seed = 1): Promise<ObservableLab> {
  const lab = await create(config, { seed });
  labs.push(lab);
  return lab;
}

/** Shows the component in place of the previous one, and returns its lab. */
export async function mount(component: ReactNode, options: MountOptions = {}): Promise<ObservableLab> {
  const { lab = await createLab(), window: windowSize = [1366, 650], size, ui, isNarrated, hasMotion } = options;
  unmount();

  const motion = { name: 'prefers-reduced-motion', value: hasMotion ? 'no-preference' : 'reduce' };
  await cdp().send('Emulation.setEmulatedMedia', { features: [motion] });
  // The pointer stays where the previous test, even of another file, left it. There it can reveal a button or hold a figure.
  await cdp().send('Input.dispatchMouseEvent', { type: 'mouseMoved', x: 0, y: 0 });
  await page.viewport(...windowSize);
  await Promise.all([firstPaint, ...[...document.fonts].map((font) => font.load())]);
  container.style.cssText = 'display: flex; flex-direction: column; position: relative; overflow: hidden';
  if (size !== undefined) Object.assign(container.style, { width: `${size[0]}px`, height: `${size[1]}px` });

  setMainLab(lab);
  // A test that selects a key starts after the welcome screen.
  useUiStore.setState({ ...(ui?.selectedKey !== undefined && { promptDismissed: true }), ...ui });
  const lastKey = lastKeyOf({ commands: lab.commandLog() });
  if (ui?.selectedKey !== undefined) setKey(ui.selectedKey);
  else if (lastKey !== undefined) setKey(lastKey, 'move');
  root = createRoot(container, { onCaughtError: (thrown) => void renderErrors.push(thrown) });
  flushSync(() =>
    root?.render(
      <ScreenSlotsContext value={options.slots ?? {}}>
        <Providers products={options.products ?? DEFAULT_PRODUCTS}>
          {component}
          {isNarrated && <Narration />}
        </Providers>
      </ScreenSlotsContext>,
    ),
  );
  await nextPaint();
  return lab;
}

function Providers({ products, children }: { readonly products: readonly Product[]; readonly children: ReactNode }) {
  const theme = useAppearance();
  const lab = useDisplayedLab();

  return (
    <ViewControlsContext value={FEATURE_CONTROLS}>
      <PageContext value={PAGE}>
        <ProductsContext value={products}>
          {lab !== undefined && <LabProvider lab={lab}>{children}</LabProvider>}
          <PageToaster theme={theme} hasStage />
        </ProductsContext>
      </PageContext>
    </ViewControlsContext>
  );
}

/** A view needs one frame to measure its room, and another to draw in it. */
async function nextPaint(): Promise<void> {
  for (let frame = 0; frame < 3; frame++) await new Promise(requestAnimationFrame);
}

function shownLab(): ObservableLab {
  const lab = displayedLab();
  assert(lab !== undefined, 'a mounted component has a lab');
  return lab;
}

export const narration = () =>
  narrated(playbackOf(shownLab()).state, currentChoices(), viewAt(shownLab(), useUiStore.getState().viewPosition));

/** Does what the player's Next does, and returns the caption. */
export async function nextCaption(): Promise<string> {
  await expect.poll(() => narration().isNarrated, { message: 'nothing is narrated' }).toBe(true);
  await playbackActions(shownLab()).nextBeat();
  await nextPaint();
  return narration().current?.text ?? '';
}

/** Goes from caption to caption, and stops at the first that matches. Returns all that were shown. */
export async function playUntil(wanted: RegExp): Promise<readonly string[]> {
  const captions: string[] = [];
  while (captions.length < MAX_CAPTIONS) {
    const caption = await nextCaption();
    if (wanted.test(caption)) return [...captions, caption];
    if (caption === captions.at(-1) && caption === captions.at(-2)) break;
    captions.push(caption);
  }
  throw new Error(`No caption matches ${wanted}. The captions were:\n${captions.join('\n')}`);
}

/** Lists the texts that overlap, are cut off or leave their box. Dialogs, menus and notifications may cover others. */
export const textProblems = (within: Element = document.body): readonly string[] => [
  ...findOverlappingTexts(within, OVERLAYS).map((pair) => `overlap: ${pair}`),
  ...findClippedTexts(within).map((text) => `cut off: ${text}`),
  ...findEscapedTexts(within).map((text) => `outside its box: ${text}`),
];

/** Saves a picture of the component as `test-results/components/NAME.png`. */
export async function screenshot(name: string): Promise<void> {
  await page.screenshot({ element: container, path: `${server.config.root}/test-results/components/${name}.png` });
}
