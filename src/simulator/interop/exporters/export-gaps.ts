// Finds what an export of a trace would lack, so that it is never cut short without the user's consent.
import { joinWithAnd } from '#base/text/format-list.ts';
import type { LoadPlan } from '../../cluster/wire/load';
import type { TraceLog } from '../../trace/log/trace-log';
import { momentText } from '../../trace/text/units';
import { EXPORTERS, type ExportFormat } from './exporters';

export interface ExportGaps {
  /** One sentence for each missing part. */
  readonly messages: readonly string[];
  /** When the remaining part begins, in µs. Undefined if it has the beginning of the run. */
  readonly from: number | undefined;
}

/** Returns undefined if the trace has everything that the format exports. */
export function findExportGaps(format: ExportFormat, trace: TraceLog): ExportGaps | undefined {
  const from = lateStartOf(trace);
  const gossipFrom = trace.completeFrom > trace.firstIndex ? trace.eventAt(trace.completeFrom)?.at : undefined;
  const lacksGossip = gossipFrom !== undefined && EXPORTERS[format].reads === 'all events';

  const started = trace.events({ from: 0, kind: 'LoadStarted' }).filter((event) => event.kind === 'LoadStarted');
  const running = [...trace.earliestView().loads.all.values()].filter(({ endedAt }) => endedAt === undefined);
  const messages = [
    from === undefined ? undefined : `The events before ${momentText(from)} are no longer in the trace.`,
    lacksGossip ? `The idle gossip before ${momentText(gossipFrom)} is no longer in the trace.` : undefined,
    untracedLoadsText([...running.map(({ plan }) => plan), ...started]),
  ].filter((message) => message !== undefined);

  return messages.length === 0 ? undefined : { messages, from };
}

/** A trace begins late if it has dropped events, or lacks the sessions before a reload. */
function lateStartOf(trace: TraceLog): number | undefined {
  const first = trace.eventAt(trace.firstIndex);
  return first?.kind === 'LabOpened' && first.session === 1 ? undefined : first?.at;
}

export function untracedLoadsText(loads: readonly Pick<LoadPlan, 'load' | 'trace'>[]): string | undefined {
  const names = loads.flatMap(({ load, trace }) => (trace === 'all' ? [] : load));
  return names.length === 0 ? undefined : `Requests of ${joinWithAnd(names)} were only counted, and not recorded.`;
}
