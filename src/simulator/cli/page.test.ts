// Tests the options of `npm start` and the installed command, and a busy port. End-to-end tests cover serving the page.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { pageOptions, servePage } from './page.mjs';

test('pageOptions parses --port and --open', () => {
  expect(pageOptions([])).toEqual({ port: undefined, open: false });
  expect(pageOptions(['--port', '0', '--open'])).toEqual({ port: 0, open: true });
  expect(pageOptions(['--port=65535'])).toEqual({ port: 65535, open: false });
});

test.each([
  ['--port', '65536'],
  ['--port', '-1'],
  ['--port', ''],
  ['--port', '1e3'],
  ['--port'],
  ['--prot', '8080'],
  ['8080'],
])('pageOptions rejects %s %s', (...args) => {
  expect(pageOptions(args.filter((word) => word !== undefined))).toBeUndefined();
});

describe('a busy port', () => {
  /** Occupies a free port, which then stands for the default one. Returns a function that starts the page. */
  async function occupy(respond: RequestListener) {
    const other = createServer(respond).listen(0, '127.0.0.1');
    await once(other, 'listening');
    const { port } = other.address() as AddressInfo;
    const log = vi.spyOn(console, 'log').mockReturnValue();
    const onSignal = vi.spyOn(process, 'on');
    onTestFinished(() => {
      for (const [signal, close] of onSignal.mock.calls.filter(([event]) => /^SIG/.test(String(event)))) {
        process.off(signal, close);
        close();
      }
      vi.restoreAllMocks();
      other.close();
      other.closeAllConnections();
    });

    const start = async (options: { port?: number }): Promise<string> => {
      await servePage('public', options, port);
      return log.mock.calls.join('\n');
    };
    return { port, start };
  }

  const ringside: RequestListener = (_request, response) => void response.end(readFileSync('index.html'));

  test('on which Ringside runs is named, and no second server starts', async () => {
    const { port, start } = await occupy(ringside);
    const said = await start({});

    expect(said).toContain(`Ringside already runs at http://localhost:${port}/`);
    expect(said).not.toContain('is ready');
  });

  test.each<[string, RequestListener]>([
    ['serves another page', (_request, response) => void response.end('<title>Ringside tickets</title>')],
    ['closes the connection', (request) => void request.socket.destroy()],
    [
      'redirects to Ringside',
      (request, response) =>
        request.url === '/' ? void response.writeHead(302, { Location: '/lab/' }).end() : ringside(request, response),
    ],
  ])('whose program %s is an error that says what another port means', async (_, respond) => {
    const { port, start } = await occupy(respond);

    await expect(start({})).rejects.toThrow(new RegExp(`^Port ${port} is in use.*--port.*saved work`, 's'));
  });

  test('is skipped if --port names it', async () => {
    const { port, start } = await occupy(ringside);

    expect(await start({ port })).toMatch(new RegExp(`Port ${port} is in use; trying .*Ringside is ready`, 's'));
  });
});
