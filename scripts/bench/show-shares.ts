// Prints the CPU profile of the first benchmark variant.

import { Session } from 'node:inspector/promises';
import { VARIANTS } from './variants';
import { runWorkload } from './workload';

/** Aggregates V8 CPU profiler samples by source layer. Returns each layer's share of the CPU time, largest first. */
async function profileByLayer(work: () => void): Promise<readonly (readonly [part: string, share: number])[]> {
  const session = new Session();
  session.connect();
  await session.post('Profiler.enable');
  await session.post('Profiler.setSamplingInterval', { interval: 500 });
  await session.post('Profiler.start');
  work();
  const { profile } = await session.post('Profiler.stop');
  session.disconnect();
  const partOfNode = new Map(
    profile.nodes.map(({ id, callFrame }) => [id, layerOfFrame(callFrame.functionName, callFrame.url)]),
  );
  const times = new Map<string, number>();
  let total = 0;
  profile.samples?.forEach((node, i) => {
    const part = partOfNode.get(node) ?? 'other';
    const time = profile.timeDeltas?.[i] ?? 0;
    if (part === 'idle') return;
    times.set(part, (times.get(part) ?? 0) + time);
    total += time;
  });
  return [...times].map(([part, time]) => [part, time / total] as const).sort((a, b) => b[1] - a[1]);
}

function layerOfFrame(functionName: string, url: string): string {
  if (functionName === '(garbage collector)') return 'garbage collection';
  if (functionName === '(idle)') return 'idle';
  // The checkout's own path may contain any folder name.
  const path = url.includes('/node_modules/') ? '' : (/.*\/src\/(.*)/.exec(url)?.[1] ?? '');
  const folder = /^(\w+)\//.exec(path)?.[1];
  if (folder === undefined) return url.includes('node_modules') ? 'libraries' : 'V8, Node and the bench';
  return folder === 'cluster' ? clusterLayerOf(path) : folder;
}

const clusterLayerOf = (url: string): string => {
  if (/network-model|envelope|outboxes|in-flight|link/.test(url)) return 'cluster: network';
  return /node-host|node-storage|event-queue/.test(url) ? 'cluster: host' : 'cluster: conductor and trace';
};

const [variant] = VARIANTS;
if (variant === undefined) throw new Error('there is nothing to measure');
const runBatch = (): void => {
  for (let i = 0; i < 10; i++) runWorkload(variant.mix());
};
runBatch();
const shares = await profileByLayer(runBatch);
console.log('\nShare of the CPU time, trace dropped');
for (const [part, share] of shares) console.log(`${part.padEnd(44)}${(100 * share).toFixed(1).padStart(6)} %`);
