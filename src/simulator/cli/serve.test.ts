// Tests the static server: MIME types, caching, redirects and path traversal.
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, request, Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { BROWSER_BLOCKED_PORTS, serve } from './serve.mjs';

const unconnected = {
  dispatch: () => {
    throw new Error('This test connects to nothing.');
  },
};

const parent = mkdtempSync(join(tmpdir(), 'serve-'));
let server: Awaited<ReturnType<typeof serve>>;

beforeAll(async () => {
  mkdirSync(join(parent, 'site/assets'), { recursive: true });
  writeFileSync(join(parent, 'secret.txt'), 'secret');
  writeFileSync(join(parent, 'site/index.html'), '<p>page</p>');
  writeFileSync(join(parent, 'site/assets/a-1.js'), 'export {};');
  mkdirSync(join(parent, 'site/course/week-1'), { recursive: true });
  writeFileSync(join(parent, 'site/course/week-1/index.html'), '<p>another page</p>');
  server = await serve(join(parent, 'site'), 0);
});

afterAll(() => {
  server.close();
  rmSync(parent, { recursive: true, force: true });
});

interface Answer {
  status: number | undefined;
  headers: NodeJS.Dict<string | string[]>;
  body: string;
}

/** Sends the path verbatim; fetch would normalise it first. */
function get(path: string, method = 'GET', headers: Record<string, string> = {}, host = '127.0.0.1'): Promise<Answer> {
  return new Promise((resolve, reject) => {
    const asked = request({ host, port: server.port, path, method, headers }, (response) => {
      let body = '';
      response.setEncoding('utf8').on('data', (text) => {
        body += text;
      });
      response.on('end', () => resolve({ status: response.statusCode, headers: response.headers, body }));
    });
    asked.on('error', reject).end();
  });
}

test('the server makes browsers revalidate the page and cache hashed assets as immutable', async () => {
  const page = await get('/');
  expect(page).toMatchObject({ status: 200, body: '<p>page</p>' });
  expect(page.headers).toMatchObject({ 'content-type': 'text/html; charset=utf-8', 'cache-control': 'no-cache' });
  expect((await get('/', 'GET', { 'if-none-match': String(page.headers.etag) })).status).toBe(304);
  expect((await get('/assets/a-1.js')).headers).toMatchObject({
    'content-type': 'text/javascript; charset=utf-8',
    'cache-control': 'public, max-age=31536000, immutable',
  });
});

test('the server redirects to the page’s canonical URL so that relative asset paths resolve', async () => {
  const redirectTarget = async (path: string) => {
    const { status, headers } = await get(path);
    expect(status).toBe(302);
    return new URL(String(headers.location), `http://localhost${path}`).href;
  };
  expect(await redirectTarget('/some')).toBe('http://localhost/');
  expect(await redirectTarget('/some/deep/view?x=1')).toBe('http://localhost/?x=1');
  expect(await redirectTarget('/some/deep/')).toBe('http://localhost/');
  expect(await redirectTarget('/a%2Fb/c')).toBe('http://localhost/');
  expect(await redirectTarget('/course/week-1?x=1')).toBe('http://localhost/course/week-1/?x=1');
  expect(await redirectTarget('/%23run=1a-b_c')).toBe('http://localhost/#run=1a-b_c');
  expect(await redirectTarget(`/%23run=1${'a'.repeat(2000)}`)).toBe(`http://localhost/#run=1${'a'.repeat(2000)}`);
  expect(await redirectTarget('/index.html/behind')).toBe('http://localhost/');
  expect(await redirectTarget('/course/%2523run%253D1abc')).toBe('http://localhost/#run%253D1abc');
  expect((await get('/course/week-1/')).body).toBe('<p>another page</p>');
});

test('the server returns 404 for a missing asset or a missing index.html', async () => {
  expect((await get('/assets/gone.js')).status).toBe(404);
  rmSync(join(parent, 'site/index.html'));
  expect((await get('/')).status).toBe(404);
  writeFileSync(join(parent, 'site/index.html'), '<p>page</p>');
  expect((await get('/', 'HEAD')).body).toBe('');
  expect((await get('/', 'POST')).status).toBe(405);
});

test('a malformed Range header or URL does not stop the server', async () => {
  expect(await get('/', 'GET', { range: 'bytes=5-2' })).toMatchObject({ status: 200, body: '<p>page</p>' });
  expect((await get('/%ff')).status).toBe(400);
});

test.each([
  '/../secret.txt',
  '/..%2fsecret.txt',
  '/%2e%2e/secret.txt',
  '/assets/..%5c..%5c..%5csecret.txt',
  '/%00',
  '/%ff',
])('the path %s cannot reach files outside the served folder', async (path) => {
  expect((await get(path)).body).not.toBe('secret');
});

/** Starts a server on an unavailable port; returns the port it chose and its log output. */
async function serveAnyway(port: number): Promise<{ port: number; said: unknown[] }> {
  const log = vi.spyOn(console, 'log').mockImplementation(() => undefined);
  try {
    const second = await serve(parent, port);
    second.close();
    return { port: second.port, said: log.mock.calls.flat() };
  } finally {
    log.mockRestore();
  }
}

test('the server reports a port in use and takes the next one', async () => {
  const { port, said } = await serveAnyway(server.port);
  expect(port).toBeGreaterThan(server.port);
  expect(said[0]).toBe(`Port ${server.port} is in use; trying ${server.port + 1}.`);
  expect(said.at(-1)).toContain(`saved under port ${server.port} is not visible under ${port}`);
  expect(said.at(-1)).toContain(`To get it back, free port ${server.port}`);
});

const ownAddresses = Object.values(networkInterfaces()).flatMap((each) => each?.map(({ address }) => address));
const hasIpv6 = ownAddresses.includes('::1');

test.for(['127.0.0.1', '0.0.0.0', ...(hasIpv6 ? ['::1', '::'] : [])])(
  'the server skips a port that another server uses on %s',
  async (host) => {
    const other = createServer((_request, response) => void response.end('not the page'));
    const otherPort = await new Promise<number>((resolve) => {
      other.listen(0, host, () => resolve((other.address() as AddressInfo).port));
    });
    const listen = vi.spyOn(Server.prototype, 'listen');
    onTestFinished(() => listen.mockRestore());

    expect((await serveAnyway(otherPort)).port).toBeGreaterThan(otherPort);
    // On macOS and Windows, an attempt could succeed.
    expect(listen).not.toHaveBeenCalledWith(expect.objectContaining({ port: otherPort }));
    other.close();
  },
);

test('the server listens on both IPv4 and IPv6 loopback', async () => {
  for (const host of ['127.0.0.1', ...(hasIpv6 ? ['::1'] : [])]) {
    expect((await get('/', 'GET', {}, host)).body).toBe('<p>page</p>');
  }
});

test('the server skips a port that browsers block', async () => {
  expect((await serveAnyway(4190)).said[0]).toBe('Port 4190 is blocked by browsers; trying 4191.');
  // Node's fetch applies the same port blocklist before it connects. This dispatcher never opens a connection.
  const isPortBlocked = (port: number) =>
    fetch(`http://localhost:${port}/`, { dispatcher: unconnected } as RequestInit).catch(
      (thrown: TypeError) => (thrown.cause as Error).message === 'bad port',
    );
  for (const port of BROWSER_BLOCKED_PORTS) {
    expect(await isPortBlocked(port), String(port)).toBe(true);
    if (!BROWSER_BLOCKED_PORTS.includes(port + 1)) expect(await isPortBlocked(port + 1), String(port + 1)).toBe(false);
  }
});

test('the server fails with a readable message when access to the port is denied', async () => {
  const deny = vi.spyOn(Server.prototype, 'listen').mockImplementation(function (this: Server) {
    queueMicrotask(() => this.emit('error', Object.assign(new Error('listen EACCES'), { code: 'EACCES' })));
    return this;
  });
  try {
    await expect(serve(parent, 1023)).rejects.toThrow(
      'Port 1023 needs administrator rights. Choose port 1024 or higher, such as --port 8080.',
    );
  } finally {
    deny.mockRestore();
  }
});
