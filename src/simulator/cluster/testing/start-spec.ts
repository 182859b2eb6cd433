// Builds the StartSpec for a node's first start, for tests that run without a conductor.
import { labTime, type NodeId } from '#base/ids.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { StartSpec } from '../wire/grant';
import { ACCURATE_CLOCK } from '../wire/node-clock';

export const startSpec = (node: NodeId, settings: Settings, seed: number): StartSpec => ({
  node,
  settings,
  seed,
  session: 1,
  start: 1,
  incarnation: 1,
  hasStored: false,
  at: labTime(0),
  logged: 0,
  window: 1,
  firstSeq: 0,
  links: [],
  disk: settings.disk,
  clock: ACCURATE_CLOCK,
  lastNumbers: [],
  loads: [],
  source: 2,
  joining: undefined,
  contact: undefined,
});
