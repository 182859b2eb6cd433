// Draws a lesson step's diagram once for each compared cluster, and highlights the parts that the text mentions.

import { sum } from 'd3';
import { useState } from 'react';
import { countOf } from '#base/text/count-of.ts';
import { parseStage } from '#base/view-names.ts';
import { lazyComponent } from '#laboratory/browser/lazy-component.ts';
import { useSize } from '#laboratory/browser/use-size.ts';
import { LabProvider, useLab, useView, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { summarizeSettings } from '#laboratory/format/settings-summary.ts';
import { RequestWaterfall } from '#laboratory/request-details/request-waterfall.tsx';
import { TONE_CLASSES } from '#laboratory/request-details/tone-classes.ts';
import { MainDiagram } from '#laboratory/screen/use-screen.ts';
import { verdictOf } from '#laboratory/selectors/request-summary.ts';
import { labOf, runName, useRuns } from '#laboratory/state/runs.ts';
import { chosenKey, useUiStore } from '#laboratory/state/ui-store.ts';
import { MAX_STAMP_NODES } from '#laboratory/views/network/cards/stamp.ts';
import { VersionStamp } from '#laboratory/views/network/cards/version-stamp.tsx';
import { type MovableToken, MovableTokenContext } from '#laboratory/views/network/scene/movable-token.ts';
import { StageView } from '#laboratory/views/stage-view.tsx';
import { lastResponseOf } from '#simulator/trace/projections/client-contexts.ts';
import { clockText, quorumOptionsText } from '#simulator/trace/text/shared-text.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import { controlValue } from '../../lessons/task-schema';
import { type ActiveLesson, visibleComparisonRuns } from '../session/active-lesson';
import { currentAttempt, makeMove } from '../session/lesson-attempt';
import { LESSON_STAGE_NAMES, type Scene } from '../state/lesson-scene';
import { DiskShares } from './disk-shares';
import { RequestHistory, requestValueText } from './request-history';
import { StoredKeys } from './stored-keys';
import { isTapControl, TapTargets } from './tap-targets';

const ReplicaRing = lazyComponent(async () => (await import('../problems/replica-ring')).ReplicaRing);
const SystemPicture = lazyComponent(async () => (await import('./system-picture')).SystemPicture);
const TrafficStage = lazyComponent(async () => (await import('./traffic-stage')).TrafficStage);
const LearnerDesigns = lazyComponent(async () => (await import('./learner-designs')).LearnerDesigns);
const DesignSpace = lazyComponent(async () => (await import('./design-space')).DesignSpace);
const MerkleBuild = lazyComponent(async () => (await import('./merkle-build')).MerkleBuild);
const DayBoard = lazyComponent(async () => (await import('./day-board')).DayBoard);

interface LessonStageProps {
  readonly lesson: ActiveLesson;
  readonly scene: Scene;
  readonly isNarrow: boolean;
}

export function LessonStage({ lesson, scene, isNarrow }: LessonStageProps) {
  const { run, phase } = lesson;
  const beside = visibleComparisonRuns(lesson);
  const { task, ask } = lesson.story.steps[lesson.step] ?? {};
  const leader = useLab();
  const isCompared = beside.length > 0;
  const hasStarted = useViewSelector(
    ({ view }) => scene.request !== undefined && view.requests.recent.has(scene.request),
  );

  // Override the step's view in three cases. A phone too narrow for three clusters shows only the request history. A
  // waterfall whose request has not started shows the ring. A phone has no room for the ring beside the versions, so it
  // shows the ring while the learner's request travels.
  const isCrowded = isNarrow && beside.length > 1 && scene.panels.includes('history');
  const isEarly = scene.stage === 'waterfall' && phase === 'asking' && !hasStarted;
  const isInteractive = task !== undefined || ask !== undefined;
  const lacksRing = isNarrow && scene.stage === 'versions' && scene.panels.includes('ring');
  const showsRing = isEarly || (lacksRing && isInteractive && phase === 'playing');
  const stage = isCrowded ? 'history' : showsRing ? 'ring' : scene.stage;
  const view = parseStage(stage);

  const hasHistory =
    (scene.panels.includes('history') && (isCompared || isNarrow)) || (isCompared && scene.tab !== undefined);

  const token = useMovableToken(lesson);
  const firstRun = useFirstRunOfStep(lesson);
  // These views stay mounted when a move replaces the run, so they keep their picture until the next one is ready.
  const outlastsMoves =
    !isCompared && (token !== undefined || ['merkle', 'merkle-build', 'storage', 'shares'].includes(stage));

  return (
    <section
      aria-label={LESSON_STAGE_NAMES[stage]}
      data-stage={stage}
      className={`lesson-stage relative flex min-h-0 flex-1 bg-stage ${isNarrow ? 'flex-col divide-y overflow-y-auto' : 'divide-x'} divide-line`}
    >
      <style>{highlightAndHideCss(scene)}</style>
      {task?.controls.some(isTapControl) && (
        <TapTargets
          key={lesson.step}
          task={task}
          latest={currentAttempt(lesson).moves.at(-1)}
          isPlaying={phase === 'playing'}
        />
      )}
      <h2 className="sr-only">Diagram</h2>
      {[run, ...beside].map((id) => {
        const lab = labOf(id);
        const cluster = (
          <div
            key={outlastsMoves ? firstRun : id}
            data-cluster=""
            className={`flex min-w-0 flex-1 flex-col ${isCompared && isNarrow && stage !== 'history' ? 'min-h-64' : 'min-h-0'}`}
          >
            {isCompared && <ClusterTitle id={id} />}
            {scene.panels.includes('transfers') && <MovedKeys />}
            {scene.panels.includes('clocks') && <ReplicaClocks />}
            {stage === 'versions' && scene.highlight.includes('contexts') && <ClientContexts />}
            <div className="flex min-h-0 flex-1 flex-col [container-type:size]">
              <MainDiagram value>
                {stage === 'history' && (
                  <RequestHistory
                    limit={isNarrow ? ([5, 2][beside.length] ?? 1) : 6}
                    look={isNarrow ? 'list' : 'lanes'}
                  />
                )}
                {stage === 'waterfall' && <LessonWaterfall hasEarlier={scene.highlight.includes('earlier')} />}
                {stage === 'keys' && <StoredKeys />}
                {stage === 'replicas' && <ReplicaRing />}
                {stage === 'shares' && <DiskShares sizes={scene.sizes} />}
                {stage === 'system' && <SystemPicture />}
                {stage === 'day' && <DayBoard lesson={lesson} isNarrow={isNarrow} />}
                {stage === 'designs' && <LearnerDesigns lesson={lesson} />}
                {stage === 'design-space' && <DesignSpace lesson={lesson} />}
                {stage === 'merkle-build' && <MerkleBuild lesson={lesson} />}
                {stage === 'traffic' && <TrafficStage lesson={lesson} />}
                {view !== undefined && view !== 'traffic' && (
                  <MovableTokenContext value={token}>
                    <StageView stage={view} />
                  </MovableTokenContext>
                )}
              </MainDiagram>
            </div>
            {hasHistory && stage !== 'history' && (
              <div className="shrink-0">
                <RequestHistory limit={1} />
              </div>
            )}
          </div>
        );

        return lab === undefined || lab === leader ? (
          lab && cluster
        ) : (
          <LabProvider key={id} lab={lab} leader={leader}>
            {cluster}
          </LabProvider>
        );
      })}
    </section>
  );
}

/** Returns an id that changes when another step opens another run, but not when a move replaces the run. */
function useFirstRunOfStep({ step, run }: ActiveLesson): string {
  const [last, setLast] = useState({ step, run, first: run });
  const first = step !== last.step && run !== last.run ? run : last.first;
  if (step !== last.step || run !== last.run) setLast({ step, run, first });
  return first;
}

function ClusterTitle({ id }: { readonly id: string }) {
  const name = useRuns((runs) => runName(runs, id));
  const { quorum } = summarizeSettings(useLab().config);
  return (
    <h2 className="shrink-0 truncate px-3.5 pt-2 text-base font-semibold">
      {name} <span className="ml-1 text-xs font-normal text-ink-2">{quorum}</span>
    </h2>
  );
}

/**
 * Returns CSS rules that highlight or hide the elements whose `data-part` attribute the scene lists. On a node's card,
 * the highlight takes the place of a border, and is never nested.
 */
function highlightAndHideCss({ highlight, hide = [] }: Scene): string {
  const partSelector = (parts: readonly string[]) =>
    `:is(${parts.map((part) => `[data-part~="${CSS.escape(part)}"]`).join()})`;
  return `.lesson-stage :is(${partSelector(highlight)}, svg ${partSelector(highlight)} *):is(circle, line, path, rect) { filter: var(--highlight-glow) }
    .lesson-stage ${partSelector(highlight)}:not(svg *, span) { outline: var(--highlight-outline); outline-offset: 2px; z-index: 1; border-radius: 0.375rem }
    .lesson-stage [data-nodes] ${partSelector(highlight)}:not(svg *, span) { outline-offset: -2px; border-radius: 0.6em; box-shadow: none }
    .lesson-stage [data-nodes] ${partSelector(highlight)} ${partSelector(highlight)}:not(svg *, span) { outline: none }
    .lesson-stage span${partSelector(highlight)} { background: var(--highlight-marker); border-radius: 0.25rem }
    .lesson-stage ${partSelector(hide)} { display: none }`;
}

/** Shows how many keys the latest membership change moved, and to which nodes. */
function MovedKeys() {
  const { transfers, ring } = useView().view;
  const isReplicated = useLab().config.n > 1; // with N > 1, a key counts once for each replica sent
  const all = [...transfers.values()];
  const total = sum(all, ({ keys }) => keys);
  const change = ring.change ?? ring.changes.at(-1);
  const joiner = change === undefined || change.kind === 'remove' ? undefined : change.member.id;
  const gainers = new Set(all.flatMap(({ gainer, keys }) => (keys > 0 ? gainer : [])));
  const toJoiner = sum(all, ({ gainer, keys }) => (gainer === joiner ? keys : 0));
  const where =
    gainers.size === 1
      ? `all to ${[...gainers].join()}`
      : joiner === undefined
        ? `to ${gainers.size} nodes`
        : `${toJoiner} to ${joiner}, ${total - toJoiner} between the other nodes`;
  return (
    <p
      className={`shrink-0 px-3.5 pt-1 text-center sm:pt-3 sm:text-lg low:pt-1 low:text-sm beside-ring:absolute beside-ring:right-2 beside-ring:bottom-6 beside-ring:w-52 ${total === 0 ? 'invisible' : ''}`}
    >
      <strong className="font-semibold sm:block sm:text-2xl low:inline low:text-sm">
        {isReplicated ? `${total} ${total === 1 ? 'copy' : 'copies'} sent` : `${countOf(total, 'key')} moved`}
      </strong>
      <span className="sm:sr-only low:not-sr-only">:</span> {where}
    </p>
  );
}

/**
 * Shows the versions of the selected key that each node stores, with their vector clocks as a row of counters. Under
 * last-write-wins it shows their timestamps instead.
 */
function ReplicaClocks() {
  const { view } = useView();
  const key = view.versions.get(useUiStore(chosenKey) ?? '');
  const nodes = [...view.nodes.keys()].slice(0, MAX_STAMP_NODES);
  return (
    <div className="flex shrink-0 justify-center gap-2 px-2 pt-2 sm:gap-6">
      {nodes.map((node) => (
        <section
          key={node}
          aria-label={`Versions on ${node}`}
          className="min-h-[min(7.5rem,14vh)] max-w-96 min-w-0 flex-1 rounded-xl border border-line bg-panel px-2 py-1 sm:px-3 sm:text-[clamp(0.8125rem,2.3vh,1.125rem)]"
        >
          <h3 className="text-[0.85em] text-ink-2">
            <strong className="font-semibold text-ink">{node}</strong> stores
          </h3>
          {key?.holders.get(node)?.holds.map((id) => {
            const { text } = versionLabel(key, key.versions.get(id) ?? {});
            return (
              <p key={id} className="flex flex-wrap items-center justify-between gap-x-2 py-0.5">
                <span className="truncate font-medium">{text}</span>
                <VersionStamp keyName={key.key} id={id} />
              </p>
            );
          })}
        </section>
      ))}
    </div>
  );
}

/** The context that each writer of the selected key holds, and the one that the selected put was sent with. */
function ClientContexts() {
  const { requests } = useView().view;
  const key = useUiStore(chosenKey) ?? '';
  const selected = useUiStore((ui) => ui.selectedRequest && requests.recent.get(ui.selectedRequest));
  const puts = [...requests.recent.values()].filter((request) => request.key === key && request.op === 'put');
  const writers = new Set(puts.flatMap(({ client }) => client ?? []));

  return (
    <ul aria-label="Contexts" className="flex shrink-0 flex-wrap justify-center gap-x-3 gap-y-1 px-2 pt-2 sm:text-sm">
      {[...writers].map((client) => {
        const sent = selected?.client === client && selected.given?.length ? selected.given : undefined;
        const context = sent ?? lastResponseOf(requests, client, key)?.context;
        return (
          <li key={client} className="rounded-full border border-accent bg-panel px-2.5 py-0.5">
            <b translate="no">{client}</b> <span>{sent ? 'wrote with' : 'has'} the context</span>{' '}
            <span translate="no" className="font-mono">
              {clockText(context ?? [])}
            </span>
          </li>
        );
      })}
    </ul>
  );
}

/** The height of the title, legend and padding, in px. */
const TEXT_HEIGHT = 80;

/** A full-size waterfall diagram of the selected request, and of the previous one if the step highlights 'earlier'. */
function LessonWaterfall({ hasEarlier }: { readonly hasEarlier: boolean }) {
  const { recent } = useView().view.requests;
  const [frame, { height } = { height: 0 }] = useSize<HTMLDivElement>();
  const id = useUiStore((ui) => ui.selectedRequest);
  const all = [...recent.values()];
  const shown = all.slice(0, all.findIndex(({ request }) => request === id) + 1).slice(hasEarlier ? -2 : -1);
  const room = height / Math.max(1, shown.length) - TEXT_HEIGHT;
  return (
    <div ref={frame} className="flex min-h-0 flex-1 flex-col overflow-y-auto [--halo:var(--stage)]">
      {shown.length === 0 && <p className="m-auto text-ink-2">The request has not started yet.</p>}
      {shown.map((request) => {
        const { text, tone } = verdictOf(request);
        return (
          <div key={request.request} className="my-auto px-3.5 py-2 @2xl:px-6">
            <h3 className="mb-1 font-semibold wrap-anywhere @2xl:text-xl">
              {request.client ?? 'client'}: {request.op}{' '}
              <span translate="no" className="inline-block font-mono">
                {request.key}
              </span>
              {quorumOptionsText(request.quorum)}{' '}
              <span translate="no" className="inline-block font-mono">
                {requestValueText(request)}
              </span>{' '}
              · <span className={TONE_CLASSES[tone]}>{text}</span>
            </h3>
            <RequestWaterfall request={request} room={room} />
          </div>
        );
      })}
    </div>
  );
}

/** Undefined if the current step has no such control. */
function useMovableToken(lesson: ActiveLesson): MovableToken | undefined {
  const [held, setHeld] = useState<{ readonly step: number; readonly position: number }>();
  const { step, story } = lesson;
  const control = story.steps[step]?.task?.controls.find(({ type }) => type === 'token');
  if (control === undefined) return undefined;

  const heldAt = held?.step === step ? held.position : undefined;
  return {
    node: String(control.options[0]?.value),
    position: heldAt ?? Number(controlValue(control, currentAttempt(lesson).moves)),
    onMove: (position) => setHeld({ step, position }),
    onRelease() {
      if (heldAt !== undefined) makeMove({ [control.name]: heldAt });
      setHeld(undefined);
    },
  };
}
