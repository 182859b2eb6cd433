// Fits a scenario's steps or commands to a design, whose cluster may have other nodes and allow other quorums.
import { omitUndefined } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { checkQuorum, type QuorumOptions, quorumField } from '#store/protocol/quorum-levels.ts';
import type { Settings } from '#store/protocol/settings.ts';
import type { Command, Link } from '../../cluster/conductor/commands/command';
import { nodesNamedIn } from '../../cluster/conductor/run/apply-command';
import { linkKey } from '../../cluster/wire/link';
import type { Run } from '../../lab/runs/run-file';
import type { ScriptStep } from '../../lab/scripts/script';
import type { Design } from './comparison';
import { isSame } from './designs';

/** The fields that replace a request's own R and W. */
function levelsOf({ quorum }: Design): QuorumOptions {
  if (quorum === undefined) return {};

  const level = quorum === 'cluster' ? undefined : quorum;
  return { r: level, w: level };
}

/** Throws LabError `bad-quorum` if the cluster does not allow the design's quorum level. */
export const checkDesignQuorum = (settings: Settings, design: Design): void => checkQuorum(settings, levelsOf(design));

export function adaptStep(step: ScriptStep, design: Design): ScriptStep {
  const levels = levelsOf(design);
  const load = { ...levels, ...omitUndefined({ keys: design.keys }) };
  if ('load' in step) return { load: { ...step.load, ...load } };
  if ('startLoad' in step) return { startLoad: { ...step.startLoad, ...load } };

  if (design.quorum === undefined) return step;
  if ('get' in step) return { ...step, r: levels.r };
  return 'put' in step || 'delete' in step ? { ...step, w: levels.w } : step;
}

/** Adapts a run's commands, which it must be given in order. */
export class CommandAdapter {
  /** The nodes of the design's cluster, and of the recorded one. */
  private readonly nodes: Set<NodeId>;
  private readonly recorded: Set<NodeId>;
  /** The links of additional nodes that were cut together with a recorded link, and heal with it. */
  private readonly cutWith = new Map<string, readonly Link[]>();
  private readonly isAsRecorded: boolean;

  constructor(
    run: Run,
    private readonly design: Design,
    private readonly settings: Settings,
    seed: number,
  ) {
    this.nodes = new Set(settings.nodes.map(({ id }) => id));
    this.recorded = new Set(run.settings.nodes.map(({ id }) => id));
    this.isAsRecorded = seed === run.seed && isSame(settings, run.settings) && !design.quorum && !design.keys;
  }

  /** Throws a LabError with the reason if the command has to be skipped. */
  adapt(given: Command): Command {
    if (given.kind === 'Message' && !this.isAsRecorded)
      throw new LabError('no-such-message', 'Another design or seed sends other messages.');
    if (given.kind === 'AddNode') this.recorded.add(given.member.id);
    if (given.kind === 'AddNode' && this.nodes.has(given.member.id))
      throw new LabError('bad-node', `This design has ${given.member.id} from the start.`);

    const command = this.rewrite(given);
    const missing = nodesNamedIn(command).find((node) => !this.nodes.has(node));
    if (missing !== undefined) throw new LabError('no-such-node', `This design has no node ${missing}.`);

    if (command.kind === 'AddNode') this.nodes.add(command.member.id);
    return command;
  }

  private rewrite(command: Command): Command {
    switch (command.kind) {
      case 'Request': {
        const { quorum, ...request } = command.request;
        return { ...command, request: { ...request, ...this.quorumFor(request.op, quorum) } };
      }
      case 'Load': {
        const { quorum, ...plan } = command.plan;
        const keys = this.design.keys ?? plan.keys;
        return { ...command, plan: { ...plan, keys, ...this.quorumFor('load', quorum) } };
      }
      case 'Cut':
      case 'Heal':
      case 'SetLink': {
        if (command.kind === 'Cut') this.placeAdditionalNodes(command.links);
        const more = command.links.flatMap(({ from, to }) => this.cutWith.get(linkKey(from, to)) ?? []);
        const all = command.kind === 'SetLink' ? command.links : [...command.links, ...more];
        const links = all.filter(({ from, to }) => this.nodes.has(from) && this.nodes.has(to));
        return links.length === 0 ? command : { ...command, links };
      }
      default:
        return command;
    }
  }

  private quorumFor(kind: Parameters<typeof quorumField>[0], own: QuorumOptions | undefined) {
    const field = quorumField(kind, { ...own, ...levelsOf(this.design) });
    checkQuorum(this.settings, field?.quorum);
    return field;
  }

  /** Nodes that the recorded cluster lacked would bridge a partition, so they join its largest side. */
  private placeAdditionalNodes(cut: readonly Link[]): void {
    const additional = [...this.nodes].filter((node) => !this.recorded.has(node));
    if (additional.length === 0) return;

    for (const { from, to } of cut) this.cutWith.delete(linkKey(from, to));
    const cutsOf = (node: NodeId) => cut.filter(({ from, to }) => from === node || to === node);
    const [leastCut] = [...this.recorded].sort((a, b) => cutsOf(a).length - cutsOf(b).length);
    if (leastCut === undefined) return;

    for (const { from, to } of cutsOf(leastCut)) {
      const links = additional.map((node) => (from === leastCut ? { from: node, to } : { from, to: node }));
      this.cutWith.set(linkKey(from, to), links);
    }
  }
}
