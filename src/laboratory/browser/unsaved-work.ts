// Makes the browser ask before it closes the tab, for as long as any work could not be saved.

const owners = new Set<string>();

const askFirst = (event: Event): void => event.preventDefault();

/** The listener exists only while it is needed, because it keeps the page out of Firefox's back-forward cache. */
export function setUnsaved(owner: string, isUnsaved: boolean): void {
  if (isUnsaved) owners.add(owner);
  else owners.delete(owner);

  if (owners.size > 0) globalThis.window?.addEventListener('beforeunload', askFirst);
  else globalThis.window?.removeEventListener('beforeunload', askFirst);
}
