// Serves the built page and prints its URL, for `npm start` and the installed command. This is plain JavaScript because
// `npm start` runs it before anything is compiled.
import { parseArgs } from 'node:util';

export const DEFAULT_PORT = 4173;

/** @param {string} text */
export const isPort = (text) => /^\d+$/.test(text) && Number(text) < 65536;

export const PAGE_ARGUMENTS = '[--port N] [--open]';

/**
 * Parses the options of `npm start`, which runs before Commander is installed.
 * @param {string[]} args
 * @returns {{ port: number, open: boolean } | undefined} undefined if the arguments do not match PAGE_ARGUMENTS
 */
export function pageOptions(args) {
  try {
    const { values } = parseArgs({
      args,
      options: { port: { type: 'string', default: String(DEFAULT_PORT) }, open: { type: 'boolean', default: false } },
    });
    return isPort(values.port) ? { port: Number(values.port), open: values.open } : undefined;
  } catch {
    return undefined; // unknown option
  }
}

/**
 * Serves until SIGINT or SIGTERM. Rejects if no port is available.
 * @param {string} folder
 * @param {{ port: number, open?: boolean }} options
 */
export async function servePage(folder, options) {
  const { serve } = await import('./serve.mjs'); // lazy, because `npm start` loads page.mjs before installing packages
  const { port, close } = await serve(folder, options.port);
  const address = `http://localhost:${port}/`;
  console.log(`\nRingside is ready: ${address}\nStop it with Ctrl-C.`);
  for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, close);
  if (options.open) void openInBrowser(address);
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
