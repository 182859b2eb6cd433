// Browser baselines without any Ringside code: worker startup, messaging and IndexedDB throughput.

const BATCH = 64;
const PACKED_RECORDS = 500;
const RECORD_BYTES = 116;

const ECHO = `onmessage = ({ data }) => {
  if (data.listen === undefined) { postMessage(data); return; }
  let left = data.count;
  const channel = new BroadcastChannel(data.listen);
  channel.onmessage = ({ data: batch }) => {
    left -= batch.length;
    if (left <= 0) postMessage('all');
  };
  channel.postMessage('listening');
};`;

/**
 * A worker that does only a node's I/O for one simulation time window. It stores a log chunk, the log's length and a
 * watermark in one strict transaction, and then sends a message to each peer.
 */
const BARE_NODE = `let database, channels;
onmessage = ({ data }) => {
  if (database === undefined) {
    channels = data.pairs.map((name) => Object.assign(new BroadcastChannel(name), { onmessage: (event) => event.data }));
    const opened = indexedDB.open(data.name, 1);
    opened.onupgradeneeded = () => opened.result.createObjectStore('log');
    opened.onsuccess = () => { database = opened.result; postMessage('open'); };
    return;
  }
  const bytes = new Uint8Array(data.bytes);
  const transaction = database.transaction('log', 'readwrite', { durability: 'strict' });
  transaction.objectStore('log').put(bytes, data.window);
  for (const name of ['length', 'watermark']) transaction.objectStore('log').put(new Uint8Array(8), name);
  transaction.oncomplete = () => {
    for (const channel of channels) channel.postMessage(bytes);
    postMessage('ran');
  };
  transaction.commit();
};`;

const newWorker = (program = ECHO): Worker =>
  new Worker(URL.createObjectURL(new Blob([program], { type: 'text/javascript' })));

const callWorker = (worker: Worker, request: unknown): Promise<unknown> =>
  new Promise((resolve) => {
    worker.onmessage = ({ data }) => resolve(data);
    if (request !== undefined) worker.postMessage(request);
  });

/** Returns the seconds until `count` new workers have responded. */
async function timeWorkerStartup(count: number): Promise<number> {
  const started = performance.now();
  const workers = Array.from({ length: count }, () => newWorker());
  await Promise.all(workers.map((worker) => callWorker(worker, 'hello')));
  const seconds = (performance.now() - started) / 1000;
  for (const worker of workers) worker.terminate();
  return seconds;
}

/** Returns the messages per second delivered to one worker, in batches. */
async function measureChannelThroughput(count: number): Promise<number> {
  const worker = newWorker();
  const name = `bench ${count}`;
  const channel = new BroadcastChannel(name);
  // Wait for the worker's first message on the channel; anything posted before it connects is lost.
  await new Promise((heard) => {
    channel.onmessage = heard;
    worker.postMessage({ listen: name, count });
  });
  const batch = Array.from({ length: BATCH }, (_, i) => ({
    id: `n1>n2#${i}`,
    due: i,
    message: { kind: 'Ack', key: 'k' },
  }));
  const all = callWorker(worker, undefined);
  const started = performance.now();
  for (let sent = 0; sent < count; sent += BATCH) channel.postMessage(batch);
  await all;
  channel.close();
  worker.terminate();
  return (1000 * count) / (performance.now() - started);
}

/** Returns the records stored durably per second. Each transaction writes many records packed into one value. */
async function measureIndexedDbThroughput(count: number): Promise<number> {
  const name = `bench ${count}`;
  const opened = indexedDB.open(name, 1);
  opened.onupgradeneeded = () => opened.result.createObjectStore('log');
  await new Promise((resolve, reject) => {
    opened.onsuccess = resolve;
    opened.onerror = reject;
  });
  const value = new Uint8Array(PACKED_RECORDS * RECORD_BYTES);
  const started = performance.now();
  for (let written = 0; written < count; written += PACKED_RECORDS) {
    const transaction = opened.result.transaction('log', 'readwrite', { durability: 'strict' });
    transaction.objectStore('log').put(value, written);
    await new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = reject;
    });
  }
  const seconds = (performance.now() - started) / 1000;
  opened.result.close();
  indexedDB.deleteDatabase(name);
  return count / seconds;
}

/** Returns the simulation time windows per second that five I/O-only workers complete, as in a saturated cluster. */
async function measureTimeWindowRate(count: number): Promise<number> {
  const names = ['a', 'b', 'c', 'd', 'e'];
  const startBareNode = async (name: string): Promise<Worker> => {
    const worker = newWorker(BARE_NODE);
    const pairs = names.filter((other) => other !== name).map((other) => [name, other].sort().join());
    await callWorker(worker, { name, pairs });
    return worker;
  };
  const workers = await Promise.all(names.map(startBareNode));
  const started = performance.now();
  for (let window = 0; window < count; window++)
    await Promise.all(workers.map((worker) => callWorker(worker, { window, bytes: 4096 })));
  const seconds = (performance.now() - started) / 1000;
  for (const worker of workers) worker.terminate();
  return count / seconds;
}

export const limits = {
  timeWorkerStartup,
  measureTimeWindowRate,
  measureChannelThroughput,
  measureIndexedDbThroughput,
};
Object.assign(window, { limits });
