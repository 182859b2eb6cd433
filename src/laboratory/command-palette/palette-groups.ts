// Builds the command palette's groups for the current cluster state.

import { truncateMiddle } from '#base/text/truncate.ts';
import { STAGES } from '#base/view-names.ts';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { MESSAGE_ACTIONS } from '../actions/message-actions';
import { navigate } from '../browser/address';
import { clientRequestHandlers } from '../client-panel/use-client';
import { TERMS } from '../components/glossary/terms';
import type { PaletteItem } from '../context/products';
import { speedText } from '../format/numbers';
import { FIXED_SPEEDS } from '../player/speed-panel';
import { useScreen } from '../screen/use-screen';
import { openDynamoExample } from '../sharing/dynamo-example';
import { MAX_CLIENTS } from '../state/client-form';
import { activateClient, addClient, focusClientForm, formOf, openResolveDialog } from '../state/clients';
import { COMPARE_ROUTE } from '../state/routes';
import { selectRequest } from '../state/select-request';
import { setKey } from '../state/selected-key';
import type { StepMode } from '../state/step-modes';
import { openDialog, SIDE_TABS, showTab, type Theme, useUiStore } from '../state/ui-store';
import { valueBoxOf } from '../state/value-box';
import { openWhatIfPanel } from '../state/what-if';
import { nodeItems } from './node-items';
import { keysForSearch, type PaletteContext } from './palette-item';

const MAX_KEYS = 50;
const MAX_CHARACTERS = 24;

const STEP_MODES: readonly (readonly [stride: StepMode, each: string])[] = [
  ['event', 'event'],
  ['message', 'delivered or lost message'],
  ['key', 'event on the selected key'],
  ['decision', 'protocol decision'],
  ['fault', 'fault'],
];

const THEMES: readonly Theme[] = ['system', 'light', 'dark'];

export const paletteGroups = (context: PaletteContext) =>
  [
    { title: 'Client', items: clientItems(context) },
    { title: 'Time', items: playbackItems(context) },
    { title: 'Cluster', items: clusterItems(context) },
    { title: 'Selected message', items: messageItems(context) },
    { title: 'Nodes', items: nodeItems(context) },
    { title: 'Keys', items: keyItems(context) },
    { title: 'Analysis', items: analysisItems(context) },
    { title: 'Page', items: pageItems() },
    { title: 'Glossary', items: glossaryItems() },
    ...context.groups,
  ]
    .map(({ title, items }) => ({
      title,
      items: context.search === '' ? items.filter(({ isCommon }) => isCommon) : items,
    }))
    .filter((group) => group.items.length > 0);

const playbackItems = ({ actions, playing }: PaletteContext): readonly PaletteItem[] => [
  { label: playing ? 'Pause' : 'Play', isCommon: true, key: 'Space', run: () => void actions.togglePlay() },
  { label: 'Next caption', isCommon: true, key: 'PgDn', run: () => void actions.nextBeat() },
  { label: 'Previous caption', isCommon: true, key: 'PgUp', run: () => void actions.previousBeat() },
  { label: 'Step one event', key: '→', run: () => void actions.step() },
  { label: 'Back one event', key: '←', words: ['past', 'rewind'], run: () => void actions.back() },
  {
    label: 'Wait between actions: on or off',
    run: () => useUiStore.setState((ui) => ({ waitsBetweenActions: !ui.waitsBetweenActions })),
  },
  { label: 'Jump to the beginning', key: 'Home', run: () => void actions.toStart() },
  { label: 'Play from the beginning', run: () => void actions.playFromStart() },
  { label: 'Back to now', key: 'Esc', run: () => actions.backToNow() },
  { label: 'Branch from here', isCommon: true, key: 'b', run: () => void actions.branchHere() },
  {
    label: 'Compare designs',
    isCommon: true,
    words: ['rerun', 'side by side', 'experiment'],
    run: () => navigate(COMPARE_ROUTE),
  },
  ...STEP_MODES.map(([stride, each]) => ({
    label: `Step by ${each}`,
    words: ['step'],
    run: () => useUiStore.getState().choose({ stride }),
  })),
  ...(['auto', ...FIXED_SPEEDS] as const).map((speed) => ({
    label: `Speed ${speedText(speed)}`,
    run: () => void actions.setSpeed(speed),
  })),
];

function clusterItems({ view, actions, canAct, tools, links }: PaletteContext): readonly PaletteItem[] {
  const disabled = !canAct;

  return [
    { label: 'Load sample data', isCommon: true, disabled, run: () => void actions.loadSamples() },
    { label: 'Import data…', isCommon: true, words: ['csv', 'json', 'leveldb', 'file'], run: () => openDialog('data') },
    {
      label: 'Generate traffic…',
      isCommon: true,
      words: ['load', 'clients', 'throughput', 'latency', 'benchmark'],
      run: () => showTab('traffic'),
    },
    {
      label: 'Flush or compact a node…',
      words: ['memtable', 'SSTable', 'compaction'],
      run: () => showTab('storage'),
    },
    {
      label: 'Make a partition…',
      isCommon: true,
      key: 'p',
      words: ['split', 'cut', 'network'],
      disabled,
      run: () => openDialog('partition'),
    },
    { label: 'Cut a link…', isCommon: true, key: 'c', disabled, run: () => openDialog('cut') },
    { label: 'Heal every link', isCommon: true, words: ['partition'], disabled, run: () => void actions.healAll() },
    ...(view.hints.held.size > 0
      ? []
      : [
          {
            label: 'No hints are stored: crash a node, then write a key',
            words: ['handoff'],
            disabled: true,
            run: () => {},
          },
        ]),
    { label: 'Undo the last action', isCommon: true, key: 'u', disabled, run: () => void actions.undoLastAction() },
    { label: 'Redo', disabled, run: () => void actions.redoLastAction() },
    { label: 'Add a node…', isCommon: true, words: ['join'], disabled, run: () => openDialog('add-node') },
    {
      label: 'New cluster…',
      isCommon: true,
      words: ['Workers', 'Simulation', 'executor', 'seed'],
      run: () => openDialog('new-cluster'),
    },
    ...tools,
    ...(useScreen.getState().shows['what-if']
      ? [{ label: 'What if…', words: ['settings', 'replay', 'hinted handoff'], run: openWhatIfPanel }]
      : []),
    { label: 'Compare placement strategies', isCommon: true, run: () => openDialog('placement') },
    { label: 'All settings of this cluster', isCommon: true, run: () => openDialog('settings') },
    {
      label: 'Share this run…',
      isCommon: true,
      words: ['export', 'link', 'save', 'csv', 'json', 'keys', 'picture', 'diagram', 'SVG', 'PNG', 'slides'],
      run: () => openDialog('share'),
    },
    { label: 'Open a run…', isCommon: true, words: ['import', 'file'], run: () => openDialog('runs') },
    ...links,
  ];
}

function messageItems({ view, actions, canAct }: PaletteContext): readonly PaletteItem[] {
  if (!useScreen.getState().shows['operator-commands']) return [];

  const { selectedMessage } = useUiStore.getState();
  const message = selectedMessage === undefined ? undefined : view.messages.inFlight.get(selectedMessage);
  if (message === undefined) return [];
  return MESSAGE_ACTIONS.map(([label, fate]) => ({
    label: `${label}: ${message.type} ${message.from} → ${message.to}`,
    isCommon: true,
    disabled: !canAct,
    run: () => void actions.meddle(message.id, fate),
  }));
}

function pageItems(): readonly PaletteItem[] {
  const { choose, projector, hasCharacterShortcuts } = useUiStore.getState();
  return [
    ...[...STAGES, ...SIDE_TABS].map((tab) => ({ label: `Show ${tab}`, run: () => showTab(tab) })),
    ...THEMES.map((theme) => ({ label: `Theme: ${theme}`, run: () => choose({ theme }) })),
    { label: projector ? 'Projector off' : 'Projector on', run: () => choose({ projector: !projector }) },
    {
      label: `Single-key shortcuts ${hasCharacterShortcuts ? 'off' : 'on'}`,
      run: () => choose({ hasCharacterShortcuts: !hasCharacterShortcuts }),
    },
    { label: 'Help and keyboard shortcuts', isCommon: true, key: '?', run: () => openDialog('help') },
  ];
}

/** Wraps right-to-left text in Unicode isolates so that it does not reorder the surrounding text. */
const isolateRtl = (text: string): string =>
  /\p{Script=Hebrew}|\p{Script=Arabic}/u.test(text) ? `\u2068${text}\u2069` : text;
const shortLabel = (text: string): string => isolateRtl(truncateMiddle(text, MAX_CHARACTERS));

function clientItems({ lab, view, actions, canAct }: PaletteContext): readonly PaletteItem[] {
  const { client, clients, selectedKey } = useUiStore.getState();
  const form = formOf(useUiStore.getState(), client);
  const showsUserText = useScreen.getState().shows['user-text'];
  const box = valueBoxOf(form, { lab, view, key: selectedKey, client, clients, showsUserText });
  const { put, get, remove, read } = clientRequestHandlers(actions, client, selectedKey, form, box);
  const disabled = !canAct || selectedKey === '';
  const key = shortLabel(selectedKey);
  const name = isolateRtl(client);
  return [
    {
      label: `Focus the request form of ${client}`,
      key: 'w',
      words: ['client', 'write', 'value'],
      run: focusClientForm,
    },
    {
      label: `Put ${key} = ${box.lacks ? '…' : shortLabel(box.text)} as ${name}`,
      isCommon: true,
      words: ['write'],
      disabled: disabled || !read.ok,
      run: () => void put(),
    },
    { label: `Get ${key} as ${name}`, isCommon: true, words: ['read'], disabled, run: () => void get() },
    { label: `Delete ${key} as ${name}`, words: ['remove'], disabled, run: () => void remove() },
    {
      label: `Resolve ${key}…`,
      words: CONFLICT_KEYWORDS,
      disabled,
      run: () => openResolveDialog({ key: selectedKey }),
    },
    ...clients
      .filter((name) => name !== client)
      .map((name) => ({ label: `Client ${name}`, run: () => activateClient(name) })),
    { label: 'Add a client', disabled: clients.length >= MAX_CLIENTS, run: () => void addClient() },
  ];
}

const CONFLICT_KEYWORDS = ['conflict', 'siblings', 'merge'];

const keyItems = ({ view, actions, canAct, search }: PaletteContext): readonly PaletteItem[] =>
  keysForSearch([...view.versions.keys()], search).flatMap((key) => {
    const disabled = !canAct;
    const count = keyStateOf(view, key).siblings.length;
    const get = () => {
      setKey(key);
      void actions.get(useUiStore.getState().client, key);
    };
    return [
      { label: `Select ${key}`, run: () => setKey(key) },
      { label: `Get ${key}`, disabled, run: get },
      ...(count < 2
        ? []
        : [
            {
              label: `Resolve the ${count} siblings of ${key}…`,
              words: CONFLICT_KEYWORDS,
              disabled,
              run: () => openResolveDialog({ key }),
            },
          ]),
    ];
  });

function analysisItems({ view: { requests, versions } }: PaletteContext): readonly PaletteItem[] {
  const { choose, selectedRequest } = useUiStore.getState();
  const recent = [...requests.recent.values()];
  const request = recent.find((each) => each.request === selectedRequest) ?? recent.at(-1);
  return [
    {
      label: 'Quorum calculator…',
      isCommon: true,
      words: ['what if', 'predict', 'availability', 'staleness', 'partition'],
      run: () => openDialog('what-if'),
    },
    ...(request === undefined
      ? []
      : [
          {
            label: `Show the messages of ${request.op} ${request.key}`,
            words: ['waterfall', 'timeline', 'latency'],
            run: () => {
              selectRequest(request.request);
              showTab('messages');
            },
          },
        ]),
    ...[...versions.keys()].slice(-MAX_KEYS).map((key) => ({
      label: `Explain which nodes own ${key}`,
      words: ['hash', 'token', 'preference list'],
      run: () => {
        setKey(key);
        choose({ explained: 'key', phoneTab: 'ring' });
      },
    })),
    {
      label: 'Show the guarantees',
      isCommon: true,
      words: ['checks', 'lost'],
      run: () => choose({ areGuaranteesOpen: true, promptDismissed: true, phoneTab: 'ring' }),
    },
    { label: 'Open Dynamo’s example, D1 to D5', words: ['Figure 3', 'E1', 'E5'], run: openDynamoExample },
  ];
}

const glossaryItems = (): readonly PaletteItem[] =>
  TERMS.map(({ name, forms = [] }) => ({
    label: `Definition of ${name}`,
    words: forms,
    run: () => useUiStore.getState().choose({ dialog: 'glossary', term: name }),
  }));
