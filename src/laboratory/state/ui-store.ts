// The UI store: selection, playhead, open dialog and preferences. Cluster state is never stored here; it is derived
// from the trace. Preferences persist in localStorage and are validated on load.

import { z } from 'zod';
import { create } from 'zustand';
import { omitUndefined } from '#base/collections.ts';
import type { LabTime, MessageId, NodeId, RequestId } from '#base/ids.ts';
import { type Mechanism, parseStage, type Stage } from '#base/view-names.ts';
import type { Tempo } from '#simulator/lab/playback/lesson-tempo.ts';
import type { RunSelection } from '#simulator/lab/runs/run-file.ts';
import { EVENT_CLASS_NAMES } from '#simulator/trace/events/event-class.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { TrafficMark } from '#simulator/trace/views/views.ts';
import { readStored, writeStored } from '../browser/local-storage';
import { type ClientForm, MAX_CLIENTS, validateClientName } from './client-form';
import type { ViewChoices } from './view-choices';

export type Theme = Preferences['theme'];
export const SIDE_TABS = ['story', 'events'] as const;
export type SideTab = (typeof SIDE_TABS)[number];
/** What a phone or an embed shows: the stage (`ring`) or a panel. On a phone, every panel is the side column. */
export type PhoneTab = 'ring' | 'client' | 'inspect';

/** Validates a tab name read from a URL, a run or a lesson file. */
export const parseSideTab = (name: string | undefined): SideTab | undefined => SIDE_TABS.find((tab) => tab === name);

/** A span of history, such as a lesson step, that plays at its own tempo and pauses at its end. */
export interface PlaybackSegment {
  readonly from: LabTime;
  readonly to: LabTime;
  readonly tempo: Tempo;
}

/**
 * The playhead position. `index` is the number of trace events applied; if absent, all events up to `at` are applied.
 * If `playing` is set, history replays until it reaches the live view or the end of `stretch`.
 */
export type ViewPosition =
  | 'live'
  | { readonly at: LabTime; readonly index?: number; readonly playing?: true; readonly stretch?: PlaybackSegment };

/**
 * What last set the key. A `choice` is a click, an Undo, a lesson's step or a run's opening. A `move` follows the
 * playhead, a program or the traffic, and never changes the captions. Nobody has chosen a `default` key.
 */
export type KeyCause = 'typing' | 'choice' | 'move' | 'default';

/** The displayed run's key. Only `setKey` changes it. */
export interface KeyState {
  /** Empty while the form's key box is. */
  readonly selectedKey: string;
  readonly keyCause: KeyCause;
  /** The key whose requests and repairs get captions even in a burst. */
  readonly narratedKey: string | undefined;
}

export const DEFAULT_KEY: KeyState = { selectedKey: 'cart:alice', keyCause: 'default', narratedKey: undefined };

export interface Selection {
  readonly selectedNode: NodeId | undefined;
  readonly selectedMessage: MessageId | undefined;
  readonly selectedRequest: RequestId | undefined;
  readonly selectedEventIndex: number | undefined;
}

/** What Why? was asked about. `until` is the trace index up to which a key, or a write's fate, is followed. */
export type Question = ({ readonly request: RequestId } | { readonly key: string }) & {
  readonly until?: number | undefined;
};

/** The laboratory's dialogs. A dialog about a node, such as 'remove-node', applies to the selected node. */
export type LabDialog =
  | 'help'
  | 'palette'
  | 'settings'
  | 'new-cluster'
  | 'share'
  | 'runs'
  | 'data'
  | 'cut'
  | 'partition'
  | 'resolve'
  | 'add-node'
  | 'replace-node'
  | 'remove-node'
  | 'conditions'
  | 'placement'
  | 'what-if'
  | 'glossary';

/** The id of another product's dialog is `product/name`. */
export type Dialog = LabDialog | `${string}/${string}`;

const preferencesSchema = z.object({
  theme: z.enum(['system', 'light', 'dark']),
  projector: z.boolean(),
  /** Letters, digits and Space act as shortcuts without a modifier key. */
  hasCharacterShortcuts: z.boolean(),
  sideTab: z.enum(SIDE_TABS).catch('story'), // earlier releases also had `load`
  hiddenEvents: z.array(z.enum(EVENT_CLASS_NAMES)).readonly(),
  /** The user has closed the welcome card that appears on the first visit. */
  promptDismissed: z.boolean(),
  /** The client form shows value types, blind writes and request quorums. */
  showsOptions: z.boolean(),
  /** The views add what an engineer needs, such as hashes, clocks and earlier requests. */
  showsDetails: z.boolean(),
  stride: z.enum(['event', 'key', 'message', 'fault', 'decision']),
  /** The lab pauses when all that an action caused has happened, and resumes with the next action. */
  waitsBetweenActions: z.boolean(),
  /** Every step of the story gets a caption, and not only its key moments. */
  showsEveryStep: z.boolean(),
  clients: z.array(z.string()).min(1).max(MAX_CLIENTS).refine(areValidClientNames).readonly(),
});

type Preferences = Readonly<z.output<typeof preferencesSchema>>;

export interface UiState extends KeyState, Selection, ViewChoices, Preferences {
  readonly viewPosition: ViewPosition;
  /** The view that the user has chosen. A shared run can show another: see `shownView`. */
  readonly stage: Stage;
  /** The figure that stays open in the Overview, whatever the captions are about. */
  readonly keptFigure: Mechanism | undefined;
  /** For each open figure that is under the pointer or has the focus, the one that the captions had opened by then. */
  readonly heldFigures: readonly Mechanism[];
  readonly isSideFolded: boolean;
  /** The view in which the node was selected. */
  readonly nodeSelectedIn: Stage | undefined;
  /** False if the node was selected by a click that opened its menu instead. */
  readonly showsNodeDetails: boolean;
  readonly phoneTab: PhoneTab;
  readonly dialog: Dialog | undefined;
  /** The subject of the panel that explains ownership: the selected key, or the index of a token range. */
  readonly explained: 'key' | number | undefined;
  /** While it is set, the stage shows its answer in place of the view. */
  readonly question: Question | undefined;
  /** Why? hides the caption, which may be about another request. */
  readonly isCaptionHidden: boolean;
  /** The request of the traffic that is being replayed. Its beats take the place of the run's. */
  readonly watched: { readonly mark: TrafficMark; readonly beats: readonly Beat[] } | undefined;
  readonly areGuaranteesOpen: boolean;
  /** The user's choice to give the hash ring the stage, or to take it away. Without one, ring changes and lessons decide. */
  readonly isRingEnlarged: boolean | undefined;
  /** The term that the glossary scrolls to. */
  readonly term: string | undefined;
  /** The name of the simulated client that the client form acts as. */
  readonly client: string;
  /** Forms by client name. A missing entry means the default form. */
  readonly forms: ReadonlyMap<string, ClientForm>;
  /** Updates the given selection fields and keeps the others. */
  select(selection: Partial<Selection>): void;
  clearSelection(): void;
  goTo(position: ViewPosition): void;
  choose(choice: Partial<Omit<UiState, keyof (KeyState & Selection) | Method>>): void;
}

type Method = 'select' | 'clearSelection' | 'goTo' | 'choose';

const STORAGE_KEY = 'ringside.choices';

const storedSchema = preferencesSchema.partial();

function areValidClientNames(clients: readonly string[]): boolean {
  return new Set(clients).size === clients.length && clients.every((name) => validateClientName(name) === undefined);
}

const DEFAULTS: Preferences = {
  theme: 'system',
  projector: false,
  hasCharacterShortcuts: true,
  sideTab: 'story',
  hiddenEvents: ['gossip', 'network', 'storage'],
  promptDismissed: false,
  showsOptions: false,
  showsDetails: false,
  stride: 'event',
  waitsBetweenActions: false,
  showsEveryStep: false,
  clients: ['phone', 'laptop'],
};

const NOTHING_SELECTED: Selection = {
  selectedNode: undefined,
  selectedMessage: undefined,
  selectedRequest: undefined,
  selectedEventIndex: undefined,
};

const loadPreferences = () => omitUndefined(readStored(STORAGE_KEY, storedSchema) ?? {});

const preferences: Preferences = { ...DEFAULTS, ...loadPreferences() };

export type ChoiceChanges = Partial<UiState>;

const choiceListeners = new Set<(changes: ChoiceChanges) => void>();

/** Returns a function that removes the listener. */
export function onChoice(listener: (changes: ChoiceChanges) => void): () => void {
  choiceListeners.add(listener);
  return () => void choiceListeners.delete(listener);
}

/**
 * Makes the user's choice of what to look at, just before the stores get the changes. Without changes, the user keeps
 * what is on display.
 */
export function makeChoice(changes: ChoiceChanges = {}): void {
  for (const listener of choiceListeners) listener(changes);
}

/** Setting one of these is a choice, like any selection. */
const PICTURE_FIELDS = ['stage', 'keptFigure', 'gossip', 'merkle', 'question', 'explained', 'dialog'] as const;

export const useUiStore = create<UiState>()((set) => ({
  ...preferences,
  ...DEFAULT_KEY,
  ...NOTHING_SELECTED,
  viewPosition: 'live',
  stage: 'ring',
  keptFigure: undefined,
  heldFigures: [],
  isSideFolded: false,
  nodeSelectedIn: undefined,
  showsNodeDetails: true,
  phoneTab: 'ring',
  dialog: undefined,
  explained: undefined,
  question: undefined,
  isCaptionHidden: false,
  watched: undefined,
  areGuaranteesOpen: false,
  isRingEnlarged: undefined,
  term: undefined,
  client: preferences.clients[0] ?? '',
  forms: new Map(),
  select(selection) {
    makeChoice(selection);
    set(({ stage }) => ({
      ...selection,
      ...('selectedNode' in selection && { nodeSelectedIn: stage, showsNodeDetails: true }),
    }));
  },
  clearSelection() {
    makeChoice();
    set({ ...NOTHING_SELECTED, explained: undefined, question: undefined });
  },
  goTo: (viewPosition) => set({ viewPosition }),
  choose(choice) {
    if (PICTURE_FIELDS.some((field) => field in choice)) makeChoice(choice);
    set(choice);
  },
}));

/** Opens a dialog, after selecting the node that it applies to. */
export function openDialog(dialog: Dialog, selection: Partial<Selection> = {}): void {
  makeChoice(selection);
  useUiStore.setState({ ...selection, dialog });
}

export const askWhy = (question: Question): void => useUiStore.getState().choose({ question, phoneTab: 'ring' });

// An answer gives way to another view, and to another request.
useUiStore.subscribe(({ question, stage, selectedRequest }, before) => {
  const hasMovedOn = stage !== before.stage || selectedRequest !== before.selectedRequest;
  if (question !== undefined && question === before.question && hasMovedOn)
    useUiStore.setState({ question: undefined });
});

/** Brings a view or a tab of the side column on screen. */
export function showTab(tab: Stage | SideTab): void {
  const sideTab = parseSideTab(tab);
  useUiStore
    .getState()
    .choose(
      sideTab === undefined
        ? { stage: parseStage(tab) ?? 'ring', phoneTab: 'ring', question: undefined }
        : { sideTab, phoneTab: 'inspect', promptDismissed: true, isSideFolded: false },
    );
}

/** Returns the selected node, unless the user has only opened its menu. */
export const chosenNode = ({ selectedNode, showsNodeDetails }: UiState): NodeId | undefined =>
  showsNodeDetails ? selectedNode : undefined;

/** The limit of a key in a run file. */
const MAX_KEY_LENGTH = 1024;

export const isRecordableKey = (key: string): boolean => key !== '' && key.length <= MAX_KEY_LENGTH;

/** Returns the key, unless nobody has chosen it or no run can have it. */
export const chosenKey = ({ selectedKey, keyCause }: KeyState): string | undefined =>
  keyCause !== 'default' && isRecordableKey(selectedKey) ? selectedKey : undefined;

/** Returns what a saved run records of the page, so that it opens at the same place. */
export function captureViewState({ sessionStart }: { readonly sessionStart: number }): RunSelection {
  const ui = useUiStore.getState();
  const { viewPosition, selectedRequest, sideTab, stage, keptFigure } = ui;
  const { at, index } = viewPosition === 'live' ? {} : viewPosition;
  return {
    at,
    index: index === undefined ? undefined : index - sessionStart,
    key: chosenKey(ui),
    node: chosenNode(ui),
    request: selectedRequest,
    tab: sideTab,
    stage: stage === 'ring' ? undefined : stage,
    ...(keptFigure !== undefined && { figure: keptFigure }),
  };
}

useUiStore.subscribe((now, before) => {
  const keys = Object.keys(DEFAULTS) as (keyof Preferences)[];
  const changed = keys.filter((key) => now[key] !== before[key]);
  if (changed.length === 0) return;
  const pickPreferences = (names: readonly (keyof Preferences)[]) =>
    Object.fromEntries(names.map((name) => [name, now[name]]));
  // Overwrite only changed preferences, because another tab may have changed the others.
  writeStored(STORAGE_KEY, { ...pickPreferences(keys), ...loadPreferences(), ...pickPreferences(changed) });
});
