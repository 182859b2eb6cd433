// The names of the page's parts. Lessons hide and highlight them, exercises list those that they need, and views ask
// whether they show. Lesson and exercise files contain these names, so never rename one.

import type { Stage } from '#base/view-names.ts';

/** The parts of a lesson's diagram, by view. A view reads the name, or has it in a `data-part` attribute. */
export const DIAGRAM_PARTS = {
  any: ['headline', 'caption', 'beside'],
  ring: ['key', 'token', 'wrap', 'range', 'ranges', 'slots', 'owners', 'hash', 'remainder', 'preference-list'],
  ringCards: ['replica', 'stored', 'stale', 'hint', 'status', 'role', 'quorum', 'quorum-name', 'quorum-slots'],
  ringNetwork: ['request', 'message', 'timer', 'gossip', 'repair-name', 'datacenter', 'side', 'sides', 'side-name'],
  /** Drawn only if highlighted. Unlike other highlights, they also apply before the learner has acted. */
  additions: ['copies', 'contexts', 'divergence', 'load', 'items'],
  versions: ['graph', 'ancestry', 'lanes', 'details', 'comparison', 'causes', 'merge', 'next-put', 'wall-clocks'],
  versionBoxes: ['version', 'label', 'clock', 'timestamp', 'change', 'tombstone'],
  versionStatuses: ['current', 'sibling', 'superseded', 'losing', 'overruled', 'lost', 'reaped', 'unheld'],
  gossip: ['network', 'matrix', 'plot', 'detector', 'exchange', 'confirmation'],
  gossipStates: ['heartbeat', 'silence', 'suspected', 'down'],
  merkle: ['tree', 'root', 'bucket', 'differing', 'skipped', 'keys', 'cost', 'difference-count', 'bucket-numbers'],
  storage: ['log', 'memtable', 'table', 'filter', 'bloom', 'false-positive', 'compaction', 'disk', 'legend'],
  storageDetails: ['entry', 'entries', 'table-entries', 'metadata', 'numbers', 'unsearched', 'shadowed'],
  keys: ['moved'],
  history: ['read', 'write', 'outcome', 'latency', 'earlier'],
  traffic: ['totals', 'failed', 'lost', 'stale', 'siblings', 'served'],
  waterfall: ['late'],
  system: ['coordination', 'replication', 'detection', 'conflicts', 'repair', 'storage'],
} as const;

/** Each is followed by a colon and a node's name or a level's number, as in `node:n1`. */
export const PART_PREFIXES = ['node', 'from', 'of', 'by', 'row', 'level'] as const;

export type DiagramPart =
  (typeof DIAGRAM_PARTS)[keyof typeof DIAGRAM_PARTS][number] | `${(typeof PART_PREFIXES)[number]}:${string}`;

export const NO_PARTS: readonly DiagramPart[] = [];

/** The actions that a task can allow in addition to client requests. */
export const ACTIONS = ['kill', 'cut', 'slow', 'pause', 'clock', 'ring', 'wipe', 'quorum'] as const;
export type Action = (typeof ACTIONS)[number];

/** The client form, its Delete button, several clients with their contexts, the header's mode, the request options. */
type OptionalControl = 'requests' | 'delete' | 'context' | 'mode' | 'extras';

/** A control or a view that an exercise can do without. `extras` also brings the guarantee checks. */
export type ExercisePart = OptionalControl | Exclude<Stage, 'ring' | 'traffic' | 'messages'>;

export type FramePart =
  | 'top-bar'
  | 'view-tabs'
  | 'story-tab'
  | 'stage'
  | 'lesson-bar'
  | 'lesson-menu'
  | 'fold-button'
  | 'page-buttons'
  | 'help-menu'
  | 'saved-runs'
  | 'floating-cards'
  | 'column-cards'
  | 'run-strip'
  | 'run-title'
  | 'paused-lesson'
  | 'experiment-note'
  | 'lesson-links'
  | 'replay-progress'
  | 'course-card'
  | 'course-links'
  | 'lesson-objective'
  | 'present-button'
  | 'welcome'
  | 'stage-welcome'
  | 'history-banner'
  | 'history-label'
  | 'player'
  | 'plain-player'
  | 'ending-switch'
  | 'other-ending'
  | 'settings-chip'
  | 'narration';

export type ControlPart =
  | OptionalControl
  | 'secondary-controls'
  | 'settings'
  | 'what-if'
  | 'what-if-button'
  | 'operator-commands'
  | 'resolve'
  | 'quorum-steppers'
  | 'quorum-fields'
  | 'quorum-summary'
  | 'guarantees'
  | 'top-bar-guarantees'
  | 'stage-guarantees'
  | 'client-form'
  | 'open-form'
  | 'quick-form'
  | 'quick-delete'
  | 'form-shortcut'
  | 'node-list-faults'
  | 'fault-controls'
  | 'node-details'
  | 'view-actions'
  | 'view-controls'
  | 'view-footer'
  | 'request-links'
  | 'remedy-buttons'
  | 'debug-button';

export type NetworkPart =
  | 'mechanisms'
  | 'mechanisms-column'
  | 'small-ring'
  | 'ring-toolbar'
  | 'small-ring-toolbar'
  | 'traffic-button'
  | 'ring-details'
  | 'availability'
  | 'other-requests'
  | 'current-beat'
  | 'user-text';

/** A part that `screenOf` shows or leaves out. */
export type PagePart = FramePart | ControlPart | NetworkPart;
