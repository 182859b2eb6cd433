// Draws messages and timers on a canvas each frame, bypassing React. Positions are a function of the displayed time.

import { useContext, useEffect, useMemo, useRef } from 'react';
import { frameClock, useFrame } from '#laboratory/browser/frame-clock.ts';
import { useLab, useViewSelector } from '#laboratory/context/lab-context.tsx';
import { OnSlide, useScreen } from '#laboratory/screen/use-screen.ts';
import { type UiState, useUiStore } from '#laboratory/state/ui-store.ts';
import type { MessageView } from '#simulator/trace/views/views.ts';
import { beginDrawing, drawAndRecord } from '../../common/canvas';
import { drawLostMarks, drawShape, MESSAGE_STYLES, messageColour } from '../../common/message-styles';
import type { ResolvedTheme } from '../../common/use-theme';
import { type Box, boxAround, centreOf, distanceToBox } from '../../picture/geometry/label-placement';
import { linkSegment, type MessagePaths, pointOnPath, regionLinkOf } from '../../picture/geometry/message-paths';
import { interpolatePoint, type Point } from '../../picture/geometry/ring-geometry';
import type { LayerProps } from '../cards/use-network';
import { LINK_SPOTS } from '../scene/link-lines';
import { movingKeys } from '../scene/moving-keys';
import type { NetworkFrame } from '../scene/use-network-frame';
import { drawFlows } from './draw-flows';
import { copyFlows, isTransfer, isUnawaitedRead, joinFlows, keyFlows, messageFlows, timerFlows } from './flows';
import { fadeOutDurationUs, type MessageSprite, nextInFlightTime, spritesAt, stillSprites } from './message-sprites';
import { type ReplicaWait, replicaWaits } from './replica-waits';

interface MessageCanvasProps extends LayerProps {
  readonly theme: ResolvedTheme;
  /** The boxes that its labels keep clear of. */
  readonly taken: readonly Box[];
  readonly selected: string | undefined;
  readonly hovered: string | undefined;
  /** The start time of the current lesson step, whose messages are drawn as a still image. Undefined while it plays. */
  readonly stepStart: number | undefined;
}

/** The messages that a lesson step leaves out if it hides `gossip`. */
const BACKGROUND = /Gossip|Suspicion|Merkle|Bucket/;
/** Above this playback speed, in lab seconds per real second, only a message's label can be clicked. */
const MAX_CLICKABLE_PACE = 0.15;
const TRAIL = 0.3;
const MAX_NODES_WITH_CLEAR_LINKS = 6;
/** A flight shorter than two frames of wall time is too fast to animate, so it appears as a fading trail. */
const MIN_ANIMATED_FLIGHT_US = 33_000;

export function MessageCanvas(props: MessageCanvasProps) {
  const { view, frame, scene, network, theme, selected, stepStart } = props;
  const { paths, fontPx } = network;
  const { beat, hidesUserText, shows } = scene;
  const canvas = useRef<HTMLCanvasElement>(null);
  const blank = useRef(false);
  const pace = useViewSelector((_, status) => status.pace);
  const lingerUs = fadeOutDurationUs(pace);
  const { config, trace } = useLab();
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const isOnSlide = useContext(OnSlide);
  const drawnAt = useRef(Number.NaN);
  const reducedMotion = useMemo(() => matchMedia('(prefers-reduced-motion: reduce)'), []);

  const isHeat = frame.mode === 'heat';
  const hasLabels = !isHeat && !frame.isCompact && shows.labels;
  const areas = useMemo(
    () => ({ links: messageArea(frame, paths, false), labels: messageArea(frame, paths, true) }),
    [frame, paths],
  );
  const hidesRepairName = !shows.repairNames;
  const followed = {
    key: scene.selectedKey?.name,
    beat,
    selected,
    hidesValues: hidesUserText,
    prefersValues: isGuided,
    hidesRepairName,
    regionLink: frame.mode === 'regions' ? ({ from, to }: MessageView) => regionLinkOf(paths, from, to) : undefined,
  };
  const hasTimers = hasLabels && scene.timed && shows.timers && (!isOnSlide || beat?.kind === 'timed-out');
  const renderedWaits = hasTimers ? shownWaits(props) : [];
  const keys =
    hasLabels && scene.transfers === 'keys' && !hidesUserText && frame.join === undefined
      ? movingKeys(view, config, beat?.key ?? followed.key).filter(({ from }) => shows.keysFrom(from))
      : [];

  const keepsCopies = hasLabels && stepStart !== undefined && scene.highlights.includes('copies');
  const copies = keepsCopies ? copyFlows(view, followed, stepStart) : [];

  const watched = useUiStore((ui) => ui.watched);
  // A lesson computes a step before it plays it, so the trace already has the get's response.
  const isLate = (flight: MessageView) => !shows.lateReads && isUnawaitedRead(flight, trace.latest());
  const isShown = ({ flight }: MessageSprite) =>
    copies.length === 0 && !isLate(flight) && isWanted(flight, props, watched);

  const draw = (at: number) => {
    if (canvas.current === null) return;
    drawnAt.current = at;
    const steps = reducedMotion.matches || isOnSlide;
    const cutSince = (from: string, to: string) => view.links.cut.get(`${from}>${to}`)?.since;
    const sprites = (
      steps && beat !== undefined && (isOnSlide || beat.messages.length > 0) && shows.labels
        ? stillSprites(view.messages, beat.messages)
        : spritesAt(view.messages, { at, lingerUs, selected, stepStart, steps, cutSince })
    ).filter(isShown);

    // A label that would last only one frame cannot be read. A hint's label stays after it arrives.
    const isReadable = ({ flight }: MessageSprite) =>
      steps || flight.type === 'DeliverHint' || flight.due - flight.sentAt >= MIN_ANIMATED_FLIGHT_US * pace;
    const labelled = hasLabels ? messageFlows(sprites.filter(isReadable), view, followed) : [];
    const isLabelled = (id: string) => labelled.some(({ message }) => message?.id === id);
    // A live view changes between renders. Timers from the last render would contradict its newer messages.
    const waits = renderedWaits.length === 0 ? [] : shownWaits(props);
    const running = waits.filter(({ message, hasTimedOut }) => hasTimedOut || !steps || !isLabelled(message.id));
    const flows = [
      ...timerFlows(running, at, config.replicaTimeoutMs, steps),
      ...keyFlows(keys, sprites, view),
      ...joinFlows(hasLabels ? scene.samples : [], sprites, view),
      ...labelled,
      ...copies,
    ].filter(({ tone }) => shows.hints || tone !== 'warn');

    paths.drawn.clear();
    for (const { flight, along, phase } of pace > MAX_CLICKABLE_PACE ? [] : sprites) {
      const point = phase === 'arrived' ? undefined : pointOnPath(paths, flight.from, flight.to, along);
      if (point !== undefined) paths.drawn.set(flight.id, { flight, box: boxAround(point, 0, 0) });
    }

    const isBlank = sprites.length + flows.length === 0;
    const area = flows.length === 0 ? areas.links : areas.labels;
    for (const [name, px] of Object.entries(area)) canvas.current.style.setProperty(name, `${px}px`);
    if (isBlank && blank.current) return;

    const context = beginDrawing(canvas.current, area.width, area.height);
    blank.current = isBlank;
    if (context === undefined) return;

    drawAndRecord(canvas.current, context, (on) => {
      on.translate(-area.left, -area.top);
      // Draw gossip first, behind other messages. Omit it in large clusters, where it would hide all other traffic.
      for (const muted of isHeat ? [false] : [true, false]) {
        for (const sprite of sprites) {
          const { id, type } = sprite.flight;
          if (stepStart !== undefined && sprite.phase === 'arrived') continue; // a trail would never fade
          const isMuted = MESSAGE_STYLES[type].muted || (hasLabels && isTransfer(type));
          // The sample keys stand for all messages of a ring change.
          const hasStandIn = keys.length + scene.samples.length > 0 && isTransfer(type);
          if (isMuted !== muted || isLabelled(id) || hasStandIn) continue;

          // A pulse would compete with the messages that the story is about.
          const isPulse = type === 'Gossip' && sprite.phase !== 'lost' && id !== selected && flows.length === 0;
          if (isPulse) drawPulse(on, sprite, props);
          else drawSprite(on, sprite, muted, props);
        }
      }
      if (flows.length === 0) return;

      const bounds = { ...area, x: area.left, y: area.top };
      drawFlows(
        { isOnSlide, context: on, theme, fontPx, paths, bounds, fixed: props.taken, marked: props.hovered ?? selected },
        flows,
      );
    });
  };

  useFrame((at) => {
    if (at !== drawnAt.current) draw(at);
    const isCounting = renderedWaits.some(({ message }) => at < message.sentAt + 1000 * config.replicaTimeoutMs);
    return isCounting ? at : nextInFlightTime(view.messages, at, MIN_ANIMATED_FLIGHT_US * pace);
  });
  // Also redraw on render: selection, hover, size and theme can change while paused.
  useEffect(() => draw(frameClock.now()));

  // Cards above the canvas need a layer of their own, which costs CPU time. They get one only if links pass behind them.
  const hasClearLinks = useMemo(() => network.panels.length === 0 && areLinksClear(paths), [network.panels, paths]);
  const zIndex = hasClearLinks || !network.hasCards ? 2 : 0;
  return <canvas ref={canvas} className="pointer-events-none absolute will-change-transform" style={{ zIndex }} />;
}

/** Whether no link passes behind a node. */
function areLinksClear({ boxes }: MessagePaths): boolean {
  if (boxes.size > MAX_NODES_WITH_CLEAR_LINKS) return false;

  const all = [...boxes.values()];
  const points = all
    .flatMap((from, i) => all.slice(i + 1).flatMap((to) => linkSegment(from, to) ?? []))
    .flatMap(({ a, b }) => LINK_SPOTS.map((fraction) => interpolatePoint(a, b, fraction)));
  return points.every((point) => all.every((box) => distanceToBox(box, point) > 0));
}

/** An expired timer explains what is sent instead, and so leaves once the caption reports the success. */
function shownWaits({ view, scene: { timed, beat } }: MessageCanvasProps): readonly ReplicaWait[] {
  if (timed === undefined) return [];

  const waits = replicaWaits(view, view.requests.recent.get(timed.request) ?? timed);
  return waits.filter(({ hasTimedOut }) => !hasTimedOut || beat?.tone !== 'success');
}

/** Whether a message belongs to what the picture shows. Messages between a heat map's dots would cover the map. */
function isWanted(
  { id, type, from, to, request }: MessageView,
  { frame, network, scene }: MessageCanvasProps,
  watched: UiState['watched'],
): boolean {
  const hasCard = (node: string) => network.nodes.some((card) => card.node === node);
  if (frame.mode === 'heat' && !(hasCard(from) && hasCard(to))) return false;
  if (network.hub !== undefined && from !== network.hub && to !== network.hub) return false;
  if ((network.hub !== undefined || scene.samples.length > 0) && BACKGROUND.test(type)) return false;

  if (watched === undefined) return scene.shows.gossip || !BACKGROUND.test(type);
  return request === watched.mark.request || watched.beats.some(({ messages }) => messages.includes(id));
}

/** Returns the canvas bounds. They cover only the space between the nodes, because a larger canvas draws slower. */
function messageArea(frame: NetworkFrame, { boxes, regions }: MessagePaths, hasLabels: boolean) {
  const { width, height } = frame.layout;
  const { fontPx } = frame.stage;
  const [marginX, marginY] = hasLabels ? [7 * fontPx, 4 * fontPx] : [fontPx, fontPx];

  // Without labels, only the links are drawn on, and they end at the cards' inner edges.
  const all = [...boxes.values()];
  const linkEnds = () =>
    all.flatMap((from, i) => all.slice(i + 1).flatMap((to) => Object.values(linkSegment(from, to) ?? {})));
  const points: readonly Point[] = [
    ...(hasLabels || all.length > MAX_NODES_WITH_CLEAR_LINKS ? all.map(centreOf) : linkEnds()),
    ...[...regions.values()].map(({ box }) => centreOf(box)),
  ];

  const xs = points.map(({ x }) => x);
  const ys = points.map(({ y }) => y);
  const left = Math.max(0, Math.floor(Math.min(width, ...xs) - marginX));
  const top = Math.max(0, Math.floor(Math.min(height, ...ys) - marginY));
  return {
    left,
    top,
    width: Math.min(width, Math.ceil(Math.max(left, ...xs) + marginX)) - left,
    height: Math.min(height, Math.ceil(Math.max(top, ...ys) + marginY)) - top,
  };
}

/** Gossip is over in a few milliseconds, so its whole link lights up, and fades towards the receiver. */
function drawPulse(
  context: CanvasRenderingContext2D,
  { flight: { from, to }, along, strength }: MessageSprite,
  { network: { paths }, frame, theme }: MessageCanvasProps,
): void {
  const [tail, head] = [0.6 * (1 - strength), along].map((at) => pointOnPath(paths, from, to, at));
  if (tail === undefined || head === undefined) return;

  const size = frame.isCompact ? 0.7 : frame.scale;
  context.globalAlpha = 0.1 + 0.25 * strength;
  context.strokeStyle = theme.accent;
  context.lineWidth = 2.5 * size;
  context.lineCap = 'round';
  context.beginPath();
  context.moveTo(tail.x, tail.y);
  context.lineTo(head.x, head.y);
  context.stroke();

  context.globalAlpha = 0.2 + 0.4 * strength;
  drawShape(context, 'dot', head.x, head.y, 7 * size, theme.accent, theme.stage);
}

function drawSprite(
  context: CanvasRenderingContext2D,
  sprite: MessageSprite,
  isMuted: boolean,
  props: MessageCanvasProps,
): void {
  const { flight, phase, strength } = sprite;
  const { theme } = props;
  const { paths } = props.network;
  const head = pointOnPath(paths, flight.from, flight.to, sprite.along);
  if (head === undefined) return;
  const type = isMuted ? 'Gossip' : flight.type;
  const messageStyle = MESSAGE_STYLES[type];
  const colour = messageColour(type, theme);
  const radius =
    (props.frame.isCompact || props.frame.mode === 'heat' ? 4 : 5 * props.frame.scale) * (flight.copy ? 0.8 : 1);
  const trail = phase === 'arrived' ? TRAIL * strength : TRAIL;
  const tail = pointOnPath(paths, flight.from, flight.to, Math.max(0, sprite.along - trail));
  context.globalAlpha = (messageStyle.muted ? 0.4 : 0.55) * strength;
  context.strokeStyle = phase === 'lost' ? theme.bad : colour;
  context.lineWidth = messageStyle.muted ? 1 : 2;
  context.lineCap = 'round';
  context.beginPath();
  context.moveTo(tail?.x ?? head.x, tail?.y ?? head.y);
  context.lineTo(head.x, head.y);
  context.stroke();
  if (phase === 'arrived') return;
  context.globalAlpha = phase === 'lost' ? strength : messageStyle.muted ? 0.75 : 1;
  if (phase === 'lost') drawLostMarks(context, [head], radius * 0.8, theme.bad, theme.stage);
  else drawShape(context, messageStyle.shape, head.x, head.y, radius, colour, theme.stage);
  if (flight.id === props.selected || flight.id === props.hovered) {
    context.strokeStyle = flight.id === props.selected ? theme.accent : theme.ink2;
    context.lineWidth = 2;
    context.beginPath();
    context.arc(head.x, head.y, radius + 5, 0, 2 * Math.PI);
    context.stroke();
  }
}
