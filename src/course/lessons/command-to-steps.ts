// Converts a logged command to equivalent script steps.

import { assertUnreachable } from '#base/assert.ts';
import { omitUndefined } from '#base/collections.ts';
import type { NodeId } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import type { Command, GivenContext, Link, RequestCommand } from '#simulator/cluster/conductor/commands/command.ts';
import { linksAcrossGroups, selectLinks } from '#simulator/lab/api/arguments.ts';
import type { Json } from '#store/protocol/value.ts';
import { escapeTemplate } from '../formulas/template';

const FILES = { wal: 'log', manifest: 'manifest', sst: 'table' } as const;

/** Each request is named after its id, such as `r1`. Throws LabError `no-lesson` if no step can express the command. */
export function commandToSteps(command: Command): readonly object[] {
  switch (command.kind) {
    case 'Request':
      return [{ begin: requestStep(command) }];

    case 'Flush':
      return [{ begin: { flush: command.node } }];
    case 'Compact':
      return [{ begin: { compact: command.node } }];
    case 'Repair':
      return [{ begin: { repair: [command.node, command.peer] } }];

    case 'Kill':
      return [{ kill: command.node }];
    case 'Start':
      return [{ start: command.node }];
    case 'Wipe':
      return [{ wipe: command.node }];
    case 'PauseNode':
      return [{ pauseNode: command.node }];
    case 'ResumeNode':
      return [{ resumeNode: command.node }];
    case 'RemoveNode':
      return [{ removeNode: command.node }];
    case 'FlipBit':
      return [{ flipBit: [command.node, FILES[command.store]] }];
    case 'ImportDisk':
      return [{ importDisk: [command.node, command.zip] }];
    case 'SetDisk':
      return [{ setDisk: [command.node, { latency: command.latency }] }];
    case 'SetClock': {
      const { node, offsetMs, driftPpm } = command;
      return [{ setClock: [node, omitUndefined({ offsetMs, driftPpm })] }];
    }

    case 'AddNode': {
      const { member, seed, replaces } = command;
      const added = omitUndefined({ ...member, seed });
      return [replaces === undefined ? { addNode: added } : { replaceNode: [replaces, added] }];
    }

    case 'Message':
      return [{ message: [command.id, command.fate] }];
    case 'Cut':
      return cutSteps(command.links);
    case 'Heal':
      return healSteps(command.links);
    case 'SetLink':
      return command.links.map(({ from, to }) => ({ setLink: [from, to, command.settings], oneWay: true }));

    case 'Load': {
      const { load: _name, quorum, ...options } = command.plan;
      const durationMs = options.untilStopped ? undefined : options.durationMs;
      return [{ startLoad: omitUndefined({ ...options, durationMs, ...quorum }) }];
    }
    case 'StopLoad':
      return [{ stopLoad: command.load }];
    default:
      return assertUnreachable(command);
  }
}

function requestStep({ request, via }: RequestCommand): object {
  const options = omitUndefined({ via, client: request.client, ...request.quorum, as: request.request });
  if (request.op === 'get') return { get: escapeBraces(request.key), ...options };
  const replaced = contextOptions(request.client, request.context);
  if (request.op === 'delete') return { delete: escapeBraces(request.key), ...options, ...replaced };
  const { value } = request;
  if (value.type === 'bytes')
    throw new LabError(
      'no-lesson',
      `${request.request} of this run writes bytes, but a lesson supports only text and JSON values.`,
    );
  return {
    put: [escapeBraces(request.key), escapeBraces(value.type === 'string' ? value.text : value.json)],
    ...options,
    ...replaced,
  };
}

function contextOptions(client: string | undefined, context: GivenContext): object {
  if (context === undefined) return client === undefined ? {} : { blind: true };
  if (context === 'known') return {};
  if ('answer' in context) return { context: context.answer };
  return { context: Object.fromEntries(context.map(({ actor, counter }) => [actor, counter])) };
}

/** Doubles braces so that a lesson does not read them as placeholders. */
export function escapeBraces<Given extends Json>(given: Given): Json {
  if (typeof given === 'string') return escapeTemplate(given);
  if (Array.isArray(given)) return given.map(escapeBraces);
  if (typeof given !== 'object' || given === null) return given;
  return Object.fromEntries(Object.entries(given).map(([field, one]) => [field, escapeBraces(one as Json)]));
}

function cutSteps(links: readonly Link[]): readonly object[] {
  const nodes = [...new Set(links.map(({ from }) => from))];
  const directions = new Set(links.map(({ from, to }) => `${from}>${to}`));
  const groups: NodeId[][] = [];
  for (const node of nodes) {
    const group = groups.find(([first]) => !directions.has(`${first}>${node}`));
    if (group === undefined) groups.push([node]);
    else group.push(node);
  }
  if (groups.length > 1 && nodes.length > 2 && areSameLinks(links, linksAcrossGroups(nodes, groups)))
    return [{ partition: groups.slice(0, -1) }];
  return combineDirections(links).map(({ from, to, isBoth }) =>
    isBoth ? { cut: [from, to] } : { cut: [from, to], oneWay: true },
  );
}

function healSteps(links: readonly Link[]): readonly object[] {
  const nodes = [...new Set(links.map(({ from }) => from))];
  if (areSameLinks(links, selectLinks(nodes))) return [{ heal: nodes.length === 2 ? nodes : [] }];
  const node = nodes.find((one) => areSameLinks(links, selectLinks(nodes, one)));
  return node === undefined
    ? combineDirections(links).map(({ from, to }) => ({ heal: [from, to] }))
    : [{ heal: [node] }];
}

/** Combines the two directions of a link into one entry. */
function combineDirections(links: readonly Link[]): readonly (Link & { readonly isBoth: boolean })[] {
  return links.flatMap(({ from, to }, i) => {
    const reverse = links.findIndex((one) => one.from === to && one.to === from);
    return reverse !== -1 && reverse < i ? [] : [{ from, to, isBoth: reverse !== -1 }];
  });
}

const areSameLinks = (a: readonly Link[], b: readonly Link[]): boolean =>
  a.length === b.length && a.every(({ from, to }, i) => b[i]?.from === from && b[i]?.to === to);
