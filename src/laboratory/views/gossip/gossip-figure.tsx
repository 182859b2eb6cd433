// The figure of gossip: every node's membership table, or in a large cluster, who has heard of one failure.

import type { ReactNode } from 'react';
import { isLargeCluster } from '#base/cluster-size.ts';
import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { isResponsive } from '#simulator/trace/facts/faults.ts';
import { gossipFinding, gossipFindingText } from '#simulator/trace/headlines/gossip-finding.ts';
import { spreadHeadline, spreadHeadlineText } from '#simulator/trace/headlines/spread-headline.ts';
import { useLab, useView } from '../../context/lab-context';
import { useNodes } from '../../context/nodes';
import { durationText } from '../../format/numbers';
import type { DiagramPart } from '../../guidance/parts';
import { useHiddenParts } from '../../screen/use-screen';
import { FigureFrame, type FigureRoom } from '../common/figure-frame';
import { useMoment } from '../common/use-subject';
import { useEpidemic } from '../grid/use-epidemic';
import { BeliefSquares, orderedBySide, SQUARE_COLOURS, type Tone } from './belief-squares';
import { gossipModel } from './gossip-model';
import { CounterTable, describeTables, figureTables, fitsCounters, SquareTable } from './heartbeat-tables';
import { toneShape } from './membership-entry';
import { shownGossipOf } from './shown-gossip';

const TITLE = 'Who hears whom';

export function GossipFigure() {
  const isLarge = isLargeCluster(useNodes().length);
  const hidden = useHiddenParts();
  if (hidden.includes('matrix') || hidden.includes('gossip')) return null;

  return isLarge ? <SpreadFigure hidden={hidden} /> : <TablesFigure hidden={hidden} />;
}

interface FigureProps {
  readonly hidden: readonly DiagramPart[];
}

function TablesFigure({ hidden }: FigureProps) {
  const moment = useMoment(useView());
  const model = gossipModel(moment, { rounds: 'none', hidden });
  if (model === undefined) return null;

  const { state, whole, focus } = model;
  const tables = figureTables(state, moment.caption?.topic === 'failure-detection' ? focus : undefined);
  const tones = new Set(tables.flatMap(({ entries }) => entries.map(({ tone }) => tone)));
  const isOverdue = tables.some(({ entries }) => entries.some(({ percent }) => percent !== undefined));
  const finding = gossipFinding(whole);
  const summary = state.hasSummary ? `${gossipFindingText(finding)}.` : '';
  const isUnnoticed = finding.kind === 'unnoticed' || finding.kind === 'partition-unnoticed';
  const timeout = durationText(state.settings.suspectAfterMs);

  const draw = (room: FigureRoom) => {
    const parts = divideRoom(room);
    const hasCounters = fitsCounters(tables, parts.drawing);
    const key = (tone: Tone, text: string) => <Key {...{ tone, text }} isSquare={!hasCounters} />;
    const hasDoubts = tones.has('down') || tones.has('suspected');
    const hasFreeLine = !parts.isLow && hasCounters && !isUnnoticed && !tones.has('suspected');
    const explainsRisen = (!hasDoubts || (hasFreeLine && !tones.has('restarted'))) && state.hasExchange;
    const lead = hasCounters
      ? 'The latest heartbeat that each node has heard:'
      : 'Each row is one node’s view of its peers:';

    return (
      <Arrangement
        parts={parts}
        lead={lead}
        drawing={
          hasCounters ? (
            <CounterTable tables={tables} room={parts.drawing} />
          ) : (
            <SquareTable tables={tables} room={parts.drawing} />
          )
        }
      >
        {summary && (isUnnoticed || !hasCounters) && <p className="text-ink">{summary}</p>}
        {tones.has('suspected') &&
          key('suspected', parts.isBrief ? 'suspected' : `suspected: has not risen for ${timeout}`)}
        {tones.has('down') && key('down', parts.isBrief ? 'marked down' : 'stopped rising, so it is marked down')}
        {tones.has('restarted') &&
          key('restarted', parts.isBrief ? 'restarted' : 'restarted, so it counts from 1 again')}
        {explainsRisen && key('risen', 'has just risen')}
        {!(hasDoubts && parts.isBrief) && hasCounters && isOverdue && (
          <p data-part="legend">━ {parts.isBrief ? 'silence' : `silence, suspicious after ${timeout}`}</p>
        )}
      </Arrangement>
    );
  };

  return (
    <FigureFrame title={TITLE} description={`${summary} ${describeTables(tables)}`.trim()}>
      {draw}
    </FigureFrame>
  );
}

function SpreadFigure({ hidden }: FigureProps) {
  const epidemic = useEpidemic();
  const { view, spread, partialText } = epidemic;
  const { subject, informed, suspecting } = spread;
  const { isBlank, hasStatus, hasSummary } = shownGossipOf({ ...epidemic, settings: useLab().config }, hidden);

  const toneOfNode = (node: NodeId): Tone => {
    if (!isResponsive(view, node) && hasStatus) return 'stopped';
    const tone = informed.has(node) ? 'down' : suspecting.has(node) ? 'suspected' : 'up';
    return subject !== undefined && isBlank(node, subject, tone) ? 'blank' : tone;
  };
  const tones = orderedBySide(epidemic).map(toneOfNode);
  const headline = spreadHeadline(epidemic);
  const isUncertain = partialText !== undefined && headline.kind !== 'all-running';
  const sentence = isUncertain ? partialText : `${spreadHeadlineText(headline)}.`;
  const summary = hasSummary ? sentence : '';
  const lead = `Each square is one of ${countOf(tones.length, 'node')}`;

  const draw = (room: FigureRoom) => {
    const parts = divideRoom(room, 0.45);
    const { width, height } = parts.drawing;
    const columns = Math.ceil(Math.sqrt((tones.length * width) / height));
    const rows = Math.ceil(tones.length / columns);
    const pitch = Math.min(width / columns, height / rows);
    const squares = (
      <svg aria-hidden width={columns * pitch} height={rows * pitch}>
        <BeliefSquares {...{ tones, columns, pitch }} />
      </svg>
    );

    return (
      <Arrangement parts={parts} lead={`${lead}:`} drawing={squares}>
        {summary && <p className="text-ink">{summary}</p>}
        <div className="flex flex-wrap gap-x-[1em]">
          {tones.includes('suspected') && <Key isSquare tone="suspected" text="suspects it" />}
          {tones.includes('down') && <Key isSquare tone="down" text={`has marked ${subject} down`} />}
        </div>
      </Arrangement>
    );
  };

  return (
    <FigureFrame title="Who has heard of a failure" description={`${summary} ${lead}.`.trim()}>
      {draw}
    </FigureFrame>
  );
}

/** In em. The texts always have their room, so that the drawing stays still when they change. */
const TEXT_ROOM = { above: 1.9, below: 4.7, gap: 1.2, wholeSentence: 18 };
const MIN_STACKED_HEIGHT_EM = 15;

/** In a low figure, the texts stand beside the drawing and get `textShare` of the width. */
function divideRoom(room: FigureRoom, textShare = 0.33) {
  const { width, height, fontPx } = room;
  const isLow = height < MIN_STACKED_HEIGHT_EM * fontPx;
  const drawing = isLow
    ? { ...room, width: (1 - textShare) * width - TEXT_ROOM.gap * fontPx }
    : { ...room, height: height - (TEXT_ROOM.above + TEXT_ROOM.below) * fontPx };
  return { drawing, isLow, isBrief: isLow && textShare * width < TEXT_ROOM.wholeSentence * fontPx };
}

interface ArrangementProps {
  readonly parts: ReturnType<typeof divideRoom>;
  readonly lead: string;
  readonly drawing: ReactNode;
  readonly children: ReactNode;
}

function Arrangement({ parts: { isLow }, lead, drawing, children }: ArrangementProps) {
  return (
    <div
      className={`flex leading-snug text-ink-2 ${isLow ? 'h-full items-center gap-[1.2em]' : 'flex-col gap-[0.5em]'}`}
    >
      {!isLow && <p>{lead}</p>}
      <div data-part="matrix" translate="no" className="shrink-0">
        {drawing}
      </div>
      <div className="min-w-0 wrap-anywhere">{children}</div>
    </div>
  );
}

interface KeyProps {
  readonly tone: Tone;
  readonly text: string;
  readonly isSquare: boolean;
}

function Key({ tone, text, isSquare }: KeyProps) {
  return (
    <p data-part="legend">
      <b style={{ color: SQUARE_COLOURS[tone] }}>{(!isSquare && toneShape(tone)) || '■'}</b> {text}
    </p>
  );
}
