// Builds and serves the torture test pages, launches browsers on them and receives their messages.

import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { serve } from '#simulator/cli/serve.mjs';
import { type BrowserKind, type PlainBrowser, startPlainBrowser } from '../../browsers/plain-browser.mjs';
import { dist, ensureBuild } from '../../build.mjs';
import { root } from '../../install.mjs';
import type { MessageBatch, PageMessage, PageTask, Task } from './page/task';

/** This timeout only catches hangs; a busy machine can be ten times slower. */
const RESPONSE_TIMEOUT_MS = 15 * 60_000;

export class Harness {
  readonly #folder: string;
  #port = 0;
  #close = (): void => undefined;
  #tokens = 0;
  readonly #listeners = new Map<number, (message: PageMessage) => void>();

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async start(): Promise<Harness> {
    const folder = mkdtempSync(join(tmpdir(), 'ringside-torture-'));
    const pages = join(folder, 'pages');
    const { build } = await import('vite'); // imported here because it loads slowly and the memory check needs no page
    await build({
      root: join(root, 'scripts/suites/torture/page'),
      base: './',
      configFile: false,
      logLevel: 'error',
      worker: { format: 'es' },
      build: { outDir: pages, target: 'es2023', emptyOutDir: true },
    });
    if (!ensureBuild() || !existsSync(dist)) throw new Error('The page could not be built.');
    cpSync(dist, join(pages, 'lab'), { recursive: true });
    rmSync(join(pages, 'lab', 'sw.js')); // otherwise each fresh profile would cache the whole site
    const harness = new Harness(folder);
    const { port, close } = await serve(pages, 0, (request, response) => harness.#handleReport(request, response));
    harness.#port = port;
    harness.#close = close;
    return harness;
  }

  /** Creates a folder for a browser profile. `close` deletes it. */
  freshProfile(): string {
    return mkdtempSync(join(this.#folder, 'profile-'));
  }

  /** Launches a browser that runs `task`. `onMessage` may still be called after the browser is killed. */
  launchBrowser(
    kind: BrowserKind,
    profile: string,
    task: Task,
    onMessage: (message: PageMessage) => void,
  ): PlainBrowser {
    const token = ++this.#tokens;
    this.#listeners.set(token, onMessage);
    return startPlainBrowser(kind, profile, this.taskUrl(task, token));
  }

  taskUrl(task: Task, token = 0): string {
    const given: PageTask = { token, task };
    return `http://localhost:${this.#port}/index.html#${encodeURIComponent(JSON.stringify(given))}`;
  }

  close(): void {
    this.#close();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  #handleReport(request: IncomingMessage, response: ServerResponse): void {
    json(request).then(
      (batch) => {
        response.end();
        const { token, messages } = batch as MessageBatch;
        for (const message of messages) this.#listeners.get(token)?.(message);
      },
      () => response.destroy(), // the browser was killed mid-request
    );
  }
}

export class BrowserSession {
  readonly #browser: PlainBrowser;
  readonly #heard: PageMessage[] = [];
  #isDying = false;
  #hasEnded = false;
  #look = (): void => undefined;

  constructor(harness: Harness, kind: BrowserKind, profile: string, task: Task) {
    this.#browser = harness.launchBrowser(kind, profile, task, (message) => {
      if (!this.#isDying || message.kind !== 'Wrong') this.#heard.push(message); // ignore errors caused by the kill itself
      this.#look();
    });
    const onBrowserExit = (): void => {
      this.#hasEnded = true;
      this.#look();
    };
    this.#browser.ended.then(onBrowserExit, onBrowserExit);
  }

  hasReceived(kind: PageMessage['kind']): boolean {
    return this.#heard.some((message) => message.kind === kind);
  }

  /** Waits for a message of this kind. Rejects on a page error, browser exit or timeout. */
  waitForMessage<Kind extends PageMessage['kind']>(kind: Kind): Promise<Extract<PageMessage, { kind: Kind }>> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(
        () => reject(new Error(`timed out waiting for the page to report ${kind}`)),
        RESPONSE_TIMEOUT_MS,
      );
      this.#look = () => {
        for (const message of this.#heard) {
          if (message.kind === 'Wrong') reject(new Error(message.message));
          if (isOfKind(message, kind)) resolve(message);
          if (message.kind === 'Wrong' || message.kind === kind) clearTimeout(timer);
        }
        if (!this.#hasEnded) return;
        clearTimeout(timer);
        reject(new Error(`the browser exited before reporting ${kind}`));
      };
      this.#look();
    });
  }

  kill(): Promise<void> {
    this.#isDying = true;
    return this.#browser.kill();
  }
}

const isOfKind = <Kind extends PageMessage['kind']>(
  message: PageMessage,
  kind: Kind,
): message is Extract<PageMessage, { kind: Kind }> => message.kind === kind;
