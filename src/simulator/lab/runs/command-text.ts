// Formats a logged command as one line: `phone puts cart:alice ["pen"] via n1`, `cut: n1, n2 – n3, n4, n5`.
import { assertUnreachable } from '#base/assert.ts';
import type { NodeId } from '#base/ids.ts';
import { summarise } from '#store/protocol/value.ts';
import type { Command, Link, RequestCommand } from '../../cluster/conductor/commands/command';
import { describeLoadPlan } from '../../trace/text/load-text';
import { quorumOptionsText } from '../../trace/text/shared-text';

const MAX_LISTED_LINKS = 3;

export function commandText(command: Command): string {
  switch (command.kind) {
    case 'Request':
      return requestText(command);

    case 'Flush':
      return `flush ${command.node}`;
    case 'Compact':
      return `compact ${command.node}`;
    case 'Repair':
      return `repair ${command.node} with ${command.peer}`;

    case 'Kill':
      return `${command.node} crashes`;
    case 'Start':
      return `${command.node} restarts`;
    case 'Wipe':
      return `${command.node} loses its disk`;
    case 'FlipBit':
      return `a bit flips on the disk of ${command.node}`;
    case 'ImportDisk':
      return `${command.node} gets an imported disk`;
    case 'SetDisk':
      return `each disk access of ${command.node} takes ${command.latency.minMs}–${command.latency.maxMs} ms`;
    case 'SetClock':
      return `the clock of ${command.node} is set`;
    case 'PauseNode':
      return `${command.node} is paused`;
    case 'ResumeNode':
      return `${command.node} resumes`;

    case 'AddNode':
      return `${command.member.id} ${command.replaces === undefined ? 'joins' : `replaces ${command.replaces}`}`;
    case 'RemoveNode':
      return `${command.node} leaves`;

    case 'Message':
      return `manual action on message ${command.id}`;
    case 'Cut':
      return `cut: ${linksText(command.links)}`;
    case 'Heal':
      return `healed: ${linksText(command.links)}`;
    case 'SetLink':
      return `changed: ${linksText(command.links)}`;

    case 'Load':
      return `${command.plan.load}: ${describeLoadPlan(command.plan)}`;
    case 'StopLoad':
      return `${command.load} is stopped`;
    default:
      return assertUnreachable(command);
  }
}

function requestText({ request, via }: RequestCommand): string {
  const value = request.op === 'put' ? ` ${summarise(request.value).preview}` : '';
  const who = request.client === undefined ? request.op : `${request.client} ${request.op}s`;
  return `${who} ${request.key}${value}${via === undefined ? '' : ` via ${via}`}${quorumOptionsText(request.quorum)}`;
}

/** Describes links as two node groups where possible; otherwise lists them, or counts them if there are many. */
export function linksText(links: readonly Link[]): string {
  const names = [...new Set(links.flatMap(({ from, to }) => [from, to]))];
  if (names.length > 2 && links.length === names.length * (names.length - 1)) return `all links of ${names.join(', ')}`;
  const left = links.filter(({ to }) => to === links[0]?.to).map(({ from }) => from);
  const right = links.filter(({ from }) => from === links[0]?.from).map(({ to }) => to);
  const directions = new Set(links.map(({ from, to }) => `${from}>${to}`));
  const hasLink = (from: NodeId, to: NodeId) => directions.has(`${from}>${to}`);
  const all = left.length * right.length;
  if (left.every((a) => right.every((b) => hasLink(a, b)))) {
    if (links.length === all) return `${left.join(', ')} → ${right.join(', ')}`;
    if (links.length === 2 * all && left.every((a) => right.every((b) => hasLink(b, a))))
      return `${left.join(', ')} – ${right.join(', ')}`;
  }
  return links.length > MAX_LISTED_LINKS
    ? `${links.length} links`
    : links.map(({ from, to }) => `${from} → ${to}`).join(', ');
}
