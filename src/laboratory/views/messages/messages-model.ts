// The model of the Messages view: a request's headline and its sequence diagram.
import { shallow } from 'zustand/shallow';
import { requestHeadline, requestHeadlineText } from '#simulator/trace/headlines/request-headline.ts';
import { type StoryEvent, StoryEvents } from '#simulator/trace/log/story-events.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import type { Moment } from '../common/moment';
import type { Sequence } from './sequence';
import { briefSequence, storySequence, withSides } from './sequence-scope';

/** How many of the latest beats can add background messages to the diagram. */
const MAX_BEATS = 60;
const NO_EVENTS: readonly StoryEvent[] = [];

export interface MessagesModel {
  readonly request: RequestView | undefined;
  readonly headline: string;
  /** Whether the trace no longer has the request's messages. */
  readonly isDropped: boolean;
  readonly sequence: Sequence;
}

export interface MessagesChoices {
  /** The story with every step. */
  readonly steps: readonly Beat[];
  /** Draws only the request. Otherwise the diagram follows its key through the story. */
  readonly isBrief: boolean;
}

/** The work of the previous call, so that a moving playhead reads only new events and keeps an unchanged diagram. */
export interface MessagesCache {
  reader?: { readonly inputs: readonly unknown[]; readonly events: StoryEvents; readonly earlier: StoryEvents };
  diagram?: { readonly inputs: readonly unknown[]; readonly sequence: Sequence };
}

export function messagesModel(
  moment: Moment,
  { steps, isBrief }: MessagesChoices,
  cache: MessagesCache = {},
): MessagesModel {
  const { trace, view, index, selection } = moment;
  const count = steps.findLastIndex((beat) => beat.index <= index) + 1;
  const past = steps.slice(Math.max(0, count - MAX_BEATS), count);
  const request = selection.request && view.requests.recent.get(selection.request);
  const outcome = request && requestHeadlineText(requestHeadline(request, view));

  // Only a lesson's step can show another key than that of its request.
  const named = isBrief ? [request?.key ?? selection.key] : [request?.key, selection.key];
  const keys = [...new Set(named)].filter((key) => key !== undefined);
  if (cache.reader === undefined || !shallow(cache.reader.inputs, [trace, ...keys]))
    cache.reader = {
      inputs: [trace, ...keys],
      events: new StoryEvents(trace, keys),
      earlier: new StoryEvents(trace, keys),
    };
  const { events: reader, earlier } = cache.reader;

  // The latest events do not reach back to a request that much traffic has followed, so it is read up to its close.
  const readEvents = (): readonly StoryEvent[] => {
    const latest = reader.before(index);
    const [first] = latest;
    if (request === undefined || (first !== undefined && first.event.at <= request.startedAt)) return latest;

    const end = request.closedAt ?? request.answeredAt;
    return end === undefined ? latest : earlier.before(Math.min(index, trace.indexAfter(end)));
  };
  const isDropped = request !== undefined && request.startedAt < trace.beginsAt;
  const events = isDropped ? NO_EVENTS : readEvents();

  const buildSequence = (): Sequence => {
    const cited = {
      messages: new Set(past.flatMap((beat) => beat.messages)),
      events: new Set(past.flatMap((beat) => beat.events)),
    };
    if (request === undefined) return storySequence(isBrief ? [] : events, view, cited);

    const unsided = isBrief ? briefSequence(events, view, request) : storySequence(events, view, cited, request);
    return withSides(unsided, request.request, (at) => trace.atIndex(at));
  };
  const inputs = [events, steps, count, request, isBrief];
  if (cache.diagram === undefined || !shallow(cache.diagram.inputs, inputs))
    cache.diagram = { inputs, sequence: buildSequence() };

  const { sequence } = cache.diagram;
  const headline = outcome ?? (sequence.items.length === 0 ? 'No messages yet' : 'No recent request');
  return { request, headline, isDropped, sequence };
}
