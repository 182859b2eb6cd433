// Builds and serves the torture test pages, launches browsers on them and receives their messages.
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { build } from 'vite';
import { serve } from '../../src/cli/serve.mjs';
import { type BrowserKind, type PlainBrowser, startPlainBrowser } from '../browsers/plain-browser.mjs';
import { dist, ensureBuild } from '../build.mjs';
import { root } from '../install.mjs';
import type { MessageBatch, PageMessage, PageTask, Task } from './page/task';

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
    await build({
      root: join(root, 'scripts', 'torture', 'page'),
      base: './',
      configFile: false,
      logLevel: 'error',
      worker: { format: 'es' },
      build: { outDir: pages, target: 'es2023', emptyOutDir: true },
    });
    if (!ensureBuild() || !existsSync(dist)) throw new Error('The page could not be built.');
    cpSync(dist, join(pages, 'lab'), { recursive: true });
    rmSync(join(pages, 'lab', 'sw.js')); // each fresh profile would cache the whole site
    const harness = new Harness(folder);
    const { port, close } = await serve(pages, 0, (request, response) => harness.#handleReport(request, response));
    harness.#port = port;
    harness.#close = close;
    return harness;
  }

  /** A folder for one browser's profile, which lives as long as the harness. */
  freshProfile(): string {
    return mkdtempSync(join(this.#folder, 'profile-'));
  }

  /**
   * Launches a browser with this task. Messages go to the callback as they arrive, even after the browser is killed.
   */
  open(kind: BrowserKind, profile: string, task: Task, onMessage: (message: PageMessage) => void): PlainBrowser {
    const token = ++this.#tokens;
    this.#listeners.set(token, onMessage);
    return startPlainBrowser(kind, profile, this.address(task, token));
  }

  /** Returns the URL of the page that runs this task. */
  address(task: Task, token = 0): string {
    const given: PageTask = { token, task };
    return `http://localhost:${this.#port}/index.html#${encodeURIComponent(JSON.stringify(given))}`;
  }

  close(): void {
    this.#close();
    rmSync(this.#folder, { recursive: true, force: true, maxRetries: 5 });
  }

  #handleReport(request: IncomingMessage, response: ServerResponse): void {
    let body = '';
    request.setEncoding('utf8');
    request.on('data', (part: string) => {
      body += part;
    });
    request.on('error', () => undefined); // the browser was killed mid-request
    request.on('end', () => {
      response.end();
      if (!request.complete) return;
      const { token, messages } = JSON.parse(body) as MessageBatch;
      for (const message of messages) this.#listeners.get(token)?.(message);
    });
  }
}
