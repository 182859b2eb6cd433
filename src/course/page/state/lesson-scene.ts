// What a lesson step shows. It depends only on the step, not on how the student reached it.

import type { LabTime, RequestId } from '#base/ids.ts';
import { type Mechanism, parseStage, STAGE_NAMES } from '#base/view-names.ts';
import { DIAGRAM_PARTS, type DiagramPart } from '#laboratory/guidance/parts.ts';
import { withoutResponses, withValue } from '#laboratory/state/client-form.ts';
import { changeForm } from '#laboratory/state/clients.ts';
import { lastKeyOf } from '#laboratory/state/runs.ts';
import { setKey } from '#laboratory/state/selected-key.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';
import type { LessonPanel, LessonStage } from '../../lessons/lesson-schema';
import type { NarratedShow } from '../../lessons/narrate-lesson';
import type { PreparedLesson } from '../../lessons/narration-client';

export const LESSON_STAGE_NAMES: Readonly<Record<LessonStage, string>> = {
  ...STAGE_NAMES,
  history: 'Request history',
  waterfall: 'Request timing',
  keys: 'Keys on each node',
  replicas: 'Replicas on the ring',
  shares: 'Each node’s share of the ring',
  system: 'The whole system',
  day: 'The busiest day',
  designs: 'Your designs',
  'design-space': 'All designs',
  'merkle-build': 'Building a Merkle tree',
};

export interface Scene extends Omit<NarratedShow, 'panels' | 'highlight'> {
  readonly stage: LessonStage;
  readonly panels: readonly LessonPanel[];
  readonly highlight: readonly DiagramPart[];
}

/** Returns what the step shows. Omits the step's highlight until the learner responds, so as not to give away the answer. */
export function sceneOf({ steps }: Pick<PreparedLesson, 'steps'>, step: number, isAsking: boolean): Scene {
  const { show, ask } = steps[Math.min(step, steps.length - 1)] ?? {};
  const additions = DIAGRAM_PARTS.additions.filter((part) => show?.highlight?.includes(part));
  const chosen = isAsking ? (ask?.show ?? { ...show, highlight: additions }) : show;
  const { stage = 'ring', panels = [], highlight = [] } = chosen ?? {};
  return { ...chosen, stage, panels, highlight };
}

/** A step that highlights one of these parts opens its figure. Hiding the first part hides the figure. */
const FIGURE_PARTS: readonly (readonly [Mechanism, readonly DiagramPart[]])[] = [
  ['versions', ['graph', 'version', 'sibling']],
  ['gossip', ['gossip', 'matrix', ...DIAGRAM_PARTS.gossipStates]],
  ['merkle', ['tree', 'root', 'differing']],
  ['ring', ['ranges', 'preference-list']],
];

/** Returns the figure that the step is about. Its picture must make room for that. */
export const highlightedFigure = ({ highlight, hide = [] }: Scene): Mechanism | undefined =>
  FIGURE_PARTS.find(
    ([, parts]) => parts.some((part) => highlight.includes(part)) && !hide.some((part) => part === parts[0]),
  )?.[0];

/**
 * Applies the scene's selection and view. Also fills the client forms, so that the student can continue from `time`.
 */
export function showScene({ stage, tab, view, key, node, request }: Scene, run: Run, time: LabTime): void {
  // A step without a key draws none, and its form offers that of the last request.
  const stepKey = key ?? keyOfRequest(run, request);
  const offered = stepKey ?? lastKeyOf(run, time) ?? useUiStore.getState().selectedKey;
  setKey(offered, stepKey === undefined ? 'default' : 'choice');
  fillLessonForms(run, time, offered);

  const { select, choose } = useUiStore.getState();
  select({ selectedNode: node, selectedRequest: request, selectedMessage: undefined });
  // A phone fits only one panel, so show the second view there if the step is about the Merkle or storage tab.
  const needsTab = stage === 'ring' && view !== 'ring' && (tab === 'merkle' || tab === 'storage');
  choose({ stage: parseStage(stage) ?? 'ring', phoneTab: needsTab ? 'inspect' : 'ring', explained: undefined });
}

const keyOfRequest = ({ commands }: Run, request: RequestId | undefined): string | undefined =>
  commands
    .flatMap(({ command }) => (command.kind === 'Request' ? command.request : []))
    .find((each) => each.request === request)?.key;

/** Fills each client's form with the value that was last put under the key by `time`. */
function fillLessonForms({ commands }: Run, time: LabTime, key: string): void {
  const requests = commands.flatMap(({ at, command }) =>
    command.kind === 'Request' ? { at, ...command.request } : [],
  );
  const sent = requests.filter(({ at }) => at <= time);
  const puts = sent.flatMap((request) => (request.op === 'put' && request.key === key ? request : []));
  for (const client of useUiStore.getState().clients) {
    const value = (puts.findLast((put) => put.client === client) ?? puts.at(-1))?.value;
    const plain = value?.type === 'string' ? value.text : value?.type === 'json' ? value.json : undefined;
    changeForm(client, (before) => {
      const form = withoutResponses(before);
      return plain === undefined ? form : withValue(form, key, plain);
    });
  }
}
