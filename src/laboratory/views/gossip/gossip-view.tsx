// The Gossip view: each node's card with its membership table. Details adds a plot of one node's heartbeat and
// the progress of a suspicion.

import { MousePointerClick, X } from 'lucide-react';
import { type MouseEvent, memo, type ReactNode, useEffect, useMemo, useRef, useState } from 'react';
import { isLargeCluster } from '#base/cluster-size.ts';
import { type NodeId, nodeId } from '#base/ids.ts';
import { type HeartbeatTrail, hasReached } from '#simulator/trace/facts/heartbeat-trail.ts';
import { unreachedBy } from '#simulator/trace/facts/partition.ts';
import {
  type Focus,
  type GossipState,
  gossipingNodes,
  MAX_FULLY_MONITORED,
  peerEntriesFor,
} from '#simulator/trace/headlines/gossip-focus.ts';
import {
  gossipDetailText,
  gossipHeadlineText,
  partitionHeadlineText,
} from '#simulator/trace/headlines/gossip-headline.ts';
import { HeartbeatHistory } from '#simulator/trace/log/heartbeat-history.ts';
import { lazyComponent } from '../../browser/lazy-component';
import { type Size, useSize } from '../../browser/use-size';
import { Button } from '../../components/button';
import { GlossaryText } from '../../components/glossary-text';
import { useLab, useStatus, useView } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { useNarration } from '../../context/use-narration';
import { durationText } from '../../format/numbers';
import type { DiagramPart } from '../../guidance/parts';
import type { ShownView } from '../../playback/view-source';
import { useAllows, useScreen, useShows } from '../../screen/use-screen';
import { isResponsive } from '../../selectors/node-conditions';
import { useUiStore } from '../../state/ui-store';
import { CrashButton } from '../common/crash-button';
import type { Moment } from '../common/moment';
import { useMoment, useNarratedChoice } from '../common/use-subject';
import { useTheme } from '../common/use-theme';
import { type Detail, useDetail, ViewFrame } from '../common/view-frame';
import { clamp, MAX_NODES_WITH_LINKS } from '../picture/geometry/ring-geometry';
import { followHeartbeat, stopFollowing } from './following';
import { blockedRefutationText, type GossipModel, gossipModel } from './gossip-model';
import { describeRestart, describeVerdict, GossipNetwork } from './gossip-network';
import { type Round, recentRounds, roundToShow } from './gossip-rounds';
import { HeartbeatChart } from './heartbeat-chart';
import { CounterTable, detailedTables } from './heartbeat-tables';
import { entryOf, MembershipEntry } from './membership-entry';
import { CELL_SHAPES } from './membership-text';
import { MAX_TABLE_COLUMNS } from './network-layout';
import type { ShownGossip } from './shown-gossip';
import { SuspicionList } from './suspicion-list';
import { type PathStep, suspicionSteps } from './suspicion-path';
import { adviceText, arrivalTexts, obstacleText, trailHeadline } from './trail-text';

const EpidemicView = lazyComponent(async () => (await import('../grid/epidemic-view')).EpidemicView);

const PLAYING_REFRESH_MS = 500;
/** Widths are in px at the default font size. */
const MIN_TWO_COLUMN_WIDTH = 860;
const COLUMN_GAP = 16;
/** The plot's 12 px text grows with the room's width beyond two columns, by up to this factor. */
const MAX_CHART_ZOOM = 1.5;
/** The share of the width that the plot and the suspicion have beside the cards. */
const COLUMN_SHARE = 0.35;

const DETAILS: readonly DiagramPart[] = ['plot', 'detector'];
const DETAILS_TEXT = 'every silence, one heartbeat’s plot and the steps of a suspicion';

export function GossipView() {
  const isLarge = isLargeCluster(useNodes().length);
  const { mode, omitted } = useDetail(DETAILS);
  const hasGrid = mode === 'main-diagram' ? !omitted.includes('network') : mode === 'brief';
  if (isLarge && hasGrid) return <EpidemicView details={DETAILS_TEXT} />;

  return <GossipTables mode={mode} omitted={omitted} />;
}

function GossipTables({ mode, omitted }: Detail) {
  const nodes = gossipingNodes({ view: useView().view, nodes: useNodes() });
  // Details shows whole tables, for which the cards of a larger cluster have no room.
  const maxCards = mode === 'detailed' ? MAX_TABLE_COLUMNS : MAX_NODES_WITH_LINKS;
  const hasCards = nodes.length <= maxCards && !omitted.includes('network');
  const moment = useMoment(useThrottledView(!hasCards));

  return <GossipPicture {...{ moment, mode, omitted, hasCards }} />;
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

interface GossipPictureProps extends Detail {
  readonly moment: Moment;
  /** If false, the matrix takes the place of the cards. */
  readonly hasCards: boolean;
}

const GossipPicture = memo(function GossipPicture({ moment, mode, omitted, hasCards }: GossipPictureProps) {
  const lab = useLab();
  const hasActions = useShows('view-actions');
  const rounds = useShows('current-beat') ? 'selected' : 'any';
  const [entry, onChoose] = useNarratedChoice('gossip', lab);
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const captions = useNarration((story) => story.beats);
  const canFollow = useNarration((story) => story.isNarrated) && !isGuided && !isLargeCluster(moment.nodes.length);
  const canCut = useAllows('cut') && moment.nodes.length <= MAX_TABLE_COLUMNS;
  const model = gossipModel(moment, {
    entry,
    rounds: hasCards ? rounds : 'none',
    hidden: omitted,
    captions: rounds === 'selected' ? captions : [],
  });
  if (model === undefined) return <ViewFrame name="gossip" headline="The cluster has no nodes" />;

  const { state, whole, focus, headline, round, trail } = model;
  const chooseEntry = (node: NodeId, peer: NodeId) => {
    if (canFollow && isResponsive(moment.view, node)) return followHeartbeat(lab, moment, node, peer);

    onChoose({ node, peer });
    useUiStore.getState().select({ selectedNode: node });
  };

  let controls: ReactNode;
  if (trail !== undefined && canFollow)
    controls = (
      <Button onClick={() => stopFollowing(lab)}>
        <X aria-hidden size="1em" /> Stop following
      </Button>
    );
  else if (headline.kind === 'quiet' && hasActions) controls = <CrashButton node={focus.subject} />;

  const partition = isGuided ? undefined : partitionHeadlineText(whole, headline);
  const legend = (
    <>Arrows: one node’s turn. Bars: silence, suspicious after {durationText(lab.config.suspectAfterMs)}.</>
  );
  const invitation = canFollow ? (
    <b className="text-accent">
      <MousePointerClick aria-hidden size="1.15em" className="inline align-[-0.2em]" /> Click a counter to follow that
      heartbeat{canCut && ', or a link to cut it'}.
    </b>
  ) : (
    'Numbers: heartbeat counters.'
  );
  const routine = (
    <>
      {invitation} {legend}
    </>
  );

  return (
    <ViewFrame
      name="gossip"
      headline={trail === undefined ? (partition ?? gossipHeadlineText(headline)) : trailHeadline(trail)}
      detail={
        mode === 'brief' || trail !== undefined ? (
          <span className="@4xl:text-base @7xl:text-xl">{summaryOf(model) ?? routine}</span>
        ) : (
          <GlossaryText text={gossipDetailText(headline, whole)} />
        )
      }
      controls={controls}
      details={DETAILS_TEXT}
      footer={
        <>
          {mode !== 'brief' && trail === undefined && <p className="text-sm text-ink-2 @max-4xl:hidden">{routine}</p>}
          {/* A low stage has no line below its headline. */}
          {canFollow && trail === undefined && <p className="hidden text-xs in-[.low-stage]:block">{invitation}</p>}
        </>
      }
    >
      {(room) => (
        <GossipPanels
          {...{ state, whole, focus, round, trail, mode, omitted, hasCards, room }}
          index={moment.index}
          onChoose={chooseEntry}
        />
      )}
    </ViewFrame>
  );
});

/** Says how to read a trail or a failure. Returns undefined for routine gossip. */
function summaryOf({ state, whole, focus, headline, trail }: GossipModel): ReactNode {
  if (trail !== undefined)
    return (
      <>
        <b className="text-accent">{obstacleText(trail) ?? `Filled: ${trail.heartbeat} or later.`}</b>{' '}
        {adviceText(trail)}
      </>
    );

  const blocked = blockedRefutationText({ whole, headline });
  if (blocked !== undefined) return blocked;

  const isMarked = headline.kind === 'marked-down' || headline.kind === 'marked-earlier';
  const verdict = isMarked ? describeVerdict(state, focus.subject) : undefined;
  if (verdict === undefined && headline.kind !== 'suspected') return undefined;

  return (
    (verdict && describeRestart(state, focus.subject)) ?? (
      <>
        {verdict ?? 'A node checks for silence on its turn.'} <b className="text-warn">Amber: suspected.</b>{' '}
        <b className="text-bad">Red entry: marked down.</b>
      </>
    )
  );
}

interface PanelsProps extends Pick<GossipPictureProps, 'mode' | 'omitted' | 'hasCards'> {
  readonly index: number;
  readonly round: Round | undefined;
  readonly trail: HeartbeatTrail | undefined;
  readonly state: ShownGossip;
  readonly whole: GossipState;
  readonly focus: Focus;
  readonly room: Size;
  readonly onChoose: (subject: NodeId, observer: NodeId) => void;
}

function GossipPanels(props: PanelsProps) {
  const { state, focus, round, trail, mode, omitted, hasCards, room, onChoose } = props;
  const { scale } = useTheme();
  const [isListOpen, setListOpen] = useState(false);

  const hasTables = !omitted.includes('matrix') && state.nodes.length > 0;
  // Both panels are about one entry.
  const hasEntry = !state.isBlank(focus.observer ?? focus.subject, focus.subject);
  const hasPlot = !omitted.includes('plot') && hasEntry && state.hasHeartbeats;
  const hasDetector = !omitted.includes('detector') && hasEntry;
  const hasColumn = hasPlot || hasDetector;
  const isSplit = hasTables && hasColumn && room.width >= MIN_TWO_COLUMN_WIDTH * scale;
  const columnWidth = Math.floor(COLUMN_SHARE * room.width);
  const width = isSplit ? room.width - columnWidth - COLUMN_GAP : room.width;

  const chooseEntry = ({ target }: MouseEvent) => {
    const entry = target instanceof Element ? target.closest<HTMLElement>('[data-subject]') : undefined;
    const { subject, observer } = entry?.dataset ?? {};
    if (subject !== undefined && observer !== undefined) onChoose(nodeId(subject), nodeId(observer));
  };

  return (
    <>
      <div
        className={`flex grow ${isSplit ? '' : 'flex-col'}`}
        style={{ gap: COLUMN_GAP }}
        onClickCapture={chooseEntry}
      >
        {hasTables && hasCards && (
          <GossipNetwork
            {...{ state, round, trail }}
            // The headline normally says who confirmed, which the tables no longer show once a node is marked down.
            hasVerdict={omitted.includes('headline') && !omitted.includes('legend')}
            subject={focus.subject}
            hasAllBars={mode !== 'brief'}
            room={{ ...room, width }}
            whole={room}
          />
        )}
        {hasTables && !hasCards && (
          <div data-part="matrix" className="flex min-w-0 flex-1 flex-col justify-center gap-1">
            <TablesPanel {...props} room={{ ...room, width }} />
          </div>
        )}
        {hasColumn && (
          <div
            className="flex grow flex-col gap-2 @2xl:text-sm @7xl:text-lg"
            style={isSplit ? { flex: `0 0 ${columnWidth}px`, maxHeight: room.height } : undefined}
          >
            {hasPlot && <HeartbeatPanel {...props} />}
            {hasDetector && <SuspicionPanel {...props} isAlone={!hasTables && !hasPlot} />}
          </div>
        )}
      </div>
      {mode !== 'brief' && (
        <details data-controls="" className="mt-2 text-xs" onToggle={(event) => setListOpen(event.currentTarget.open)}>
          <summary className="content-center text-ink-2">All suspicions</summary>
          {isListOpen && <SuspicionList suspicions={state.view.suspicions} />}
        </details>
      )}
    </>
  );
}

/** In px at the default font size. `texts` is the room for the caption, and for the list of suspicions below. */
const TABLE = { leastColumn: 38, leastRow: 28, texts: 66, leastFont: 13, mostFont: 20 };
/** The font leaves a column this wide, and a row this high, if it can. That is room for a note. */
const TABLE_CELL_EM = { width: 4.4, height: 3.1 };

/** The membership tables where the cards cannot hold them: one in each row, or else only their entries for one node. */
function TablesPanel({ state, focus, trail, index, room }: PanelsProps) {
  const { trace } = useLab();
  const { scale } = useTheme();
  const count = state.nodes.length;
  const column = room.width / scale / (count + 1);
  if (count > MAX_NODES_WITH_LINKS || column < TABLE.leastColumn)
    return <EntriesOfOneNode {...{ state, focus, trail }} />;

  const round = state.hasExchange && trail === undefined ? roundToShow(recentRounds(trace, index), []) : undefined;
  const fontPx = scale * clamp(column / TABLE_CELL_EM.width, TABLE.leastFont, TABLE.mostFont);
  const row = count > MAX_TABLE_COLUMNS ? TABLE.leastRow * scale : TABLE_CELL_EM.height * fontPx;
  const height = Math.max(room.height - TABLE.texts * scale, (state.rows.length + 1) * row);
  return (
    <div className="self-center">
      <CounterTable
        tables={detailedTables(state, focus.subject, round, trail)}
        room={{ width: room.width, height, fontPx }}
        caption="What each node (row) has heard of each peer (column)"
      />
    </div>
  );
}

function EntriesOfOneNode({ state, focus: { subject }, trail }: Pick<PanelsProps, 'state' | 'focus' | 'trail'>) {
  const beliefs = peerEntriesFor(state, subject);
  // Of a large cluster's peers, those that have received a heartbeat come first.
  const shown =
    beliefs.length > MAX_FULLY_MONITORED
      ? beliefs.toSorted((a, b) => Number(b.heartbeat > 0) - Number(a.heartbeat > 0)).slice(0, MAX_FULLY_MONITORED)
      : beliefs;

  return (
    <>
      <h3 className="font-semibold @2xl:text-sm">
        The heartbeat of {subject} that each running peer has heard
        {shown.length < beliefs.length && ` (${shown.length} of ${beliefs.length} peers)`}
      </h3>
      <div className="mb-auto grid grid-cols-[repeat(auto-fill,minmax(4.5em,1fr))] gap-1 select-none @2xl:text-base">
        {shown.map(({ observer, status }) => (
          <MembershipEntry
            key={observer}
            {...entryOf(state, observer, subject, trail === undefined)}
            name={status === 'up' ? observer : `${CELL_SHAPES[status]} ${observer}`}
            isInQuestion
            isChanged={false}
            isFilled={trail !== undefined && hasReached(trail, observer)}
            note={trail && (arrivalTexts(trail, observer).at(-1) ?? '\u00a0')}
            className="h-[3.8em] flex-col justify-center"
          />
        ))}
      </div>
    </>
  );
}

function HeartbeatPanel({ state, focus, index, room }: PanelsProps) {
  const { trace } = useLab();
  const { scale } = useTheme();
  const [chart, size] = useSize<HTMLDivElement>();
  const { subject, observer } = focus;
  const history = useMemo(() => new HeartbeatHistory(trace, subject), [trace, subject]).seek(index);

  return (
    <TitledPanel name="plot" title={`The heartbeat counter of ${subject} over time`} grows>
      <p className="flex flex-wrap gap-x-3 text-ink-2">
        <span className="font-semibold text-accent">━ at {subject} itself</span>
        {observer !== undefined && <span className="font-semibold text-ink">━ at {observer}</span>}
        <span>─ at other peers</span>
      </p>
      <div ref={chart} className="relative min-h-44 grow overflow-hidden rounded-lg border border-line bg-panel">
        {size && (
          <HeartbeatChart
            {...{ state, focus, history, size }}
            scale={Math.max(scale, Math.min(MAX_CHART_ZOOM, room.width / MIN_TWO_COLUMN_WIDTH))}
          />
        )}
      </div>
    </TitledPanel>
  );
}

function SuspicionPanel({ whole: state, focus, isAlone }: PanelsProps & { readonly isAlone: boolean }) {
  const { subject, observer } = focus;
  if (observer === undefined) return null;

  const isUnreachable = !isResponsive(state.view, subject) || unreachedBy(state, subject).includes(observer);
  return (
    <TitledPanel name="detector" title={`How ${observer} decides whether ${subject} is down`} grows={isAlone}>
      <SuspicionSteps steps={suspicionSteps(state, focus, isUnreachable)} isLarge={isAlone} />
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
    <ol aria-label="Steps of the suspicion" className={isLarge ? 'mx-auto grid grow py-3 text-base @2xl:text-2xl' : ''}>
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
