// How the network draws the request that the screen is about.
import type { RequestId } from '#base/ids.ts';
import type { RequestView } from '#simulator/trace/views/views.ts';
import type { Moment } from '../../common/moment';

export interface NetworkChoices {
  readonly selectedRequest?: RequestId | undefined;
  /** The start of a lesson's step. */
  readonly stepFrom?: number | undefined;
}

export interface NetworkModel {
  /** The request, while it is open, selected or described by the caption. */
  readonly request: RequestView | undefined;
  /** The same, unless it is only selected. */
  readonly followed: RequestView | undefined;
  /** The request whose timers are drawn. A lesson step keeps it after it has finished. */
  readonly timed: RequestView | undefined;
}

export function networkModel(
  { view, selection, caption }: Pick<Moment, 'view' | 'selection' | 'caption'>,
  { selectedRequest, stepFrom }: NetworkChoices = {},
): NetworkModel {
  const given = selection.request && view.requests.recent.get(selection.request);
  const isSelected = given?.request === selectedRequest;
  // Ignore a request from an earlier lesson step, unless it is selected.
  const current = given && (isSelected || given.startedAt >= (stepFrom ?? 0)) ? given : undefined;
  const followed = current?.closedAt === undefined || caption?.request === current.request ? current : undefined;

  return { request: isSelected ? current : followed, followed, timed: stepFrom === undefined ? followed : current };
}
