// Serves the built page and prints its URL, for `npm start` and the installed command. This is plain JavaScript because
// `npm start` runs it before anything is compiled.
import { parseArgs } from 'node:util';

export const DEFAULT_PORT = 4173;

/** @param {string} text */
export const isPort = (text) => /^\d+$/.test(text) && Number(text) < 65536;

const PAGE_TITLE = '<title>Ringside · ';
const TITLE_WITHIN_CHARACTERS = 4096;
const RESPONSE_TIMEOUT_MS = 3000;

export const PAGE_ARGUMENTS = '[--port N] [--open]';

/**
 * Parses the options of `npm start`, which runs before Commander is installed.
 * @param {string[]} args
 * @returns {{ port: number | undefined, open: boolean } | undefined} undefined if the arguments do not match PAGE_ARGUMENTS
 */
export function pageOptions(args) {
  try {
    const { values } = parseArgs({
      args,
      options: { port: { type: 'string' }, open: { type: 'boolean', default: false } },
    });
    if (values.port === undefined) return { port: undefined, open: values.open };
    return isPort(values.port) ? { port: Number(values.port), open: values.open } : undefined;
  } catch {
    return undefined; // unknown option
  }
}

/**
 * Serves until SIGINT or SIGTERM. Without `options.port` it uses only `defaultPort`, because the browser has the user's
 * work under that port. Rejects if no port is available, unless Ringside already runs on the default one.
 * @param {string} folder
 * @param {{ port?: number | undefined, open?: boolean }} options
 */
export async function servePage(folder, options, defaultPort = DEFAULT_PORT) {
  // Lazy, because `npm start` loads page.mjs before installing packages.
  const { serve, PortUnavailableError } = await import('./serve.mjs');
  const isPortFixed = options.port === undefined;
  let address = addressOf(defaultPort);

  try {
    const { port, close } = await serve(folder, options.port ?? defaultPort, undefined, { isPortFixed });
    address = addressOf(port);
    console.log(`\nRingside is ready: ${address}\nStop it with Ctrl-C.`);
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, close);
  } catch (thrown) {
    if (!(thrown instanceof PortUnavailableError)) throw thrown;
    if (!(await servesRingside(address)))
      throw new Error(
        `${thrown.message} A browser keeps saved work apart for each port, so what you saved under ${defaultPort} is not visible under another.`,
      );
    console.log(`Ringside already runs at ${address}\nUse that page, or stop that server and start again.`);
  }

  if (options.open) void openInBrowser(address);
}

/** @param {number} port */
const addressOf = (port) => `http://localhost:${port}/`;

/**
 * Reads only the start of the page, and follows no redirect.
 * @param {string} address
 */
async function servesRingside(address) {
  try {
    const { body } = await fetch(address, { redirect: 'error', signal: AbortSignal.timeout(RESPONSE_TIMEOUT_MS) });
    let start = '';
    for await (const text of body?.pipeThrough(new TextDecoderStream()) ?? []) {
      start += text;
      if (start.length >= TITLE_WITHIN_CHARACTERS) break;
    }
    return start.includes(PAGE_TITLE);
  } catch {
    return false; // the other program sends no page
  }
}

/**
 * Prints a note if that fails.
 * @param {string} address
 */
export async function openInBrowser(address) {
  const onFailure = () => console.log('No browser could be opened: open the address yourself.');
  const { default: open } = await import('open');
  await open(address).then((opener) => opener.on('exit', (code) => code !== 0 && onFailure()), onFailure);
}
