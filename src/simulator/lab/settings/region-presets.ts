// Ready-made multi-datacenter clusters: four nodes and three replicas per region, and 80 ms one way between regions.
import type { SettingsInput } from '#store/protocol/settings.ts';

const NODES_PER_REGION = 4;
const REPLICAS_PER_REGION = 3;

function regionPreset(regions: readonly string[], nodesPerRegion = NODES_PER_REGION): SettingsInput {
  const n = regions.length * REPLICAS_PER_REGION;
  const majority = Math.floor(n / 2) + 1;
  return {
    nodes: regions.flatMap((dc, region) =>
      Array.from({ length: nodesPerRegion }, (_, i) => ({ id: `n${region * nodesPerRegion + i + 1}`, dc })),
    ),
    replicasPerDc: Object.fromEntries(regions.map((dc) => [dc, REPLICAS_PER_REGION])),
    r: majority,
    w: majority,
    link: { latency: { minMs: 2, maxMs: 5 } },
    interDcLink: { latency: { minMs: 80, maxMs: 80 } },
    replicaTimeoutMs: 300,
    requestTimeoutMs: 2000,
    // Gossip sent to an unreachable region is wasted, so heartbeats spread more slowly and need a longer timeout.
    suspectAfterMs: 10_000,
  };
}

/** n1 to n4 in `east`, n5 to n8 in `west`. */
export const TWO_REGIONS = regionPreset(['east', 'west']);
/** n1 to n4 in `us`, n5 to n8 in `eu`, n9 to n12 in `asia`. */
export const THREE_REGIONS = regionPreset(['us', 'eu', 'asia']);

/** The page's presets have three nodes in each region, because two cores cannot run twelve workers in real time. */
export const PAGE_TWO_REGIONS = regionPreset(['east', 'west'], REPLICAS_PER_REGION);
export const PAGE_THREE_REGIONS: SettingsInput = {
  ...regionPreset(['us', 'eu', 'asia'], REPLICAS_PER_REGION),
  dcLinks: [
    { between: ['us', 'eu'], latency: 40 },
    { between: ['us', 'asia'], latency: 90 },
    { between: ['eu', 'asia'], latency: 110 },
  ],
};
