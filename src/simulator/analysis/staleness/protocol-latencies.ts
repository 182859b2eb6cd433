// Latency model of this store's protocol. A home replica coordinates a put and stores it before replicating. Any node
// coordinates a get, and reads locally if it is a replica.
import { type RandomStream, randomStream } from '#base/random.ts';
import type { Settings } from '#store/protocol/settings.ts';
import { ReadsAfterWrites, type Trial } from './read-after-write';

export type Latencies = Pick<Settings, 'n' | 'replication' | 'disk'> & {
  readonly link: Pick<Settings['link'], 'latency'>;
};

/** Simulates a writer and a reader that each contact one of `nodes` nodes at random. */
export function simulateStaleness(settings: Latencies, nodes: number, trials: number, seed: number): ReadsAfterWrites {
  return new ReadsAfterWrites(settings.n, trials, trialSampler(settings, nodes, randomStream(seed, 'staleness')));
}

function trialSampler({ n, replication, disk, link }: Latencies, nodes: number, random: RandomStream) {
  const sampleLatency = ({ minMs, maxMs }: Settings['disk']): number =>
    random.integer(Math.round(minMs * 1000), Math.round(maxMs * 1000)) / 1000;
  const sampleLinkLatency = (): number => sampleLatency(link.latency);
  const sampleDiskLatency = (): number => sampleLatency(disk);
  const coordinators = replication === 'primary-secondary' ? 1 : n;
  return (trial: Trial): void => {
    const { shown, acknowledged, asked, answered } = trial;
    const isForwarded = random.integer(1, nodes) > coordinators;
    const readAt = isForwarded ? sampleLinkLatency() + sampleDiskLatency() : sampleDiskLatency();
    trial.replyMs = isForwarded ? sampleLinkLatency() : 0;
    const storedAt = readAt + sampleDiskLatency();
    const reader = random.integer(0, nodes - 1); // indexes below n are replicas
    for (let replica = 0; replica < n; replica++) {
      // Replica 0 is the coordinator. A read that arrives during its disk write waits for that write and sees it.
      shown[replica] = replica === 0 ? readAt : storedAt + sampleLinkLatency() + sampleDiskLatency();
      acknowledged[replica] =
        replica === 0 ? storedAt : (shown[replica] ?? 0) + sampleDiskLatency() + sampleLinkLatency();
      asked[replica] = replica === reader ? 0 : sampleLinkLatency();
      answered[replica] = (asked[replica] ?? 0) + sampleDiskLatency() + (replica === reader ? 0 : sampleLinkLatency());
    }
  };
}
