// A seeded visitor: it uses whatever controls the page offers, and checks the page after each action.
import type { Page } from '@playwright/test';
import { pick, type RandomStream, randomStream } from '#base/random.ts';
import type { ExecutorName } from '#simulator/lab/api/lab-api.ts';
import { overlappingTexts } from './layout';
import { advanceTime, stopTime } from './stepped-time';
import { clusterRecord } from './test';

/** None is an address, and none contains the words that `findProblems` looks for. */
const ODD_VALUES = [
  ...['', ' ', '0', '-1', '1', '2', '7', '0.5', '1e9', '1e999', '99999999999999999999', '1,5', '٣'],
  ...['n1', 'cart:alice', '__proto__', 'constructor', 'null', '[]', '{"a":', '["pen","ink"]', '<b>x</b>', '%', '\\'],
  ...['ü😀中', 'שלום', 'W'.repeat(300), 'many short words '.repeat(20)],
];
const KEYS = ['Escape', 'Escape', 'Enter', 'Tab', 'Space', 'ArrowLeft', 'ArrowRight', 'Home', 'End', 'Control+k', '?'];
const LAB_STEPS_MS = [2, 20, 200, 1500];

/** These may cover other text. */
const OVERLAYS =
  'dialog, [role=dialog], [role=menu], [role=tooltip], [data-sonner-toast], [data-floating], .sticky, .cm-tooltip, .cm-gutters';
/** A diagram or a page may need a few more timers to be complete. */
const MAX_EXTRA_ROUNDS = 5;

/** How likely each kind of control is to be chosen. A ring has many links, which all do the same. */
const WEIGHTS = { button: 1, field: 3, select: 1, slider: 1, link: 0.2 };

interface Control {
  /** The control's role and name, with a number if several have the same. */
  readonly label: string;
  readonly kind: keyof typeof WEIGHTS;
  readonly x: number;
  readonly y: number;
}

interface Action {
  readonly text: string;
  readonly perform: () => Promise<unknown>;
}

export class Visitor {
  /** The actions so far, in words. */
  readonly log: string[] = [];
  readonly #page: Page;
  readonly #seed: number;
  readonly #used = new Set<string>();
  readonly #errors: string[] = [];

  constructor(page: Page, seed: number) {
    this.#page = page;
    this.#seed = seed;
  }

  /** Opens `address` in a new context's page, which from then on can reach only the server at `baseUrl`. */
  async open(baseUrl: string, address: string, executor: ExecutorName): Promise<void> {
    const page = this.#page;
    const context = page.context();
    const isForeign = new RegExp(`^(?!\\w+://${new URL(baseUrl).host}/)`);
    await context.route(isForeign, (route) => route.abort());
    await context.routeWebSocket(isForeign, (socket) => socket.close());
    await context.addInitScript(() => Object.assign(window, { open: () => null, print: () => undefined }));
    await stopTime(context);

    // React also logs the exceptions that an error boundary catches.
    page.on('console', (message) => message.type() === 'error' && this.#errors.push(message.text()));
    page.on('pageerror', (error) => this.#errors.push(error.stack ?? error.message));
    page.on('dialog', (dialog) => void dialog.accept());
    page.on('filechooser', () => undefined); // a listener keeps the chooser from opening

    const saving = await page.addInitScript(
      (text) => localStorage.setItem('ringside/demo', text),
      clusterRecord(executor),
    );
    this.log.push(`open ${address} (${executor})`);
    await page.goto(address);
    await saving.dispose();
    await this.#finishAction(0);
  }

  /** Takes `count` actions. Throws at the first problem. */
  async explore(count: number): Promise<void> {
    for (let i = 0; i < count; i++) {
      const random = randomStream(this.#seed, `action ${this.log.length}`);
      const { text, perform } = await this.#chooseAction(random);
      this.log.push(text);
      await perform();
      await this.#finishAction(pick(random, LAB_STEPS_MS));
    }
  }

  async #chooseAction(random: RandomStream): Promise<Action> {
    const page = this.#page;
    const roll = random.integer(1, 100);
    if (roll <= 3) return { text: 'reload', perform: () => page.reload() };
    if (roll <= 8 && (await page.evaluate<boolean>('navigation.canGoBack')))
      return { text: 'go back', perform: () => page.goBack() };
    if (roll <= 14) {
      const down = pick(random, [600, 600, -600]);
      return { text: `scroll by ${down}`, perform: () => page.evaluate(scrollEverything, down) };
    }

    const control = this.#chooseControl(await page.evaluate(findControls));
    if (control !== undefined && roll > 22) return this.#use(control, random);
    const key = control === undefined ? 'Escape' : pick(random, KEYS);
    return { text: `press ${key}`, perform: () => pressKey(page, key) };
  }

  /**
   * Prefers controls that are new to this visit. Each draws its own number, so a change to the page alters a seed's
   * visit only if it adds or removes the chosen control.
   */
  #chooseControl(controls: readonly Control[]): Control | undefined {
    const scored = controls.map((control) => {
      const draw = randomStream(this.#seed, `${this.log.length} ${control.label}`).integer(1, 2 ** 30) / 2 ** 30;
      const weight = (this.#used.has(control.label) ? 1 : 5) * WEIGHTS[control.kind];
      return { control, score: draw ** (1 / weight) };
    });
    return scored.sort((a, b) => b.score - a.score)[0]?.control;
  }

  #use({ label, kind, x, y }: Control, random: RandomStream): Action {
    const { mouse, keyboard } = this.#page;
    this.#used.add(label);
    if (kind === 'button' || kind === 'link') {
      const clickCount = random.chance(0.1) ? 2 : 1;
      const text = `${clickCount === 2 ? 'double-click' : 'click'} ${label}`;
      return { text, perform: () => mouse.click(x, y, { clickCount }) };
    }

    const focus = () =>
      this.#page.evaluate(
        (at) => document.elementFromPoint(at.x, at.y)?.closest<HTMLElement>('select, input, [role=slider]')?.focus(),
        { x, y },
      );
    if (kind !== 'field') {
      const key = pick(random, ['Home', 'End', 'ArrowDown', 'ArrowUp']);
      return { text: `press ${key} in ${label}`, perform: () => focus().then(() => keyboard.press(key)) };
    }

    const value = pick(random, ODD_VALUES);
    const submits = random.chance(0.6);
    const type = async (): Promise<void> => {
      await mouse.click(x, y);
      await keyboard.press('ControlOrMeta+a');
      await (value === '' ? keyboard.press('Delete') : keyboard.insertText(value));
      if (submits) await keyboard.press('Enter');
    };
    return { text: `type ${JSON.stringify(value)}${submits ? ' and Enter' : ''} in ${label}`, perform: type };
  }

  async #finishAction(labMs: number): Promise<void> {
    let problems: readonly string[] = [];
    for (let round = 0; round <= MAX_EXTRA_ROUNDS; round++) {
      const hasSettled = await this.#advance(round === 0 ? labMs : 0);
      if (!hasSettled) this.log.push('(the page is still working, so a second visit may differ from here)');
      problems = [...this.#errors.map((error) => `exception: ${error}`), ...(await findProblems(this.#page))];
      if (problems.length === 0) return;
      if (this.#errors.length > 0) break;
    }
    throw new Error(problems.join('\n'));
  }

  async #advance(labMs: number): Promise<boolean> {
    try {
      await this.#page.locator('#shell').waitFor({ state: 'detached' }); // the placeholder, shown during start-up
      return await advanceTime(this.#page, labMs);
    } catch (thrown) {
      if (!String(thrown).includes('Execution context was destroyed')) throw thrown;
      await this.#page.waitForLoadState(); // the page has reloaded itself
      return this.#advance(labMs);
    }
  }
}

/** Tab may have focused a link that leaves the page, which Enter would follow. */
async function pressKey(page: Page, key: string): Promise<void> {
  await page.evaluate(() => {
    const link = document.activeElement;
    if (link instanceof HTMLAnchorElement && (link.origin !== location.origin || link.target !== '')) link.blur();
  });
  await page.keyboard.press(key);
}

async function findProblems(page: Page): Promise<readonly string[]> {
  const overlaps = await overlappingTexts(page, 'body', OVERLAYS);
  const { text, isBlank } = await page.evaluate(() => {
    // biome-ignore lint/performance/useDomNodeTextContent: only rendered text counts
    const textOf = (selector: string) => document.querySelector<HTMLElement>(selector)?.innerText.trim();
    const content = textOf('main') ?? textOf('#root') ?? '';
    return { text: textOf('body') ?? '', isBlank: content === '' || content === 'Loading the page…' };
  });

  // A coding exercise and the conflict debugger discuss JavaScript, in which `undefined` is an ordinary word.
  const isAboutCode = /#(code=|debug-conflict)/.test(page.url());
  const badWord = isAboutCode ? /NaN|\[object Object\]/ : /NaN|undefined|\[object Object\]/;
  const badLines = text.split('\n').filter((line) => badWord.test(line));
  return [
    ...(isBlank ? ['blank page'] : []),
    ...badLines.map((line) => `bad text: ${line}`),
    ...overlaps.map((pair) => `overlapping text: ${pair}`),
  ];
}

/** Runs in the page. Returns the enabled controls that the pointer can reach, except links that leave the page. */
function findControls(): readonly Control[] {
  const FIELD = 'textarea, [contenteditable=true], input:not([type=checkbox], [type=radio], [type=range], [type=file])';
  const ROLES = ['button', 'tab', 'radio', 'switch', 'option', 'slider'].map((role) => `[role=${role}]`).join();
  const CONTROL = `button, a[href], summary, select, input, ${FIELD}, ${ROLES}, [role^=menuitem], label:has(input.sr-only), [data-node], [data-link], canvas`;

  const kindOf = (element: Element): Control['kind'] => {
    if (element.matches(FIELD)) return 'field';
    if (element.matches('[data-link]')) return 'link';
    if (element.matches('select')) return 'select';
    return element.matches('[type=range], [role=slider]') ? 'slider' : 'button';
  };
  const nameOf = (element: Element): string => {
    const own = ['aria-label', 'data-node', 'data-link'].map((name) => element.getAttribute(name)).find(Boolean);
    const text = own ?? ((element.closest('label') ?? element).textContent || element.getAttribute('title')) ?? '';
    return text
      .replace(/\d+ \w+ \d{4}, [\d:]+/, 'DATE')
      .trim()
      .replace(/\s+/g, ' ')
      .slice(0, 40);
  };

  const counts = new Map<string, number>();
  return [...document.querySelectorAll(CONTROL)].flatMap((element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    const hit = document.elementFromPoint(x, y);
    if (!element.contains(hit) || element.matches(':disabled, [aria-disabled=true]')) return [];
    const link = hit?.closest('a');
    if (link && (link.origin !== location.origin || link.target !== '')) return [];

    const name = `${element.getAttribute('role') ?? element.localName} “${nameOf(element)}”`;
    const count = (counts.get(name) ?? 0) + 1;
    counts.set(name, count);
    return [{ label: count === 1 ? name : `${name} (${count})`, kind: kindOf(element), x, y }];
  });
}

/** Runs in the page. Scrolls each panel that a user could scroll. */
function scrollEverything(down: number): void {
  for (const element of document.querySelectorAll('html, body *')) {
    const canScroll = element.scrollHeight > element.clientHeight;
    if (canScroll && (element.matches('html') || /auto|scroll/.test(getComputedStyle(element).overflowY)))
      element.scrollBy({ top: down, behavior: 'instant' });
  }
}
