// The gossip view: each node's membership table, drawn beside the node or as a matrix. The matrix comes with a plot of
// one node's heartbeat and the progress of a suspicion.

import { memo, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { isLargeCluster } from '../../../base/cluster-size';
import { type NodeId, nodeId } from '../../../base/ids';
import type { DiagramPart } from '../../../course/parts';
import type { ObservableLab } from '../../../lab/api/lab-api';
import { type Exchange, HeartbeatHistory, latestExchange } from '../../../trace/log/heartbeat-history';
import { nodesRemovedBy } from '../../../trace/projections/ring';
import type { ClusterView } from '../../../trace/views/views';
import { lazyComponent } from '../../browser/lazy-component';
import { useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { PlainSelect } from '../../components/fields';
import { GlossaryText } from '../../components/glossary-text';
import { NodeName } from '../../components/node-name';
import { SegmentedControl } from '../../components/segmented-control';
import { useActions, useLab, useStatus, useView } from '../../context/lab-context';
import { nodesInView, useNodes } from '../../context/nodes';
import { useCanAct } from '../../context/page-context';
import { clockText, countText, durationText } from '../../format/numbers';
import { isResponsive } from '../../selectors/node-conditions';
import { useHiddenParts, useShows } from '../../session/use-screen';
import { useUiStore } from '../../state/ui-store';
import type { ShownView } from '../../state/view-source';
import { shownIndexOf } from '../common/shown-index';
import { useTheme } from '../common/use-theme';
import { ViewFrame } from '../common/view-frame';
import { type Focus, type GossipState, MAX_FULLY_MONITORED, resolveFocus, summarizeGossip } from './gossip-focus';
import { chooseMatrixDetail, GossipMatrix, type MatrixDetail } from './gossip-matrix';
import { GossipNetwork } from './gossip-network';
import { HeartbeatChart } from './heartbeat-chart';
import { CELL_SHAPES } from './membership-text';
import { MAX_DRAWN_NODES } from './network-layout';
import { SuspicionList } from './suspicion-list';
import { type PathStep, suspicionSteps } from './suspicion-path';

const EpidemicView = lazyComponent(async () => (await import('../grid/epidemic-view')).EpidemicView);

const PLAYING_REFRESH_MS = 500;
/** Widths are in px at the default font size. */
const MIN_TWO_COLUMN_WIDTH = 700;
const LARGE_CHART_WIDTH = 760;
const MAX_CHANGES = 4;

type Look = 'nodes' | 'matrix';
const LOOK_OPTIONS = [
  { value: 'nodes', label: 'Nodes' },
  { value: 'matrix', label: 'Matrix and plot' },
] as const;

export function GossipView() {
  const [look, setLook] = useState<Look>('nodes');
  const isLarge = isLargeCluster(useNodes().length);
  const hidesNodes = useHiddenParts().includes('network');
  if (!isLarge || hidesNodes || look === 'matrix')
    return <GossipTables chosenLook={look} setLook={setLook} hasGrid={isLarge} />;

  return (
    <EpidemicView
      lookControl={<SegmentedControl small label="Tables" value={look} options={LOOK_OPTIONS} onChange={setLook} />}
    />
  );
}

interface GossipTablesProps {
  readonly chosenLook: Look;
  readonly setLook: (look: Look) => void;
  /** Whether the other look is the grid of a large cluster. */
  readonly hasGrid: boolean;
}

function GossipTables({ chosenLook, setLook, hasGrid }: GossipTablesProps) {
  const lab = useLab();
  const current = useView();
  const hidden = useHiddenParts();
  const canDrawNodes = gossipingNodes(current.view, lab).length <= MAX_DRAWN_NODES && !hidden.includes('network');
  const look = canDrawNodes ? chosenLook : 'matrix';
  const shown = useThrottledView(look === 'matrix');
  const selectedNode = useUiStore((ui) => ui.selectedNode);
  const [chosen, setChosen] = useState<Focus>();
  const index = useMemo(() => shownIndexOf(lab.trace, shown), [lab, shown]);
  const observer = chosen?.subject === selectedNode ? chosen?.observer : undefined;
  return (
    <GossipPicture
      {...{ shown, index, observer, look }}
      subject={selectedNode}
      onChoose={setChosen}
      onLook={canDrawNodes || hasGrid ? setLook : undefined}
    />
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
  readonly look: Look;
  /** Undefined if the cluster is too large to draw as nodes. */
  readonly onLook: ((look: Look) => void) | undefined;
}

const GossipPicture = memo(function GossipPicture(props: GossipPictureProps) {
  const { shown, index, subject, observer, onChoose, look, onLook } = props;
  const hasControls = useShows('view-controls');
  const lab = useLab();
  const { view, at } = shown;
  const state = { view, at, nodes: gossipingNodes(view, lab), settings: lab.config };
  const focus = resolveFocus(state, subject, observer);
  if (focus === undefined) return <ViewFrame name="gossip" headline="The cluster has no nodes" />;
  const { headline, detail, unreached, isQuiet } = summarizeGossip(state, focus);
  const chooseFocus = (node: NodeId, by: NodeId) => {
    onChoose({ subject: node, observer: by });
    useUiStore.getState().select({ selectedNode: node });
  };
  const isUnreachable = !isResponsive(view, focus.subject) || unreached.some((node) => node === focus.observer);
  return (
    <ViewFrame
      name="gossip"
      headline={headline}
      detail={look === 'matrix' ? <GlossaryText text={detail} /> : undefined}
      controls={
        <Controls nodes={state.nodes} shown={focus.subject} selected={subject} {...{ isQuiet, look, onLook }} />
      }
    >
      {look === 'nodes' && hasControls ? (
        <GossipNetwork state={state} index={index} />
      ) : (
        <GossipPanels {...{ state, focus, index, isUnreachable, look }} onChoose={chooseFocus} />
      )}
    </ViewFrame>
  );
});

interface ControlsProps extends Pick<GossipPictureProps, 'look' | 'onLook'> {
  readonly nodes: readonly NodeId[];
  readonly shown: NodeId;
  readonly selected: NodeId | undefined;
  readonly isQuiet: boolean;
}

function Controls({ nodes, shown, selected, isQuiet, look, onLook }: ControlsProps) {
  const { killNode, togglePlay } = useActions();
  const canAct = useCanAct();
  const lab = useLab();
  const crashNode = async () => {
    await killNode(shown);
    if (lab.status().transport === 'paused') await togglePlay();
  };
  return (
    <div data-optional="" className="flex flex-wrap items-center gap-2">
      {isQuiet && nodes.length > 1 && (
        <Button look="primary" size="small" disabled={!canAct} onClick={() => void crashNode()}>
          Crash {shown} and watch
        </Button>
      )}
      {look === 'matrix' && (
        <PlainSelect
          aria-label="Observed node"
          className="h-7 max-w-40 rounded-md border border-line bg-panel px-1.5 text-xs"
          value={selected === shown ? shown : ''}
          options={nodes.map((node) => [node, `Node: ${node}`])}
          onChange={(value) => useUiStore.getState().select({ selectedNode: value === '' ? undefined : nodeId(value) })}
        >
          <option value="">Node: automatic</option>
        </PlainSelect>
      )}
      {onLook !== undefined && (
        <SegmentedControl small label="Tables" value={look} options={LOOK_OPTIONS} onChange={onLook} />
      )}
    </div>
  );
}

interface PanelsProps {
  readonly look: Look;
  readonly state: GossipState;
  readonly focus: Focus;
  readonly index: number;
  /** The subject's heartbeats cannot reach the observer. */
  readonly isUnreachable: boolean;
  readonly onChoose: (subject: NodeId, observer: NodeId) => void;
}

function GossipPanels({ state, focus, index, isUnreachable, look, onChoose }: PanelsProps) {
  const { trace } = useLab();
  const { scale } = useTheme();
  const [whole, wholeSize] = useSize<HTMLDivElement>();
  const [chart, chartSize] = useSize<HTMLDivElement>();
  const [isListOpen, setListOpen] = useState(false);

  const { subject, observer } = focus;
  const history = useMemo(() => new HeartbeatHistory(trace, subject), [trace, subject]).seek(index);
  const exchange = useMemo(() => latestExchange(trace, index), [trace, index]);

  const isWide = (wholeSize?.width ?? 0) / scale >= MIN_TWO_COLUMN_WIDTH;
  const hidden = useHiddenParts();
  const [hasMatrix, hasPlot, hasDetector] = (['matrix', 'plot', 'detector'] as const).map(
    (part) => !hidden.includes(part),
  );
  // Use two columns only if the matrix and another panel are both visible; a lesson can hide any panel.
  const isSplit = isWide && hasMatrix && (hasPlot || hasDetector);
  const isDetectorAlone = !hasMatrix && !hasPlot;
  const column = isSplit ? 'flex min-w-0 flex-col gap-3' : 'contents';

  return (
    <div
      ref={whole}
      className={`grow ${isSplit ? `grid gap-x-8 ${look === 'nodes' ? 'grid-cols-[3fr_2fr]' : 'grid-cols-[43fr_57fr]'}` : 'flex flex-col gap-4'}`}
    >
      <div className={column}>
        {look === 'nodes' ? (
          <div data-part="matrix network" className="flex grow flex-col gap-1">
            <GossipNetwork state={state} index={index} />
          </div>
        ) : (
          <MatrixPanel
            {...{ state, focus, exchange, onChoose }}
            marksFocus={hasDetector === true}
            grows={isWide || !(hasPlot || hasDetector)}
          />
        )}
        <div className={isWide ? 'empty:hidden' : 'order-1 empty:hidden'}>
          {look === 'matrix' && !hidden.includes('exchange') && (
            <LatestExchange exchange={exchange} nodeCount={state.nodes.length} />
          )}
        </div>
      </div>
      <div className={column}>
        <TitledPanel name="plot" title={`The heartbeat counter of ${subject}, as each node knows it`} grows={isWide}>
          <div
            ref={chart}
            className={`relative grow overflow-hidden rounded-lg border border-line bg-panel ${isWide ? 'min-h-36' : 'min-h-48'}`}
          >
            {chartSize && (
              <HeartbeatChart
                {...{ state, focus, history }}
                size={chartSize}
                scale={chartSize.width > LARGE_CHART_WIDTH * scale ? 1.2 * scale : scale}
              />
            )}
          </div>
        </TitledPanel>
        {observer !== undefined && (
          <TitledPanel
            name="detector"
            title={`How ${observer} decides whether ${subject} is down`}
            grows={isDetectorAlone}
          >
            <SuspicionSteps
              steps={suspicionSteps(state, focus, isUnreachable)}
              look={isDetectorAlone ? 'large' : isWide ? 'row' : 'list'}
            />
          </TitledPanel>
        )}
        <details
          data-optional=""
          data-controls=""
          className="order-2 text-xs"
          onToggle={(event) => setListOpen(event.currentTarget.open)}
        >
          <summary className="content-center text-ink-2">All suspicions</summary>
          {isListOpen && <SuspicionList suspicions={state.view.suspicions} />}
        </details>
      </div>
    </div>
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
  /** How the steps are arranged. 'large' is a list that is enlarged to fill a lesson's diagram area. */
  readonly look: 'row' | 'list' | 'large';
}

const LOOKS = {
  row: 'grid min-h-[4.25rem] grid-cols-5 text-xs',
  list: 'text-xs',
  large: 'mx-auto grid grow py-3 text-base @2xl:text-2xl',
};

/** Draws the stages of a suspicion as connected steps. Clicking a completed step moves the playhead to its time. */
function SuspicionSteps({ steps, look }: SuspicionStepsProps) {
  const isRow = look === 'row';

  return (
    <ol aria-label="Steps of the suspicion" className={LOOKS[look]}>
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
              className={`flex w-full rounded-md text-left ${isRow ? 'flex-col' : 'items-center gap-[0.67em] py-0.5'} ${at === undefined ? '' : 'hover:bg-raised'}`}
            >
              <span className={`flex items-center ${isRow ? 'my-1 w-full' : ''}`}>
                <span
                  className={`size-[1em] shrink-0 rounded-full border-2 ${isReached ? border : 'border-line-strong'} ${state === 'done' ? fill : ''} ${state === 'skipped' ? 'border-dotted' : ''}`}
                />
                {isRow && i < steps.length - 1 && (
                  <span className={`mx-1 h-0.5 flex-1 ${state === 'done' ? fill : 'bg-line'}`} />
                )}
              </span>
              <span
                className={`shrink-0 font-semibold ${isRow ? '' : 'w-[7.33em]'} ${isReached ? text : 'text-ink-2'}`}
              >
                {title}
                <span className="sr-only"> ({STATE_WORDS[state]}) </span>
              </span>
              <span className="pr-1.5 leading-tight text-ink-2 wrap-anywhere">{caption}</span>
            </Step>
            {look === 'large' && i < steps.length - 1 && (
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
