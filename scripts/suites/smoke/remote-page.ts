// Drives the built page in any browser, because Playwright can drive only its own patched Firefox and WebKit. A script
// injected into a copy of the page long-polls a second server for expressions to evaluate.
import { EventEmitter, once } from 'node:events';
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import type { ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { memoryBackend } from '#course/classroom/server/backend.ts';
import { openClassroom } from '#course/classroom/server/classroom.ts';
import { serve } from '#simulator/cli/serve.mjs';
import type { RingsideGlobal } from '#simulator/lab/api/lab-api.ts';
import type { PlainBrowser } from '../../browsers/plain-browser.mjs';
import { dist } from '../../build.mjs';

export type Launch = (profile: string, address: string) => PlainBrowser | Promise<PlainBrowser>;
export type RemotePage = Awaited<ReturnType<typeof openRemotePage>>;

const bridgeScript = (port: number) => `<script>(async () => {
  const uncaught = [];
  addEventListener('error', ({ message }) => uncaught.push(message));
  addEventListener('unhandledrejection', ({ reason }) => uncaught.push(String(reason)));
  for (let result = {}; ; ) {
    const response = await fetch('http://localhost:${port}/', { method: 'POST', body: JSON.stringify({ ...result, uncaught: uncaught.splice(0) }) });
    result = await response.text().then(eval).then((value) => ({ value }), (error) => ({ error: String(error) }));
  }
})()</script>`;

export async function openRemotePage(launch: Launch) {
  const folder = mkdtempSync(join(tmpdir(), 'ringside-smoke-'));
  const site = join(folder, 'site');
  cpSync(dist, site, { recursive: true, filter: (path) => !path.endsWith('.map') && path !== join(dist, 'sw.js') });
  const polls = new EventEmitter();
  const commands = await serve(site, 0, (request, response) => {
    response.setHeader('Access-Control-Allow-Origin', '*');
    json(request).then(
      (result) => polls.emit('poll', result, response),
      () => response.destroy(),
    );
  });
  for (const file of ['index.html', 'join.html'])
    writeFileSync(
      join(site, file),
      readFileSync(join(dist, file), 'utf8').replace('</title>', `</title>${bridgeScript(commands.port)}`),
    );
  const classroom = await openClassroom({ backend: memoryBackend(), publicUrl: () => undefined, log: console.error });
  const server = await serve(site, 0, undefined, { onUpgrade: classroom.onUpgrade });
  const browser = await launch(join(folder, 'profile'), `http://localhost:${server.port}/`);
  const exited = browser.ended.then(() => Promise.reject(new Error('The browser has exited.')));
  const uncaughtErrors: string[] = [];
  let waiting: ServerResponse | undefined;

  async function nextResult() {
    const [{ value, error, uncaught }, response] = await Promise.race([once(polls, 'poll'), exited]);
    waiting = response;
    uncaughtErrors.push(...uncaught);
    if (error !== undefined) throw new Error(`In the page: ${error}`);
    return value;
  }

  /** Runs `work` in the page. It must not capture outer variables; its arguments and result are JSON. */
  function evaluate<Args extends unknown[], T>(
    work: (lab: RingsideGlobal, ...args: Args) => T,
    ...args: Args
  ): Promise<Awaited<T>> {
    if (waiting === undefined) throw new Error('The page has not finished the previous command.');
    waiting.end(`(${work})(window.ringside, ...${JSON.stringify(args)})`);
    waiting = undefined;
    return nextResult();
  }

  await nextResult();
  return {
    evaluate,
    uncaughtErrors,
    classroom: { url: `http://localhost:${server.port}/`, key: classroom.key },
    /** Reloads the page at `path#hash`. Resolves when the new page first polls for a command. */
    load: (hash = '', path = '/') =>
      evaluate(
        (_, to) => {
          history.replaceState(null, '', to);
          location.reload();
          return new Promise<void>(() => undefined);
        },
        hash === '' ? path : `${path}#${hash}`,
      ),
    /** Adds sw.js to the site. It is left out at first, so that short tests do not wait for precaching. */
    deployServiceWorker: () => cpSync(join(dist, 'sw.js'), join(site, 'sw.js')),
    stopServer: server.close,
    async close() {
      await browser.kill();
      await classroom.close();
      server.close();
      commands.close();
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}
