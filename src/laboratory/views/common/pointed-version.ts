// Lights up a version in every picture while the pointer or the focus is on one of its drawings.
// It works on the DOM, so that pointing renders nothing.

let lit: readonly Element[] = [];

function lightUp({ target }: Event): void {
  const element = target instanceof Element ? target : undefined;
  const drawing = element?.closest('[data-version]') ?? element?.closest('button')?.querySelector('[data-version]');
  const id = drawing?.getAttribute('data-version');
  // Two runs side by side have versions with the same ids.
  const scope = drawing?.closest('[data-cluster]') ?? document;

  for (const each of lit) each.removeAttribute('data-lit');
  lit = id ? [...scope.querySelectorAll(`[data-version="${CSS.escape(id)}"]`)] : [];
  for (const each of lit) each.setAttribute('data-lit', '');
}

/** A second call adds nothing. */
export function lightUpPointedVersions(): void {
  for (const type of ['pointerover', 'focusin']) document.addEventListener(type, lightUp);
}
