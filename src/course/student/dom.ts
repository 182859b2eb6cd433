// DOM helpers. All text is set through `textContent`, so it is never parsed as markup.
import { assert } from '#base/assert.ts';

export function requireElement<Type extends HTMLElement = HTMLElement>(id: string): Type {
  const found = document.querySelector<Type>(`#${id}`);
  assert(found !== null, `join.html has #${id}`);
  return found;
}

/** Skips the update if the text is unchanged, so that screen readers do not repeat it and its translation stays. */
export const setText = (id: string, text: string): void =>
  setChildren(id, text, () => (text === '' ? [] : [new Text(text)]));

export const newElement = <Tag extends keyof HTMLElementTagNameMap>(tag: Tag, text = ''): HTMLElementTagNameMap[Tag] =>
  Object.assign(document.createElement(tag), { textContent: text });

export const createButton = (text: string, onclick: () => void): HTMLButtonElement =>
  Object.assign(newElement('button', text), { type: 'button', onclick });

const rendered = new Map<string, string>();

/** Rebuilds the children only if `data` has changed, because replacing a button loses focus and cancels a tap. */
export function setChildren(id: string, data: unknown, build: () => readonly Node[]): void {
  const key = JSON.stringify(data);
  if (rendered.get(id) !== key) requireElement(id).replaceChildren(...build());
  rendered.set(id, key);
}
