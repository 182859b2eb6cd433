// Creates a node for tests that drive the state machine directly.
import { nodeId } from '#base/ids.ts';
import { randomStream } from '#base/random.ts';
import { type BootSpec, prepareBoot } from '../boot';
import type { ProtocolNode } from '../node';
import { settingsFrom } from '../settings';

/** Returns a node that has not started. By default it has an empty disk and the default five-node settings. */
export function freshNode(self: string, given: Partial<BootSpec> = {}): ProtocolNode {
  const spec: BootSpec = {
    settings: settingsFrom({}),
    self: nodeId(self),
    incarnation: 1,
    hasStored: (given.incarnation ?? 1) > 1,
    recovered: [],
    logWasCut: false,
    random: randomStream(1, 'test'),
    joining: undefined,
    contact: undefined,
    ...given,
  };
  return prepareBoot(spec).node;
}
