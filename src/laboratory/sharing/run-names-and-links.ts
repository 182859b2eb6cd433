// Default names, file names and share links for runs.

import { thrownMessage } from '#base/lab-error.ts';
import { loopbackWarning } from '#base/loopback-warning.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import { encodeRunLink } from '#simulator/lab/runs/run-link.ts';
import { pageUrl } from '../browser/address';
import { toFileName } from '../format/file-name';

/** Formats a date as `18 Dec 2026, 16:45`. */
export const dateText = (epochMs: number): string =>
  new Date(epochMs).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' });

export const defaultRunName = (): string => `Run of ${dateText(Date.now())}`;

export const runFileName = (name: string): string => `${toFileName(name, 'run')}.json`;

export interface RunLink {
  /** Undefined if the link could not be built. */
  readonly address: string | undefined;
  /** A warning about the link, or the reason why no link could be built. */
  readonly note: string | undefined;
}

/** Some email and chat clients truncate longer URLs. */
const MAX_SAFE_URL_LENGTH = 2000;

/** Builds a share link based on the page's own URL. */
export const runLink = (run: Run): RunLink => buildShareLink(() => encodeRunLink(run));

export function buildShareLink(part: () => string): RunLink {
  try {
    const address = pageUrl(`#${part()}`);
    return { address, note: linkWarning(address) };
  } catch (thrown) {
    return { address: undefined, note: thrownMessage(thrown) };
  }
}

/** Returns a warning if the page is served from a loopback address, which others cannot open. */
export const localhostWarning = (): string | undefined => loopbackWarning(new URL(pageUrl()).hostname);

function linkWarning(address: string): string | undefined {
  const warning = localhostWarning();
  if (warning !== undefined) return `${warning} Share the file instead.`;
  if (address.length > MAX_SAFE_URL_LENGTH)
    return `The link has ${address.length.toLocaleString('en')} characters, and some programs truncate links after ${MAX_SAFE_URL_LENGTH.toLocaleString('en')}. Share the file to avoid this.`;
  return undefined;
}
