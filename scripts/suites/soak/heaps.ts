// Measures the heaps of the page and its workers after garbage collection. Playwright has a DevTools session only for
// the page, so commands for workers and nested workers are tunnelled through it.
import type { CDPSession, Page } from 'playwright';

export interface Heap {
  /** `page`, or the name that the worker was given: `conductor`, `n1`, … */
  readonly name: string;
  readonly bytes: number;
}

export type HeapSampler = () => Promise<readonly Heap[]>;

interface CdpMessage {
  readonly id?: number;
  readonly method?: string;
  readonly params?: unknown;
  readonly result?: unknown;
}

interface Usage {
  readonly usedSize: number;
  readonly backingStorageSize: number;
}

type Send = (method: string, params?: object) => Promise<unknown>;

/** A worker can be terminated at any time, and then never responds. */
const RESPONSE_TIMEOUT_MS = 30_000;

class Target {
  readonly #workers = new Map<string, Target>();
  readonly #asked = new Map<number, (result: unknown) => void>();
  #calls = 0;

  constructor(
    readonly name: string,
    private readonly send: Send,
  ) {}

  /** Attaches to this target's current and future workers. */
  attachToWorkers(): Promise<unknown> {
    return this.send('Target.setAutoAttach', { autoAttach: true, waitForDebuggerOnStart: false, flatten: false });
  }

  onMessage({ id, method, params, result }: CdpMessage): void {
    if (id !== undefined) {
      this.#asked.get(id)?.(result);
      this.#asked.delete(id);
    }
    const { sessionId, targetInfo, message } = (params ?? {}) as {
      readonly sessionId: string;
      readonly targetInfo: { readonly title: string };
      readonly message: string;
    };
    if (method === 'Target.attachedToTarget') {
      const worker = new Target(targetInfo.title, (name, given) =>
        worker.#sendCommand(name, given, (text) =>
          this.send('Target.sendMessageToTarget', { sessionId, message: text }),
        ),
      );
      this.#workers.set(sessionId, worker);
      void worker.attachToWorkers();
    }
    if (method === 'Target.detachedFromTarget') this.#workers.delete(sessionId);
    if (method === 'Target.receivedMessageFromTarget')
      this.#workers.get(sessionId)?.onMessage(JSON.parse(message) as CdpMessage);
  }

  async measure(): Promise<readonly Heap[]> {
    await this.send('HeapProfiler.collectGarbage');
    const usage = (await this.send('Runtime.getHeapUsage')) as Usage | undefined;
    const below = await Promise.all([...this.#workers.values()].map((worker) => worker.measure()));
    const own = usage === undefined ? [] : [{ name: this.name, bytes: usage.usedSize + usage.backingStorageSize }];
    return [...own, ...below.flat()];
  }

  #sendCommand(method: string, params: object | undefined, post: (text: string) => Promise<unknown>): Promise<unknown> {
    const id = ++this.#calls;
    return new Promise((resolve) => {
      this.#asked.set(id, resolve);
      setTimeout(() => resolve(undefined), RESPONSE_TIMEOUT_MS).unref();
      post(JSON.stringify({ id, method, params })).catch(() => resolve(undefined));
    });
  }
}

/** Returns a function that measures the page and its current workers. Call before navigating. */
export async function createHeapSampler(page: Page): Promise<HeapSampler> {
  const session: CDPSession = await page.context().newCDPSession(page);
  const target = new Target('page', (method, params) => session.send(method as never, params as never));
  for (const method of [
    'Target.attachedToTarget',
    'Target.detachedFromTarget',
    'Target.receivedMessageFromTarget',
  ] as const)
    session.on(method, (params: unknown) => target.onMessage({ method, params }));
  await target.attachToWorkers();
  return () => target.measure();
}
