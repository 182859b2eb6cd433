// Default names, file names and share links for runs.
import { thrownMessage } from '../../../base/lab-error';
import type { Run } from '../../../lab/runs/run-file';
import { encodeLessonLink, encodeRunLink } from '../../../lab/runs/run-link';
import { toFileName } from '../../format/file-name';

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
export const runLink = (run: Run, location: Location): RunLink => buildShareLink(() => encodeRunLink(run), location);

export const lessonLink = (text: string, location: Location): RunLink =>
  buildShareLink(() => encodeLessonLink(text), location);

function buildShareLink(part: () => string, { origin, pathname, hostname }: Location): RunLink {
  try {
    const address = `${origin}${pathname}#${part()}`;
    return { address, note: linkWarning(address, hostname) };
  } catch (thrown) {
    return { address: undefined, note: thrownMessage(thrown) };
  }
}

/** Returns a warning if the page is served from a loopback address, which others cannot open. */
export const localhostWarning = ({ hostname }: Pick<Location, 'hostname'>): string | undefined =>
  /^(localhost|.*\.localhost|127\.[\d.]+|\[::1\])$/.test(hostname)
    ? `Only this computer can open the link, because the page is served at ${hostname}.`
    : undefined;

function linkWarning(address: string, hostname: string): string | undefined {
  const warning = localhostWarning({ hostname });
  if (warning !== undefined) return `${warning} Share the file instead.`;
  if (address.length > MAX_SAFE_URL_LENGTH)
    return `The link has ${address.length.toLocaleString('en')} characters, and some programs truncate links after ${MAX_SAFE_URL_LENGTH.toLocaleString('en')}. Share the file to avoid this.`;
  return undefined;
}
