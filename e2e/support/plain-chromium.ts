// Drives a full Chromium through the DevTools protocol. Playwright cannot be used for frozen tabs or the back/forward
// cache, because it keeps every page visible and turns that cache off.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { browserLaunchOptions } from '../../scripts/browsers/find-browser.mjs';

type Send = <Result>(method: string, params?: object, sessionId?: string) => Promise<Result>;

export interface Tab {
  /** Evaluates an expression in the page, and resolves to its awaited value. */
  evaluate<Result>(expression: string): Promise<Result>;
  send(method: string, params?: object): Promise<unknown>;
  close(): Promise<unknown>;
}

export interface PlainChromium {
  openTab(url: string): Promise<Tab>;
  close(): Promise<void>;
}

export function launchPlainChromium(): PlainChromium {
  const { executablePath, args } = browserLaunchOptions();
  if (executablePath === undefined) throw new Error('No Chromium was found.');

  const profile = mkdtempSync(join(tmpdir(), 'ringside-profile-'));
  const flags = ['--headless=new', '--no-sandbox', '--remote-debugging-pipe', '--force-prefers-reduced-motion'];
  const browser = spawn(executablePath, [...args, ...flags, `--user-data-dir=${profile}`, 'about:blank'], {
    stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'],
  });
  const exited = once(browser, 'exit');
  const send = connect(browser.stdio[3] as Writable, browser.stdio[4] as Readable);

  return {
    openTab: (url) => openTab(send, url),
    async close() {
      send('Browser.close').catch(() => undefined); // it may exit before it responds
      await exited;
      rmSync(profile, { recursive: true, force: true, maxRetries: 10 });
    },
  };
}

/** Messages on the pipes are JSON, and each ends with a zero byte. */
function connect(requests: Writable, responses: Readable): Send {
  const pending = new Map<number, (response: { result?: unknown; error?: { message: string } }) => void>();
  let lastId = 0;
  let partial = '';

  responses.setEncoding('utf8').on('data', (text: string) => {
    const messages = (partial + text).split('\0');
    partial = messages.pop() ?? '';
    for (const response of messages.map((message) => JSON.parse(message))) {
      pending.get(response.id)?.(response);
      pending.delete(response.id);
    }
  });

  return <Result>(method: string, params?: object, sessionId?: string) =>
    new Promise<Result>((resolve, reject) => {
      const id = ++lastId;
      pending.set(id, ({ result, error }) =>
        error === undefined ? resolve(result as Result) : reject(new Error(`${method}: ${error.message}`)),
      );
      requests.write(`${JSON.stringify({ id, method, params, sessionId })}\0`);
    });
}

interface Evaluation<Result> {
  readonly result: { readonly value: Result; readonly description?: string };
  readonly exceptionDetails?: object;
}

async function openTab(send: Send, url: string): Promise<Tab> {
  const { targetId } = await send<{ targetId: string }>('Target.createTarget', { url });
  const { sessionId } = await send<{ sessionId: string }>('Target.attachToTarget', { targetId, flatten: true });

  return {
    async evaluate<Result>(expression: string) {
      const params = { expression, awaitPromise: true, returnByValue: true };
      const { result, exceptionDetails } = await send<Evaluation<Result>>('Runtime.evaluate', params, sessionId);
      if (exceptionDetails !== undefined) throw new Error(result.description);
      return result.value;
    },
    send: (method, params) => send(method, params, sessionId),
    close: () => send('Target.closeTarget', { targetId }),
  };
}
