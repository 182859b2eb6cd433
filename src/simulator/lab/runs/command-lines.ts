// Lists a run's last commands for the report of a failed test, each request with its outcome and its values.
import type { LinkSettings } from '#base/default-link.ts';
import type { Command } from '../../cluster/conductor/commands/command';
import { returnedValues } from '../../trace/events/response-values';
import { percentText } from '../../trace/text/units';
import type { RequestsView, RequestView } from '../../trace/views/views';
import { commandText, linksText } from './command-text';
import type { Run } from './run-file';

const MAX_LISTED_COMMANDS = 50;

function responseText(request: RequestView): string {
  const { op, outcome, reason } = request;
  if (outcome === 'running') return 'no response yet';
  if (outcome !== 'ok') return reason === undefined ? outcome : `${outcome}: ${reason}`;

  const values = returnedValues(request).map(({ type, preview }) =>
    type === 'string' ? JSON.stringify(preview) : preview,
  );
  if (values.length > 1) return `ok, ${values.length} siblings: ${values.join(' and ')}`;
  return op === 'get' ? `ok, ${values[0] ?? 'not found'}` : 'ok';
}

function linkSettingsText({ latency, loss, duplicate }: LinkSettings): string {
  const duplicates = duplicate > 0 ? `, duplicates ${percentText(duplicate)}` : '';
  return `loses ${percentText(loss)}${duplicates} and takes ${latency.minMs}–${latency.maxMs} ms`;
}

/** A change to a link is logged once for each direction. */
function withJoinedLinks(commands: Run['commands']): Run['commands'] {
  const joined: Run['commands'][number][] = [];
  for (const logged of commands) {
    const { at, command } = logged;
    const last = joined.at(-1);
    if (command.kind === 'SetLink' && last?.command.kind === 'SetLink' && last.at === at) {
      const [earlier, another] = last.command.links;
      const isReverse =
        another === undefined && command.links.every(({ from, to }) => from === earlier?.to && to === earlier.from);
      if (isReverse && linkSettingsText(command.settings) === linkSettingsText(last.command.settings)) {
        joined.splice(-1, 1, { at, command: { ...command, links: [...last.command.links, ...command.links] } });
        continue;
      }
    }
    joined.push(logged);
  }
  return joined;
}

function lineText(command: Command, { recent }: RequestsView): string {
  if (command.kind === 'SetLink') return `${linksText(command.links)} ${linkSettingsText(command.settings)}`;

  const request = command.kind === 'Request' ? recent.get(command.request.request) : undefined;
  return request === undefined ? commandText(command) : `${commandText(command)} → ${responseText(request)}`;
}

export function commandLines(run: Run, requests: RequestsView): readonly string[] {
  const all = withJoinedLinks(run.commands);
  const commands = all.slice(-MAX_LISTED_COMMANDS);
  const left = all.length - commands.length;
  return [
    ...(left === 0 ? [] : [`  … ${left} earlier`]),
    ...commands.map(
      ({ at, command }) =>
        `  ${(at / 1_000_000).toFixed(3).padStart(8)}  ${lineText(command, requests).replace(/\s+/gu, ' ')}`,
    ),
  ];
}
