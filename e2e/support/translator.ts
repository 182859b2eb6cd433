// Imitates the page translators of Chrome and Firefox, which cannot run without their servers and models.
import type { Locator, Page } from '@playwright/test';
import { expect } from './test';

/**
 * `widget` works like Chrome's translator, but is a script of the page, and does not change the page's language.
 * `replacer` puts new text nodes in place of the old ones, without <font> elements.
 */
export type Translator = 'chrome' | 'firefox' | 'widget' | 'replacer';

/** Translates every page that is loaded from now on. A browser's translator does not share the page's prototypes. */
export async function translatePages(page: Page, translator: Translator): Promise<void> {
  const session = await page.context().newCDPSession(page);
  await session.send('Page.enable');
  await session.send('Page.addScriptToEvaluateOnNewDocument', {
    source: `(${imitate})('${translator}')`,
    ...(translator !== 'widget' && { worldName: 'translator' }),
  });
}

/**
 * Runs in the page. It merges neighbouring text nodes, replaces them, reverses the parts of a sentence, and adds 30 % of
 * filler. The label of a control is widened instead, so that tests can find it by name.
 */
function imitate(translator: Translator): void {
  const DELAY_MS = 150;
  const translations = new WeakMap<Node, string>();

  const isNew = (node: Node): node is Text =>
    node instanceof Text && node.data.trim() !== '' && translations.get(node) !== node.data;

  const piecesOf = (element: Element): (Node | Text[])[] => {
    const pieces: (Node | Text[])[] = [];
    for (const child of element.childNodes) {
      const last = pieces.at(-1);
      if (!(child instanceof Text)) pieces.push(child);
      else if (Array.isArray(last)) last.push(child);
      else pieces.push([child]);
    }
    return pieces;
  };

  const translate = (element: HTMLElement | SVGElement): void => {
    const isControl = element.closest('button, a, label, summary, [role^=menuitem], [role=option]') !== null;
    const pieces = piecesOf(element);
    const reusable = pieces.filter(Array.isArray).flat();
    if (isControl) element.style.letterSpacing = '0.15em';
    else if (element.tagName === 'P') pieces.reverse();

    const texts = pieces.map((piece) => Array.isArray(piece) && piece.map(({ data }) => data).join(''));
    const translated = pieces.map((piece, i) => {
      const text = texts[i];
      if (typeof text !== 'string') return piece as Node;

      const filler = isControl || text.includes('~') ? '' : ' ~~~~~'.repeat(Math.round((0.3 * text.length) / 6));
      const node = (translator === 'firefox' && reusable.shift()) || new Text();
      node.data = text + filler;
      translations.set(node, node.data);
      if (translator === 'firefox' || translator === 'replacer') return node;

      const [outer, inner] = [document.createElement('font'), document.createElement('font')];
      outer.appendChild(inner).appendChild(node);
      return outer;
    });

    // Only Firefox detaches the elements that keep their place.
    for (const child of [...element.childNodes])
      if (translator === 'firefox' || !translated.includes(child)) element.removeChild(child);
    for (const [i, node] of translated.entries())
      if (element.childNodes[i] !== node) element.insertBefore(node, element.childNodes[i] ?? null);
  };

  const isReached = (element: Element): element is HTMLElement | SVGElement =>
    (element instanceof HTMLElement || translator === 'firefox') && element.closest('[translate=no]') === null;

  setInterval(() => {
    if (translator !== 'widget') document.documentElement.lang = 'xx';
    for (const element of document.querySelectorAll('body :not(script, style, font, code, textarea, option)'))
      if (isReached(element) && [...element.childNodes].some(isNew)) translate(element);
  }, DELAY_MS);
}

interface Fiber {
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly stateNode: unknown;
  readonly memoizedProps: string | { readonly children?: unknown } | null;
}

/** Runs in the page. Compares each element's text with React's own record of it, whatever the order of its words. */
function findOutdatedTexts(): { readonly translated: number; readonly outdated: readonly string[] } {
  const outdated: string[] = [];
  const lettersOf = (text: string) => [...text.replace(/[\s~]/g, '')].sort().join('');

  const textOf = ({ child, stateNode, memoizedProps }: Fiber): string => {
    if (stateNode instanceof Text) return String(memoizedProps);

    const isElement = stateNode instanceof Element;
    const own = isElement ? Object(memoizedProps).children : undefined;
    let text = typeof own === 'string' || typeof own === 'number' ? String(own) : '';
    for (let each = child; each !== null; each = each.sibling) text += textOf(each);

    if (isElement && text === '') return stateNode.textContent; // a text area, or a library's own elements
    if (isElement && lettersOf(text) !== lettersOf(stateNode.textContent))
      outdated.push(`“${stateNode.textContent.slice(0, 200)}” should be “${text.slice(0, 200)}”`);
    if (Object(stateNode).containerInfo !== undefined) return ''; // a portal
    return isElement ? stateNode.textContent : text;
  };

  const container = Object.entries(document.querySelector('#root') ?? {}).find(([name]) => /^__reactCont/.test(name));
  textOf(Object(container?.[1]).stateNode.current);
  return { translated: document.body.textContent.split('~').length - 1, outdated };
}

/** Expects that the page has been translated, that no part of it has failed, and that it shows what React rendered. */
export async function expectCurrentTranslation(page: Page): Promise<void> {
  await expect.poll(async () => (await page.evaluate(findOutdatedTexts)).translated).toBeGreaterThan(0);
  expect((await page.evaluate(findOutdatedTexts)).outdated).toEqual([]);
}

/**
 * Expects that `part` shows some of the `data`, and only where no translator changes it. Firefox's rule is the strictest:
 * it translates SVG text, and also a marked inline element that has bare text beside it. Sentences are not examined.
 */
export async function expectProtectedData(part: Locator, data: RegExp): Promise<void> {
  const findData = (roots: Element[], pattern: RegExp) => {
    const ownText = ({ childNodes }: Node) =>
      [...childNodes].map((child) => (child instanceof Text ? child.data : '')).join('');

    const isProtected = (element: Element | null): boolean => {
      const mark = element?.closest('[translate=no]');
      if (!mark?.parentElement) return false;

      const isInline = mark instanceof HTMLElement && getComputedStyle(mark).display === 'inline';
      return !isInline || ownText(mark.parentElement).trim() === '' || isProtected(mark.parentElement);
    };

    return roots
      .flatMap((root) => [root, ...root.querySelectorAll('*')])
      .filter((each) => pattern.test(ownText(each).trim()) && !each.closest('.sr-only, title, [data-part=headline]'))
      .filter((each) => each.checkVisibility())
      .map((each) => (isProtected(each) ? 'protected' : ownText(each)));
  };

  await expect.poll(async () => [...new Set(await part.evaluateAll(findData, data))]).toEqual(['protected']);
}
