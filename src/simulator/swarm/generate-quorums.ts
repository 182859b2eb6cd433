// Adds per-request quorums to a workload. Some are too weak for `cp` or `ca`, and the lab must reject those.
import { pick, type RandomStream } from '#base/random.ts';
import { QUORUM_NAMES, type QuorumLevel, quorumField, resolveQuorum } from '#store/protocol/quorum-levels.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { PlanStep } from './plan';

/** Gives requests random quorums. W always exceeds `diskLosses`, so every acknowledged write must survive. */
export function withRandomQuorums(
  random: RandomStream,
  settings: Settings,
  diskLosses: number,
  steps: readonly PlanStep[],
): PlanStep[] {
  const names = QUORUM_NAMES.filter((name) => settings.replicasPerDc !== undefined || !name.endsWith('_quorum'));
  const randomLevel = (): QuorumLevel => (random.chance(0.25) ? random.integer(1, settings.n) : pick(random, names));
  const survivesDiskLosses = (w: QuorumLevel | undefined): boolean =>
    settings.nodes.every(({ dc }) => resolveQuorum(settings, 'put', { w }, dc).needed > diskLosses);
  return steps.map((step) => {
    if (!('command' in step) || step.command.kind !== 'Request') return step;
    const { request } = step.command;
    const level = random.chance(0.7) ? randomLevel() : undefined;
    const home = random.chance(0.3) ? randomLevel() : undefined;
    const quorum = quorumField(request.op, {
      r: level,
      w: survivesDiskLosses(level) ? level : undefined,
      pr: home,
      pw: home,
    });
    return { ...step, command: { ...step.command, request: { ...request, ...quorum } } };
  });
}
