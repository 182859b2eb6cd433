// What every view's model is computed from. The page, embeds, slides and tests all describe a moment this way.
import type { LabTime, NodeId } from '#base/ids.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import type { TraceLog } from '#simulator/trace/log/trace-log.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { ClusterView } from '#simulator/trace/views/views.ts';
import type { Subject } from '../../playback/playback';

export interface Moment {
  readonly trace: TraceLog;
  readonly settings: Settings;
  /** The playhead: its time, and the number of events before it. */
  readonly at: LabTime;
  readonly index: number;
  /** The cluster at the playhead, and its members. */
  readonly view: ClusterView;
  readonly nodes: readonly NodeId[];
  /** What the screen is about. A model takes its key and its request as given, and looks for no others. */
  readonly selection: Subject;
  readonly caption: Beat | undefined;
}
