// Recovers an embed after a redeploy has removed the chunks of its build, by reloading it at the same place.
import { currentHash, currentUrl, entryState, reloadPage, writeEntry } from './address';
import { IS_EMBED } from './embedding';

export interface EmbedPlace {
  readonly hash: string;
  /** The index of a lesson's step. The hash of a custom lesson does not include it. */
  readonly step?: number | undefined;
}

let place: EmbedPlace | undefined;
let hasUserInput = false;

if (IS_EMBED) {
  place = { hash: currentHash() };
  const recordInput = (): void => {
    hasUserInput = true;
  };
  for (const type of ['click', 'keydown']) window.addEventListener(type, recordInput, { capture: true, once: true });
}

/** Sets where a reload resumes. The address is not enough, because it has no hash while a branch is shown. */
export function setEmbedPlace(current: EmbedPlace): void {
  place = current;
}

/** The lesson step at which the embed was reloaded, if it was. */
export function reloadedStep(): number | undefined {
  const { embedStep } = entryState();
  return typeof embedStep === 'number' ? embedStep : undefined;
}

/** The id of a page's build; undefined on the development server. */
export const buildOf = (page: Document): string | undefined =>
  page.querySelector<HTMLMetaElement>('meta[name=ringside-build]')?.content;

/** Resolves to the id of the server's build if it differs from this page's. */
export async function findNewBuild(): Promise<string | undefined> {
  try {
    const response = await fetch(currentUrl(), { cache: 'no-cache' });
    const build = buildOf(new DOMParser().parseFromString(await response.text(), 'text/html'));
    return build === buildOf(document) ? undefined : build;
  } catch {
    return undefined; // the server is unreachable, so a reload would only show the browser's error page
  }
}

/** True if there is no work to lose. Only once per build, because a cache may keep serving the old page. */
export const canReloadUnasked = (build: string): boolean => !hasUserInput && entryState().reloadedFor !== build;

export function reloadEmbed(build: string): void {
  const hash = currentHash() || (place?.hash ?? '');
  writeEntry('replace', { hash, state: { reloadedFor: build, embedStep: place?.step } });
  reloadPage();
}
