// The Gossip view: each node's card with its membership table. Details adds a plot of one node's heartbeat, the
// progress of a suspicion, and all tables as a matrix.

import { memo, type ReactNode, useContext, useEffect, useMemo, useRef, useState } from 'react';
import { isLargeCluster } from '../../../base/cluster-size';
import { type NodeId, nodeId } from '../../../base/ids';
import type { DiagramPart } from '../../../course/parts';
import type { ObservableLab } from '../../../lab/api/lab-api';
import {
  type Focus,
  type GossipState,
  MAX_FULLY_MONITORED,
  resolveFocus,
  unreachedBy,
} from '../../../trace/headlines/gossip-focus';
import { gossipDetailText, gossipHeadline, gossipHeadlineText } from '../../../trace/headlines/gossip-headline';
import { type Exchange, HeartbeatHistory, latestExchange } from '../../../trace/log/heartbeat-history';
import { nodesRemovedBy } from '../../../trace/projections/ring';
import type { ClusterView } from '../../../trace/views/views';
import { lazyComponent } from '../../browser/lazy-component';
import { type Size, useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { PlainSelect } from '../../components/fields';
import { GlossaryText } from '../../components/glossary-text';
import { NodeName } from '../../components/node-name';
import { useActions, useLab, useStatus, useView } from '../../context/lab-context';
import { nodesInView, useNodes } from '../../context/nodes';
import { useCanAct } from '../../context/page-context';
import { clockText, countText, durationText } from '../../format/numbers';
import { isResponsive } from '../../selectors/node-conditions';
import { MainDiagram } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import type { ShownView } from '../../state/view-source';
import { shownIndexOf } from '../common/shown-index';
import { useTheme } from '../common/use-theme';
import { useOmittedParts, ViewFrame } from '../common/view-frame';
import { MAX_NODES_WITH_LINKS } from '../ring/geometry/ring-geometry';
import { chooseMatrixDetail, GossipMatrix, type MatrixDetail } from './gossip-matrix';
import { GossipNetwork } from './gossip-network';
import { HeartbeatChart } from './heartbeat-chart';
import { CELL_SHAPES } from './membership-text';
import { SuspicionList } from './suspicion-list';
import { type PathStep, suspicionSteps } from './suspicion-path';

const EpidemicView = lazyComponent(async () => (await import('../grid/epidemic-view')).EpidemicView);

const PLAYING_REFRESH_MS = 500;
/** Widths are in px at the default font size. */
const MIN_TWO_COLUMN_WIDTH = 860;
const COLUMN_GAP = 16;
const LARGE_CHART_WIDTH = 760;
/** The share of the width that the plot and the suspicion have beside the cards. */
const COLUMN_SHARE = 0.4;
const MAX_CHANGES = 4;

const DETAILS: readonly DiagramPart[] = ['plot', 'detector'];
const DETAILS_TEXT = 'every silence, one heartbeat’s plot and the steps of a suspicion';

export function GossipView() {
  const isLarge = isLargeCluster(useNodes().length);
  const omitted = useOmittedParts(DETAILS);
  const isLesson = useContext(MainDiagram);
  const hasGrid = isLesson ? !omitted.includes('network') : omitted === DETAILS;
  if (isLarge && hasGrid) return <EpidemicView details={DETAILS_TEXT} />;

  return <GossipTables omitted={omitted} />;
}

function GossipTables({ omitted }: { readonly omitted: readonly DiagramPart[] }) {
  const lab = useLab();
  const hasCards = gossipingNodes(useView().view, lab).length <= MAX_NODES_WITH_LINKS && !omitted.includes('network');
  const shown = useThrottledView(!hasCards);
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const [chosen, setChosen] = useState<Focus>();
  const index = useMemo(() => shownIndexOf(lab.trace, shown), [lab, shown]);
  const observer = chosen?.subject === selectedNode ? chosen?.observer : undefined;

  return (
    <GossipPicture {...{ shown, index, observer, omitted, hasCards }} subject={selectedNode} onChoose={setChosen} />
  );
}

/** Membership tables omit removed nodes. */
function gossipingNodes(view: ClusterView, lab: ObservableLab): readonly NodeId[] {
  const removed = nodesRemovedBy(view.ring.changes);
  return nodesInView(view, lab).filter((node) => !removed.has(node));
}

/** Returns the displayed cluster view. If `throttles`, it updates only twice a second during live playback. */
function useThrottledView(throttles: boolean): ShownView {
  const shown = useView();
  const isPlaying = useStatus().transport === 'playing' && shown.live && throttles;
  const latest = useRef(shown);
  const [held, setHeld] = useState<ShownView>();
  useEffect(() => {
    latest.current = shown;
  });
  useEffect(() => {
    if (!isPlaying) return;
    const timer = setInterval(() => setHeld(latest.current), PLAYING_REFRESH_MS);
    return () => {
      clearInterval(timer);
      setHeld(undefined);
    };
  }, [isPlaying]);
  return isPlaying ? (held ?? shown) : shown;
}

interface GossipPictureProps {
  readonly shown: ShownView;
  /** The number of trace events before the playhead. */
  readonly index: number;
  readonly subject: NodeId | undefined;
  readonly observer: NodeId | undefined;
  readonly onChoose: (focus: Focus) => void;
  readonly omitted: readonly DiagramPart[];
  /** If false, the matrix takes the place of the cards. */
  readonly hasCards: boolean;
}

const GossipPicture = memo(function GossipPicture(props: GossipPictureProps) {
  const { shown, index, subject, observer, onChoose, omitted, hasCards } = props;
  const lab = useLab();
  const { view, at } = shown;
  const state = { view, at, nodes: gossipingNodes(view, lab), settings: lab.config };
  const focus = resolveFocus(state, subject, observer);
  if (focus === undefined) return <ViewFrame name="gossip" headline="The cluster has no nodes" />;

  const headline = gossipHeadline(state, focus);
  const chooseFocus = (node: NodeId, by: NodeId) => {
    onChoose({ subject: node, observer: by });
    useUiStore.getState().select({ selectedNode: node });
  };
  return (
    <ViewFrame
      name="gossip"
      headline={gossipHeadlineText(headline)}
      detail={
        omitted === DETAILS && hasCards ? (
          'Each card lists the heartbeats that its node knows now, and a message those known when it was sent.'
        ) : (
          <GlossaryText text={gossipDetailText(headline, state)} />
        )
      }
      controls={headline.kind === 'quiet' ? <CrashButton node={focus.subject} /> : undefined}
      details={DETAILS_TEXT}
      footer={
        <PlainSelect
          aria-label="Observed node"
          className="h-7 max-w-40 rounded-md border border-line bg-panel px-1.5 text-xs"
          value={subject === focus.subject ? subject : ''}
          options={state.nodes.map((node) => [node, `Node: ${node}`])}
          onChange={(value) => useUiStore.getState().select({ selectedNode: value === '' ? undefined : nodeId(value) })}
        >
          <option value="">Node: automatic</option>
        </PlainSelect>
      }
    >
      {(room) => <GossipPanels {...{ state, focus, index, omitted, hasCards, room }} onChoose={chooseFocus} />}
    </ViewFrame>
  );
});

function CrashButton({ node }: { readonly node: NodeId }) {
  const { killNode, togglePlay } = useActions();
  const canAct = useCanAct();
  const lab = useLab();
  const crashNode = async () => {
    await killNode(node);
    if (lab.status().transport === 'paused') await togglePlay();
  };
  return (
    <Button look="primary" disabled={!canAct} onClick={() => void crashNode()}>
      Crash {node} and watch
    </Button>
  );
}

interface PanelsProps extends Pick<GossipPictureProps, 'index' | 'omitted' | 'hasCards'> {
  readonly state: GossipState;
  readonly focus: Focus;
  readonly room: Size;
  readonly onChoose: (subject: NodeId, observer: NodeId) => void;
}

function GossipPanels(props: PanelsProps) {
  const { state, focus, index, omitted, hasCards, room, onChoose } = props;
  const { trace } = useLab();
  const { scale } = useTheme();
  const isLesson = useContext(MainDiagram);
  const [isListOpen, setListOpen] = useState(false);

  const hasTables = !omitted.includes('matrix');
  const hasColumn = !omitted.includes('plot') || !omitted.includes('detector');
  const isSplit = hasTables && hasColumn && room.width >= MIN_TWO_COLUMN_WIDTH * scale;
  const columnWidth = Math.floor(COLUMN_SHARE * room.width);
  const hasMatrix = hasTables && (!hasCards || (hasColumn && !isLesson));
  const exchange = useMemo(() => (hasMatrix ? latestExchange(trace, index) : undefined), [hasMatrix, trace, index]);

  const matrix = hasMatrix && (
    <div className="flex min-w-0 flex-1 flex-col gap-3">
      <MatrixPanel {...{ state, focus, exchange, onChoose }} marksFocus={!omitted.includes('detector')} grows />
      {!omitted.includes('exchange') && <LatestExchange exchange={exchange} nodeCount={state.nodes.length} />}
    </div>
  );
  return (
    <>
      <div className={`flex grow ${isSplit ? '' : 'flex-col'}`} style={{ gap: COLUMN_GAP }}>
        {hasTables && hasCards && (
          <GossipNetwork
            {...{ state, index, omitted }}
            subject={focus.subject}
            hasAllBars={omitted !== DETAILS}
            room={isSplit ? { ...room, width: room.width - columnWidth - COLUMN_GAP } : room}
            whole={room}
          />
        )}
        {!hasCards && matrix}
        {hasColumn && (
          <div
            className="flex grow flex-col gap-3"
            style={isSplit ? { flex: `0 0 ${columnWidth}px`, maxHeight: room.height } : undefined}
          >
            {!omitted.includes('plot') && <HeartbeatPanel {...props} />}
            <SuspicionPanel {...props} isAlone={!hasTables && omitted.includes('plot')} />
          </div>
        )}
      </div>
      {hasCards && matrix && <div className="mt-4 flex">{matrix}</div>}
      {omitted !== DETAILS && (
        <details data-controls="" className="mt-2 text-xs" onToggle={(event) => setListOpen(event.currentTarget.open)}>
          <summary className="content-center text-ink-2">All suspicions</summary>
          {isListOpen && <SuspicionList suspicions={state.view.suspicions} />}
        </details>
      )}
    </>
  );
}

function HeartbeatPanel({ state, focus, index }: PanelsProps) {
  const { trace } = useLab();
  const { scale } = useTheme();
  const [chart, size] = useSize<HTMLDivElement>();
  const { subject } = focus;
  const history = useMemo(() => new HeartbeatHistory(trace, subject), [trace, subject]).seek(index);

  return (
    <TitledPanel name="plot" title={`The heartbeat counter of ${subject}, as each node knows it`} grows>
      <div ref={chart} className="relative min-h-44 grow overflow-hidden rounded-lg border border-line bg-panel">
        {size && (
          <HeartbeatChart
            {...{ state, focus, history, size }}
            scale={size.width > LARGE_CHART_WIDTH * scale ? 1.2 * scale : scale}
          />
        )}
      </div>
    </TitledPanel>
  );
}

function SuspicionPanel({ state, focus, isAlone }: PanelsProps & { readonly isAlone: boolean }) {
  const { subject, observer } = focus;
  if (observer === undefined) return null;

  const isUnreachable = !isResponsive(state.view, subject) || unreachedBy(state, subject).includes(observer);
  return (
    <TitledPanel name="detector" title={`How ${observer} decides whether ${subject} is down`} grows={isAlone}>
      <SuspicionSteps steps={suspicionSteps(state, focus, isUnreachable)} isLarge={isAlone} />
    </TitledPanel>
  );
}

interface MatrixPanelProps extends Pick<PanelsProps, 'state' | 'focus' | 'onChoose'> {
  readonly exchange: Exchange | undefined;
  readonly marksFocus: boolean;
  readonly grows: boolean;
}

function MatrixPanel({ grows, ...props }: MatrixPanelProps) {
  const { scale } = useTheme();
  const [matrix, size] = useSize<HTMLDivElement>();
  const { state, focus } = props;
  const width = (size?.width ?? 0) / scale;
  const detail = chooseMatrixDetail(state.nodes, width);
  const title =
    detail === 'column'
      ? `What each peer believes about ${focus.subject}`
      : 'What each node (row) has heard from each peer';
  return (
    <TitledPanel name="matrix" title={title} grows={grows}>
      <div ref={matrix} className="@container grid grow">
        {size && <GossipMatrix {...props} detail={detail} width={width} />}
      </div>
      <MatrixLegend subject={focus.subject} detail={detail} state={state} />
    </TitledPanel>
  );
}

interface PartProps {
  /** The name by which a lesson highlights or hides this part of the view. */
  readonly name: DiagramPart;
  readonly title: ReactNode;
  readonly grows?: boolean;
  readonly children: ReactNode;
}

function TitledPanel({ name, title, grows = false, children }: PartProps) {
  return (
    <div data-part={name} className={`flex flex-col gap-1 ${grows ? 'grow' : ''}`}>
      <h3 className="font-semibold wrap-anywhere">{title}</h3>
      {children}
    </div>
  );
}

interface MatrixLegendProps {
  readonly detail: MatrixDetail;
  readonly state: GossipState;
  readonly subject: NodeId;
}

function MatrixLegend({ detail, state: { settings, nodes, view }, subject }: MatrixLegendProps) {
  const hasBars =
    detail !== 'column' ||
    nodes.some((node) => {
      const status = view.membership.get(node)?.get(subject)?.status;
      return node !== subject && isResponsive(view, node) && (status === 'up' || status === 'suspected');
    });
  const [suspected, down] =
    detail === 'column' ? [`suspects ${subject}`, `has marked ${subject} down`] : ['suspected', 'marked down'];
  return (
    <p className="flex flex-wrap gap-x-2.5 text-xs text-ink-2 in-[.lesson-stage]:@2xl:text-sm">
      {(detail === 'words' || detail === 'numbers') && <span>Number: last heartbeat.</span>}
      {hasBars && <span>Bar: silence, up to the {durationText(settings.suspectAfterMs)} suspicion timeout.</span>}
      {nodes.length > MAX_FULLY_MONITORED && (
        <span>
          Shows up to {MAX_FULLY_MONITORED} peers that track {subject}.
        </span>
      )}
      {detail !== 'words' && (
        <span>
          <span className="mr-2.5 text-warn">{`${CELL_SHAPES.suspected} ${suspected}`}</span>{' '}
          <span className="text-bad">{`${CELL_SHAPES.down} ${down}`}</span>
        </span>
      )}
    </p>
  );
}

function LatestExchange({
  exchange,
  nodeCount,
}: {
  readonly exchange: Exchange | undefined;
  readonly nodeCount: number;
}) {
  if (exchange === undefined) return <p className="min-h-12 text-xs text-ink-2">No gossip has arrived yet.</p>;
  const { from, to, at, changes } = exchange;
  const hidden = changes.length - MAX_CHANGES;
  const unchanged = nodeCount - 1 - changes.length;
  const title = (
    <>
      Latest update: <NodeName node={from} /> gossiped to <NodeName node={to} />{' '}
      <span className="text-xs font-normal text-ink-2 tabular-nums">at {clockText(at)}</span>
    </>
  );
  return (
    <TitledPanel name="exchange" title={title}>
      <ul className="flex min-h-6 flex-wrap items-center gap-1 text-xs">
        {changes.slice(0, MAX_CHANGES).map(({ node, before, after }) => (
          <li key={node} className="rounded-md border border-line bg-panel px-1.5 py-0.5 tabular-nums">
            <NodeName node={node} /> {after === 'down' ? '' : (before ?? '–')} →{' '}
            <b className={after === 'down' ? 'text-bad' : 'text-accent'}>{after}</b>
          </li>
        ))}
        <li className="px-0.5 text-ink-2">
          {[hidden > 0 && `${hidden} more`, unchanged > 0 && `${countText(unchanged, 'other')} unchanged`]
            .filter(Boolean)
            .join(', ')}
        </li>
      </ul>
    </TitledPanel>
  );
}

const TONES = {
  warn: { text: 'text-warn', border: 'border-warn', fill: 'bg-warn' },
  bad: { text: 'text-bad', border: 'border-bad', fill: 'bg-bad' },
  ok: { text: 'text-ok', border: 'border-ok', fill: 'bg-ok' },
};
const STATE_WORDS = { done: 'done', active: 'in progress', skipped: 'skipped', ahead: 'not reached' };

interface SuspicionStepsProps {
  readonly steps: readonly PathStep[];
  /** Enlarges the list to fill a lesson's diagram area. */
  readonly isLarge: boolean;
}

/** Draws the stages of a suspicion as connected steps. Clicking a completed step moves the playhead to its time. */
function SuspicionSteps({ steps, isLarge }: SuspicionStepsProps) {
  return (
    <ol
      aria-label="Steps of the suspicion"
      className={isLarge ? 'mx-auto grid grow py-3 text-base @2xl:text-2xl' : '@7xl:text-base'}
    >
      {steps.map(({ title, caption, state, tone, at }, i) => {
        const { text, border, fill } = TONES[tone];
        const isReached = state === 'done' || state === 'active';
        const Step = at === undefined ? 'div' : 'button';
        return (
          <li key={title} data-step={state} className="flex flex-col">
            <Step
              {...(at !== undefined && {
                type: 'button',
                title: 'Go to this moment',
                onClick: () => useUiStore.getState().goTo({ at }),
              })}
              className={`flex w-full rounded-md items-center gap-[0.67em] py-0.5 text-left ${at === undefined ? '' : 'hover:bg-raised'}`}
            >
              <span
                className={`size-[1em] shrink-0 rounded-full border-2 ${isReached ? border : 'border-line-strong'} ${state === 'done' ? fill : ''} ${state === 'skipped' ? 'border-dotted' : ''}`}
              />
              <span className={`shrink-0 font-semibold w-[7.33em] ${isReached ? text : 'text-ink-2'}`}>
                {title}
                <span className="sr-only"> ({STATE_WORDS[state]}) </span>
              </span>
              <span className="pr-1.5 leading-tight text-ink-2 wrap-anywhere">{caption}</span>
            </Step>
            {isLarge && i < steps.length - 1 && (
              <span
                className={`ml-[0.5em] w-1 grow -translate-x-1/2 ${steps[i + 1]?.state === 'done' ? fill : 'bg-line'}`}
              />
            )}
          </li>
        );
      })}
    </ol>
  );
}
