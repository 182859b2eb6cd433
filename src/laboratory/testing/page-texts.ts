// Reads what a part of the page shows, and what a screen reader says of it.
import type { DrawnTexts } from './text-checks';

const isRendered = (element: Element): boolean => {
  const { display, visibility } = getComputedStyle(element);
  return display !== 'none' && visibility !== 'hidden' && !element.matches('style, script');
};

function textsOf(node: Node, own: (element: Element) => { texts: (string | null)[]; hasChildren: boolean }): string {
  if (!(node instanceof Element)) return node.textContent ?? '';
  if (!isRendered(node)) return '';

  const { texts, hasChildren } = own(node);
  const children = hasChildren ? [...node.childNodes].map((child) => textsOf(child, own)) : [];
  return ` ${texts.join(' ')} ${children.join('')} `;
}

const tidy = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Includes the texts on canvases. */
export const drawnText = (root: Element): string =>
  tidy(
    textsOf(root, (element) => ({
      texts: (element as DrawnTexts).textBoxes?.map(({ text }) => text) ?? [],
      hasChildren: !element.matches('.sr-only, title'),
    })),
  );

/** Includes names, descriptions and tooltips. */
export const spokenText = (root: Element): string =>
  tidy(
    textsOf(root, (element) => {
      if (element.ariaHidden === 'true') return { texts: [], hasChildren: false };

      const texts = ['aria-label', 'aria-description', 'title'].map((name) => element.getAttribute(name));
      return { texts, hasChildren: !element.matches('[role=img], button[aria-label], [role=treeitem]') };
    }),
  );
