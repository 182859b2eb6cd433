// Groups the story's beats into lines: one for each request, fault or repair.

import type { LabTime, RequestId } from '#base/ids.ts';
import { isLoadRequest } from '#base/load-request-ids.ts';
import { isSampleRequest } from '#simulator/trace/facts/sample-writes.ts';
import type { Beat, BeatTopic } from '#simulator/trace/story/beat.ts';
import { isSilent } from '#simulator/trace/story/key-moments.ts';
import { isLoss, isOutcome } from '#simulator/trace/story/step-kinds.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';

export interface StoryLine {
  /** Stays the same while the line gains beats. */
  readonly id: string;
  readonly at: LabTime;
  readonly beats: readonly Beat[];
  readonly request?: RequestView;
  /** The faults that came in the middle of the request. */
  readonly faults?: readonly Beat[];
}

export const TOPIC_TITLES: Readonly<Record<BeatTopic, string | undefined>> = {
  fault: undefined,
  request: undefined,
  traffic: undefined,
  hint: 'Hinted handoff',
  'read-repair': 'Read repair',
  'failure-detection': 'Failure detection',
  gossip: 'Gossip',
  'anti-entropy': 'Anti-entropy',
  ring: 'Ring change',
  storage: 'Storage',
};

type OpenLine = StoryLine & { readonly beats: Beat[]; readonly faults?: Beat[] };

const INTERRUPTIONS = [
  'node-crashed',
  'node-restarted',
  'node-paused',
  'node-resumed',
  'disk-wiped',
  'link-cut',
  'link-healed',
];

/** Returns the lines, oldest first. Work of one topic shares a line until the next request or fault. */
export function storyLines(
  beats: readonly Beat[],
  requests: ReadonlyMap<RequestId, RequestView>,
): readonly StoryLine[] {
  const byRequest = new Map<RequestId, OpenLine>();
  for (const [id, request] of requests)
    if (!isLoadRequest(id) && !isSampleRequest(request))
      byRequest.set(id, { id, at: request.startedAt, request, beats: [], faults: [] });
  const lines: OpenLine[] = [];
  const unplaced = [...byRequest.values()].reverse();
  const work = new Map<BeatTopic, OpenLine>();
  const placeRequestsWhile = (isDue: (line: StoryLine) => boolean) => {
    for (let next = unplaced.at(-1); next !== undefined && isDue(next); next = unplaced.at(-1)) {
      lines.push(next);
      unplaced.pop();
      work.clear();
    }
  };
  for (const beat of beats) {
    if (beat.topic === 'hint' && isSampleRequest((beat.request && requests.get(beat.request)) ?? {})) continue;

    const own = beat.request === undefined ? undefined : byRequest.get(beat.request);
    const isPartOfRequest = own?.request !== undefined && belongsTo(beat, own.request);
    if (isPartOfRequest) own.beats.push(beat);
    // A fault and a request can share an instant. Their beats then give the order.
    placeRequestsWhile((line) => line.at < beat.at || line.beats.length > 0);
    if (isPartOfRequest) continue;
    if (INTERRUPTIONS.includes(beat.kind))
      for (const line of lines) if (isInterrupted(line, beat)) line.faults?.push(beat);

    if (membershipActionOf(beat) !== undefined) work.delete(beat.topic);

    const previous = lines.at(-1);
    const open = previous !== undefined && continues(previous, beat) ? previous : work.get(beat.topic);
    const line = open ?? { id: `beat ${beat.id}`, at: beat.at, beats: [] };
    // A line appears with its first caption, and must not appear above one that is already shown.
    if (line.beats.every(isSilent)) {
      if (open !== undefined) lines.splice(lines.lastIndexOf(open), 1);
      lines.push(line);
    }
    line.beats.push(beat);
    if (TOPIC_TITLES[beat.topic] === undefined) work.clear();
    else if (line.beats[0]?.topic === beat.topic) work.set(beat.topic, line);
  }
  placeRequestsWhile(() => true);
  return lines.filter((line) => line.request !== undefined || !line.beats.every(isSilent));
}

/** Whether the beat is part of the same action or finding as the line: a wipe, a discard or a request of long ago. */
function continues({ request, beats }: StoryLine, beat: Beat): boolean {
  const last = beats.at(-1);
  if (request !== undefined || last === undefined || isLoss(beat)) return false;
  if (beat.kind === 'discard-explained') return isLoss(last);
  if (beat.request !== undefined) return beat.topic !== 'traffic' && beat.request === last.request;

  const isWipe =
    (last.kind === 'node-crashed' && beat.kind === 'disk-wiped') ||
    (last.kind === 'disk-wiped' && beat.kind === 'node-restarted');
  return isWipe && last.at === beat.at && last.nodes[0] === beat.nodes[0];
}

/** Returns the user's action, if the beat begins a change of the ring. */
export function membershipActionOf({ statement }: Beat): string | undefined {
  if (statement.kind === 'removal-proposed') return `remove ${statement.leaving}`;
  if (statement.kind !== 'node-added') return undefined;
  return statement.replaces === undefined
    ? `add ${statement.node}`
    : `replace ${statement.replaces} with ${statement.node}`;
}

/** Storing a hint is part of a write. Its delivery, and any later loss, come after the request has closed. */
const belongsTo = ({ topic, at }: Beat, { closedAt, answeredAt }: RequestView): boolean =>
  (topic === 'request' || topic === 'hint') &&
  (closedAt === undefined || answeredAt === undefined || at <= Math.max(closedAt, answeredAt));

/** A write still has replicas to reach after its response. A crash that ends a request has its beat before the outcome. */
function isInterrupted({ request, beats }: StoryLine, { at }: Beat): boolean {
  if (request === undefined || beats.length === 0) return false;

  const { op, answeredAt = at, closedAt = Number.POSITIVE_INFINITY } = request;
  return (
    (at <= answeredAt && !beats.some(isOutcome)) || (op !== 'get' && request.coordinator !== undefined && at < closedAt)
  );
}
