// Lets React keep updating a page that the browser has translated (facebook/react issue 11538).
//
// Chrome's translator replaces text nodes with <font> elements. Firefox's detaches all children of an element, and puts
// them back in the translation's order, with other text in the same nodes. Both merge text nodes and drop some.
// Others replace a text node with a new one. React keeps the nodes that it created, so it would throw, or write to a
// node that is no longer on the page.
//
// This module notes what a translator changes. Just before React touches a translated sentence, it puts the sentence
// back as React left it, and the translator then translates it again. Until a translator acts, it only watches.

import { groupBy } from '#base/collections.ts';

/** A sentence continues through these elements, so a translation can move words into them and out of them. */
const INLINE_TAGS = new Set('A ABBR B BDI BUTTON CODE EM I KBD MARK S SMALL SPAN STRONG SUB SUP TIME'.split(' '));

/** What a translator has changed, as React left it. An entry is deleted when it is put back. */
const originalChildren = new WeakMap<Node, readonly ChildNode[]>();
const originalParents = new WeakMap<Node, Node>();
const originalTexts = new WeakMap<Node, string>();

const isFont = (node: unknown): boolean => node instanceof Element && node.tagName === 'FONT';
const isText = (node: Node): node is Text => node instanceof Text;
const markOf = (node: Node): Element | null => (node instanceof Element ? node.closest('[translate=no]') : null);
const parentOf = (node: Node): Node | null => originalParents.get(node) ?? node.parentNode;
const childrenOf = (node: Node): readonly ChildNode[] => originalChildren.get(node) ?? [...node.childNodes];

/** Call this once, before React renders. */
export function surviveTranslation(): void {
  const root = document.documentElement;
  let isTranslated = false;

  const observer = new MutationObserver((records) => {
    // The page itself never changes its language, and has no <font>.
    if (!isTranslated && (root.lang !== 'en' || records.some(({ addedNodes }) => [...addedNodes].some(isFont)))) {
      isTranslated = true;
      interceptUpdates(observer);
    }
    if (isTranslated) noteChanges(records);
  });
  observer.observe(root, { attributeFilter: ['lang'] });
  observer.observe(document.body, { subtree: true, childList: true, characterDataOldValue: true });
}

/** REQUIRES: none of the records is React's. */
function noteChanges(records: readonly MutationRecord[]): void {
  const translated = new Set<Node>();
  for (const { type, target, oldValue, addedNodes, removedNodes } of records) {
    if (type === 'characterData' && isTranslatable(target.parentNode)) {
      if (!originalTexts.has(target)) originalTexts.set(target, oldValue ?? '');
      translated.add(target.parentNode);
    }
    if (isTranslatable(target) && ([...removedNodes].some(isText) || [...addedNodes].some(isFont)))
      translated.add(target);
  }

  const changesByParent = groupBy(records, ({ target }) => target);
  for (const parent of translated) {
    if (originalChildren.has(parent)) continue;

    const children = childrenBefore(parent, changesByParent.get(parent) ?? []);
    originalChildren.set(parent, children);
    for (const child of children) originalParents.set(child, parent);
  }
}

/** An editor changes its own text nodes, and what is inside a <font> belongs to the translator. */
function isTranslatable(node: Node | null): node is Element {
  if (!(node instanceof Element) || isFont(node) || (node instanceof HTMLElement && node.isContentEditable))
    return false;

  // Firefox translates a marked word with the sentence around it.
  const mark = markOf(node);
  return mark === null || INLINE_TAGS.has(mark.nodeName);
}

function childrenBefore(parent: Node, changes: readonly MutationRecord[]): readonly ChildNode[] {
  const children: Node[] = [...parent.childNodes];
  for (const { previousSibling, addedNodes, removedNodes } of changes.toReversed()) {
    const index = previousSibling === null ? 0 : children.indexOf(previousSibling) + 1;
    children.splice(index, addedNodes.length, ...removedNodes);
  }
  return children as ChildNode[];
}

/** Wraps the methods and setters with which React changes children and text. */
function interceptUpdates(observer: MutationObserver): void {
  let isBypassed = false;

  const intercept = (update: (...given: unknown[]) => unknown) =>
    function (this: Node, ...given: unknown[]): unknown {
      // A translator that is a script of the page comes through here too, and keeps running until its task ends.
      if (!isBypassed && (isFont(this) || isFont(given[0]))) {
        isBypassed = true;
        queueMicrotask(() => {
          isBypassed = false;
        });
      }
      if (isBypassed) return update.apply(this, given);

      noteChanges(observer.takeRecords());
      isBypassed = true;
      try {
        const parent = this.parentNode;
        restoreSentenceOf(this);

        // React writes an element's only text to its current first child, which may have been the translator's.
        const isDiscarded = isText(this) && this.parentNode === null;
        return update.apply((isDiscarded && parent?.firstChild) || this, given);
      } finally {
        isBypassed = false;
        observer.takeRecords();
      }
    };

  for (const name of ['appendChild', 'insertBefore', 'removeChild', 'nodeValue', 'textContent']) {
    const { value, set } = Object.getOwnPropertyDescriptor(Node.prototype, name) ?? {};
    Object.defineProperty(Node.prototype, name, set ? { set: intercept(set) } : { value: intercept(value) });
  }
}

function restoreSentenceOf(node: Node): void {
  const element = isText(node) ? parentOf(node) : node;
  if (element === null || (element.isConnected && !isTranslatable(element))) return;

  // A running counter must not take the words around it back to English.
  const mark = element.isConnected ? markOf(element) : null;
  if (mark !== null) {
    restore(mark);
    return;
  }

  let sentence = element;
  for (let inner: Node | null = element; inner !== null && INLINE_TAGS.has(inner.nodeName);) {
    inner = parentOf(inner);
    if (inner !== null && originalChildren.has(inner)) sentence = inner;
  }
  restore(sentence);
}

function restore(parent: Node): void {
  const children = childrenOf(parent);
  if (originalChildren.delete(parent)) {
    for (const child of [...parent.childNodes]) if (!children.includes(child)) child.remove();

    for (const [i, child] of children.entries()) {
      // A child that is in its place is not moved, because it would lose the focus.
      if (parent.childNodes[i] !== child) parent.insertBefore(child, parent.childNodes[i] ?? null);
      if (originalTexts.has(child)) child.nodeValue = originalTexts.get(child) ?? '';
      originalTexts.delete(child);
      originalParents.delete(child);
    }
  } else if (!INLINE_TAGS.has(parent.nodeName)) return; // its children are sentences of their own

  for (const child of children) if (INLINE_TAGS.has(child.nodeName)) restore(child);
}
