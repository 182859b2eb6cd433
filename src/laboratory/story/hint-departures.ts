// A key moment tells of a hint once it has arrived. While it travels, the caption would be about something else than the
// picture, so the step that sends it gets a caption too, the first time since the last reload.

import { isSampleRequest } from '#simulator/trace/facts/sample-writes.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';

/** The first hint to be sent to a fallback, and the first to be handed over, speak for all that follow. */
export function withHintDepartures(
  moments: readonly CaptionedBeat[],
  steps: readonly Beat[],
  trace: TraceLog,
): readonly CaptionedBeat[] {
  const byId = new Map(moments.map((moment) => [moment.id, moment]));
  const captions: CaptionedBeat[] = [];
  const firstOfKind = new Map<Beat['kind'], Beat>();

  for (const step of steps) {
    if (step.kind === 'reloaded') firstOfKind.clear();

    const first = firstOfKind.get(step.kind);
    const changesFallback = step.statement.kind === 'timed-out' && step.statement.owners.length > 0;
    const isNews = first === undefined || (changesFallback && first.request === step.request);
    const moment = byId.get(step.id);
    if (moment !== undefined) captions.push(moment);
    else if (isNews && sendsHint(step, trace)) {
      firstOfKind.set(step.kind, step);
      captions.push(step);
    }
  }
  return captions;
}

/** Whether the step hands a hint over, or sends a write to a fallback. */
function sendsHint(step: Beat, trace: TraceLog): boolean {
  const { statement, request } = step;
  if (statement.kind === 'hint-sent') return true;
  if (statement.kind !== 'timed-out' || statement.fallbacks.length === 0) return false;

  const sent = request && trace.latest().requests.recent.get(request);
  return sent !== undefined && sent.op !== 'get' && !isSampleRequest(sent) && !isStoppedAtOnce(step, trace);
}

/** A cut link loses a message at the instant of its sending. */
function isStoppedAtOnce({ messages, at }: Beat, trace: TraceLog): boolean {
  const lost = trace.events({ kind: 'MessageLost', from: at, to: at });
  return messages.every((id) => lost.some((event) => event.kind === 'MessageLost' && event.id === id));
}
