// A test harness for node n4, which has been removed from a four-node ring. The test answers its disk reads.
import { labTime, type NodeId, nodeId, usFromMs } from '#base/ids.ts';
import type { Input, StorageResult } from '../inputs';
import { encodeRingState } from '../membership/ring-state';
import type { Message } from '../messages';
import type { Output, StorageCommand } from '../outputs';
import { encodeNumber, encodeText, IDENTITY_KEY, INCARNATION_KEY, RING_KEY } from '../records';
import { initialConfiguration } from '../ring/configuration';
import { settingsFrom } from '../settings';
import { freshNode } from './fresh-node';

const settings = settingsFrom({ nodes: 4 });
const first = initialConfiguration(settings);
const configuration = { ...first, epoch: 2, changes: [{ kind: 'remove', node: nodeId('n4') } as const] };

export const RING_AFTER_REMOVAL = { term: configuration.term, epoch: configuration.epoch };
export const OWNERS: readonly NodeId[] = ['n1', 'n2', 'n3'].map((name) => nodeId(name));

export interface LeavingNode {
  /** All outputs so far. */
  readonly outputs: readonly Output[];
  take(from: NodeId, message: Message, ms: number): void;
  tick(ms: number): void;
}

/** Returns n4 after all peers have acknowledged its removal. `respond` serves reads and scans; writes succeed. */
export function createLeavingNode(
  records: readonly { readonly key: string; readonly value: Uint8Array }[],
  respond: (command: Exclude<StorageCommand, { readonly kind: 'Write' }>) => StorageResult,
): LeavingNode {
  const promise = {
    promised: 0,
    promisedTo: first.claimant,
    promisedIncarnation: undefined,
    voting: true,
    proposals: [],
  };
  const recovered = [
    { key: INCARNATION_KEY, value: encodeNumber(1) },
    { key: IDENTITY_KEY, value: encodeText('n4') },
    { key: RING_KEY, value: encodeRingState({ configuration, ...promise }) },
    ...records,
  ];
  const node = freshNode('n4', { settings, incarnation: 2, recovered });
  node.start(labTime(0));
  const outputs: Output[] = [];
  const step = (input: Input, ms: number): void => {
    for (const output of node.step(input, labTime(usFromMs(ms)), ms)) {
      outputs.push(output, ...(output.kind === 'Write' ? output.release : []));
      if (output.kind === 'Write') step({ kind: 'StorageDone', op: output.op, result: { kind: 'Written' } }, ms);
      else if ('op' in output) step({ kind: 'StorageDone', op: output.op, result: respond(output) }, ms);
    }
  };
  const take = (from: NodeId, message: Message, ms: number): void => step({ kind: 'Message', from, message }, ms);
  for (const owner of OWNERS) take(owner, { kind: 'AcknowledgeRing', ring: RING_AFTER_REMOVAL, voting: true }, 1);
  return { outputs, take, tick: (ms) => step({ kind: 'Timer', timer: { kind: 'GossipTick' } }, ms) };
}
