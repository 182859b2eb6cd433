// `ringside-lab/keyv`: a storage adapter for Keyv 5 and 6, so that an application runs against a cluster unchanged.
import { LabError } from '#base/lab-error.ts';
import { MAX_TRACED_KEYS_AT_START } from '#base/trace-limits.ts';
import { realClock } from '#simulator/cluster/wall-clock.ts';
import type { Lab, LabClient, OperationResult } from '#simulator/lab/api/lab-api.ts';
import { warnOnSetupOptions } from '#simulator/lab/warnings/warnings.ts';

export interface RingsideStoreOptions {
  /** The client name used for requests. Default `app`. */
  readonly client?: string;
  /** The node that receives requests. Default: any live node. */
  readonly via?: string;
}

export interface StoreEntry {
  readonly key: string;
  readonly value: unknown;
  /** Expiry time in ms since 1970. */
  readonly expires?: number;
  /** Time to live in ms. Keyv 5 passes this instead of `expires`. */
  readonly ttl?: number;
}

const METHODS = [
  'get',
  'getMany',
  'has',
  'hasMany',
  'set',
  'setMany',
  'delete',
  'deleteMany',
  'clear',
  'disconnect',
  'iterator',
] as const;

type Capabilities = {
  readonly compatible: true;
  readonly store: 'keyvStorage';
  /** Asks Keyv to pass each expiry to this adapter as an absolute time. */
  readonly expires: true;
  readonly methods: Record<(typeof METHODS)[number], { readonly exists: true; readonly methodType: 'async' }>;
};

/**
 * Usage: `new Keyv({ store: new RingsideStore(lab) })`. Keyv has one value per key, so `get` returns the first unexpired
 * sibling and `set` replaces all siblings that it reads. The store throws if the cluster rejects a request. Keyv 5 passes
 * that error on only with `throwOnErrors: true`.
 */
export class RingsideStore {
  namespace: string | undefined;
  readonly capabilities: Capabilities = {
    compatible: true,
    store: 'keyvStorage',
    expires: true,
    methods: Object.fromEntries(
      METHODS.map((name) => [name, { exists: true, methodType: 'async' }]),
    ) as Capabilities['methods'],
  };
  readonly #lab: Lab;
  readonly #client: LabClient;
  readonly #how: { readonly via?: string };
  /** The latest unfinished write to each key. */
  readonly #writes = new Map<string, Promise<boolean>>();
  #isKeyv5 = false;

  constructor(lab: Lab, options: RingsideStoreOptions = {}) {
    warnOnSetupOptions('RingsideStore', options);
    const { client = 'app', via } = options;
    this.#lab = lab;
    this.#client = lab.client(client);
    this.#how = via === undefined ? {} : { via };
  }

  /**
   * Only Keyv 5 reads this getter, so reading it switches the store to Keyv 5 behaviour. The store reports the dialect
   * 'etcd' because Keyv 5 offers `iterator()` only for a fixed list of dialects.
   */
  get opts(): { readonly dialect: string } {
    this.#isKeyv5 = true;
    return { dialect: 'etcd' };
  }

  // biome-ignore lint/suspicious/noExplicitAny: Keyv's adapter interface returns values of any type
  async get(key: string): Promise<any> {
    return unexpiredValue(requireOk(await this.#client.get(this.#namespacedKey(key), this.#how)));
  }

  // biome-ignore lint/suspicious/noExplicitAny: as for get
  getMany(keys: readonly string[]): Promise<any[]> {
    return mapInBatches(keys, (key) => this.get(key));
  }

  async has(key: string): Promise<boolean> {
    return (await this.get(key)) !== undefined;
  }

  hasMany(keys: readonly string[]): Promise<boolean[]> {
    return mapInBatches(keys, (key) => this.has(key));
  }

  /** `expiry` is an absolute time in ms since 1970 under Keyv 6, and a time to live in ms under Keyv 5. */
  set(key: string, value: unknown, expiry?: number): Promise<boolean> {
    const expires = (expiry ?? Number.POSITIVE_INFINITY) + (this.#isKeyv5 ? realClock.epochMs() : 0);
    const permanent = typeof value === 'string' ? value : { value };
    const stored = Number.isFinite(expires) ? { value, expires } : permanent;
    // A failed read is ignored: the write quorum may still be reachable.
    return this.#readThenWrite(key, async (name) => {
      requireOk(await this.#client.put(name, stored, this.#how));
      return true;
    });
  }

  setMany(entries: readonly StoreEntry[]): Promise<boolean[]> {
    return mapInBatches(entries, ({ key, value, expires, ttl }) => this.set(key, value, this.#isKeyv5 ? ttl : expires));
  }

  /** Returns whether the key had an unexpired value. An expired one is deleted too. */
  delete(key: string): Promise<boolean> {
    return this.#readThenWrite(key, async (name, read) => {
      if (requireOk(read).siblings?.length) requireOk(await this.#client.delete(name, this.#how));
      return unexpiredValue(read) !== undefined;
    });
  }

  /** Returns one boolean per key under Keyv 6. Under Keyv 5 it returns a single boolean, despite the declared type. */
  async deleteMany(keys: readonly string[]): Promise<boolean[]> {
    const deleted = await mapInBatches(keys, (key) => this.delete(key));
    return this.#isKeyv5 ? (deleted.every(Boolean) as never) : deleted;
  }

  async clear(): Promise<void> {
    await this.deleteMany(this.#keys());
  }

  // biome-ignore lint/suspicious/noExplicitAny: as for get
  async *iterator(): AsyncGenerator<[string, any], void> {
    for (const key of this.#keys()) {
      const value = await this.get(key);
      if (value !== undefined) yield [key, value];
    }
  }

  /** Leaves the cluster open, because the caller owns it. */
  async disconnect(): Promise<void> {}

  /** Reads first, so that the write supersedes every sibling found. Writes to one key run in call order. */
  async #readThenWrite(
    key: string,
    write: (name: string, read: OperationResult) => Promise<boolean>,
  ): Promise<boolean> {
    const name = this.#namespacedKey(key);
    const readAndWrite = async () => write(name, await this.#client.get(name, this.#how));
    const pending = this.#writes.get(name)?.then(readAndWrite, readAndWrite) ?? readAndWrite();
    this.#writes.set(name, pending);
    try {
      return await pending;
    } finally {
      if (this.#writes.get(name) === pending) this.#writes.delete(name);
    }
  }

  #namespacedKey(key: string): string {
    return this.#prefix + key;
  }

  /** The namespace is escaped, so that namespace `cart` does not match the keys of namespace `cart:old`. */
  get #prefix(): string {
    return this.namespace === undefined ? '' : `${this.namespace.replace(/[%:]/g, encodeURIComponent)}:`;
  }

  /**
   * No single node has all keys. The command log has every key that was put, and the trace those that were on the disks
   * at the start, up to a limit. Throws LabError `incomplete-trace` if that limit may have been reached.
   */
  #keys(): readonly string[] {
    const commands = this.#lab.commandLog().map(({ command }) => command);
    const traced = this.#lab.view('versions');

    const hasEarlierData = this.#lab.view('cluster').session > 1 || commands.some(({ kind }) => kind === 'ImportDisk');
    if (hasEarlierData && traced.size >= MAX_TRACED_KEYS_AT_START)
      throw new LabError(
        'incomplete-trace',
        `The keys cannot be listed, because this cluster has ${MAX_TRACED_KEYS_AT_START.toLocaleString('en')} or more, and some come from an imported disk or from before a reload. Delete or read them by name.`,
      );

    const written = commands.flatMap((one) =>
      one.kind === 'Request' && one.request.op === 'put' ? one.request.key : [],
    );
    const names = [...new Set([...traced.keys(), ...written])];
    return names.filter((name) => name.startsWith(this.#prefix)).map((name) => name.slice(this.#prefix.length));
  }
}

/** The batch size. A node rejects new requests when too many are in flight. */
const AT_ONCE = 500;

async function mapInBatches<Item, Answer>(
  items: readonly Item[],
  ask: (item: Item) => Promise<Answer>,
): Promise<Answer[]> {
  const answers: Answer[] = [];
  for (let from = 0; from < items.length; from += AT_ONCE)
    answers.push(...(await Promise.all(items.slice(from, from + AT_ONCE).map(ask))));
  return answers;
}

const unexpiredValue = ({ siblings = [] }: OperationResult): unknown =>
  siblings.map(valueUnlessExpired).find((value) => value !== undefined);

function valueUnlessExpired(stored: unknown): unknown {
  if (typeof stored !== 'object' || stored === null) return stored;
  const { value, expires = Number.POSITIVE_INFINITY } = stored as Omit<StoreEntry, 'key'>;
  return expires > realClock.epochMs() ? value : undefined;
}

function requireOk(result: OperationResult): OperationResult {
  if (result.outcome === 'ok') return result;
  throw new LabError(result.outcome, result.reason ?? `The request's outcome was ${result.outcome}.`);
}
