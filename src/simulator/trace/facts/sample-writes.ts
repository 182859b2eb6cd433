// Recognises the requests with which the Storage view fills a memtable, and the Merkle view a tree. They only prepare
// what the user wants to see.
import type { ValueSummary } from '../events/event';
import type { FactView } from '../views/views';

export const FILL_CLIENT = 'filler';
/** Follows the price in each value. It tells these writes from those of a user's client with the same name. */
export const SMALL_PRINT = 'including tax and delivery within two working days';

interface Write {
  readonly client?: string | undefined;
  readonly value?: ValueSummary | undefined;
}

export const isFillWrite = ({ client, value }: Write): boolean =>
  client === FILL_CLIENT && value?.preview.includes(SMALL_PRINT) === true;

export const isFillKey = ({ versions }: Pick<FactView, 'versions'>, key: string): boolean =>
  isFillWrite(versions.get(key)?.versions.values().next().value ?? {});

/** In runs of earlier releases, the client of the Merkle view's sample keys: `item:1`, `item:2` and so on. */
export const SAMPLE_CLIENT = 'samples';

export const sampleDescription = (key: string): string => `Description of ${key}.`;

/** The first value of the one sample key in which the replicas will differ. */
const SAMPLE_STOCK = '10 in stock';
/** Its second value, which one replica misses. */
const UPDATED_STOCK = '9 in stock';

interface Request extends Write {
  readonly key?: string;
}

/** This write is narrated, but it is the view's own, so the picture has no client for it. */
export const isSampleUpdate = ({ client, key = '', value }: Request): boolean =>
  client === undefined && /^item:\d+$/.test(key) && value?.preview === UPDATED_STOCK;

/** Added keys, and the samples in runs of earlier releases, have no client. */
export function isMerkleSample({ client, key = '', value }: Request): boolean {
  if (!/^(item|product):\d+$/.test(key)) return false;
  if (client !== undefined) return client === SAMPLE_CLIENT;
  return value !== undefined && (value.preview === SAMPLE_STOCK || value.preview.startsWith(sampleDescription(key)));
}

export const isSampleRequest = (request: Request): boolean => isFillWrite(request) || isMerkleSample(request);
