// The queue of repairs that an operator has requested. Each runs one anti-entropy round for every range that the node
// shares with the peer, whatever the failure detector says of that peer.
import { assert } from '#base/assert.ts';
import { type Core, trace } from '../core';
import { type OperatorOutcome, operationEnded, type RepairRequest } from '../operator/operation';
import { rangesOf } from '../ring/ranges';
import type { RangePeerPair, Round, RoundOutcome, RunningRepair } from './anti-entropy-state';

/** A request joins one that waits for the same peer. It does not join a running one, which has passed some ranges. */
export function queueRepair({ antiEntropy: { waitingRepairs } }: Core, request: RepairRequest): void {
  const waiting = waitingRepairs.get(request.peer);
  if (waiting === undefined) waitingRepairs.set(request.peer, [request]);
  else waiting.push(request);
}

/** Returns the pair of the next requested round, and ends the repairs that have none left. REQUIRES: no round runs. */
export function nextRequestedPair(core: Core): RangePeerPair | undefined {
  for (;;) {
    const repair = core.antiEntropy.repair ?? beginNextRepair(core);
    if (repair === undefined) return undefined;

    const range = repair.ranges[repair.totals.ranges];
    if (range === undefined) endRepair(core, repair, repair.ranges.length === 0 ? 'nothing-to-do' : 'ok');
    else if (repair.ring !== core.ring) endRepair(core, repair, 'other-ring');
    else return { range, peer: repair.peer };
  }
}

/** Adds an ended round to the running repair. A round that failed cancels the remaining ranges. */
export function recordRequestedRound(core: Core, round: Round, outcome: RoundOutcome): void {
  const { repair } = core.antiEntropy;
  assert(repair !== undefined, 'a requested round must belong to the running repair');

  const hasFailed = outcome === 'silent' || outcome === 'other-ring';
  const { ranges, repairedHere, repairedThere } = repair.totals;
  repair.totals = {
    ranges: hasFailed ? ranges : ranges + 1,
    repairedHere: repairedHere + round.repairedHere,
    repairedThere: repairedThere + round.repairedThere,
  };
  if (hasFailed) endRepair(core, repair, outcome);
}

function beginNextRepair({ antiEntropy: state, ring, settings, self }: Core): RunningRepair | undefined {
  const [next] = state.waitingRepairs;
  if (next === undefined) return undefined;

  const [peer, requests] = next;
  state.waitingRepairs.delete(peer);
  const ranges = rangesOf(ring, settings.n)
    .ofNode(self)
    .filter(({ homeReplicas }) => homeReplicas.includes(peer));
  state.repair = { peer, requests, ring, ranges, totals: { ranges: 0, repairedHere: 0, repairedThere: 0 } };
  return state.repair;
}

function endRepair(core: Core, { requests, totals }: RunningRepair, outcome: OperatorOutcome): void {
  core.antiEntropy.repair = undefined;
  for (const request of requests) trace(core, operationEnded(request, outcome, totals));
}
