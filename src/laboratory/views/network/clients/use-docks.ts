// Decides which clients are drawn and at which nodes, and gives each its area and its words.
import { cross, mean, range, sort } from 'd3';
import { useContext, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import type { NodeId } from '#base/ids.ts';
import { useLab, useQuietView } from '#laboratory/context/lab-context.tsx';
import { useScreen } from '#laboratory/screen/use-screen.ts';
import { formOf } from '#laboratory/state/clients.ts';
import { avoidedNode, entryNode, plugOf } from '#laboratory/state/plugs.ts';
import { useUiStore } from '#laboratory/state/ui-store.ts';
import { useDisplayedLab } from '#laboratory/state/what-if.ts';
import { type Box, boxAround, centreOf, diagramBounds, insetBox } from '../../picture/geometry/label-placement';
import { linkSegment } from '../../picture/geometry/message-paths';
import { clamp, interpolatePoint, type Point, pointAtAngle, TURN } from '../../picture/geometry/ring-geometry';
import { useStableValue } from '../../picture/use-stable-value';
import { OnStage } from '../../why/why-button';
import type { LayerProps } from '../cards/use-network';
import { DOCK_EM, dockFontPx } from '../layout/card-sizes';
import { MAX_NODES_WITH_EQUAL_CARDS } from '../layout/network-layout';
import { hasRing } from '../layout/network-mode';
import { trafficOf } from '../regions/region-labels';
import type { Annotations, ClientAnnotation } from '../scene/annotations';
import { cableOf, type DockArea, findDockAreas, type Surroundings } from './dock-areas';
import { type DockSlot, fitSlots, slotsOf } from './dock-slots';

export interface Dock {
  readonly name: string;
  readonly node: NodeId;
  /** Undefined for a client whose last request, if it has made one, was for another key. */
  readonly client: ClientAnnotation | undefined;
  readonly area: DockArea;
  /** The part of the area that it takes, as far as that can be known before it is drawn. */
  readonly box: Box;
  readonly cable: readonly Point[];
  readonly lines: readonly (readonly DockSlot[])[];
  readonly fontPx: number;
  /** The node's further clients, which this dock counts. */
  readonly others: readonly string[];
}

interface Docking {
  readonly name: string;
  readonly node: NodeId;
}

const MAX_DOCKS_PER_NODE = 2;
/** Beside a hash ring, a wide dock would take the room of its labels. */
const MAX_WIDTH_EM = { network: 48, ring: 24 };
const LINK_SAMPLES = 8;
const BAND_SAMPLES = 72;

/** Whether the picture's clients are those of the form, so that they can be chosen and replugged. */
export function useHasForm({ frame, scene }: Pick<LayerProps, 'frame' | 'scene'>): boolean {
  const lab = useLab();
  const isShown = useDisplayedLab() === lab;
  const hasForm = useScreen(({ shows, guide }) => shows['client-form'] && shows.requests && !guide);
  return hasForm && isShown && scene.controls !== 'none' && !scene.hidesUserText && frame.stage.hasClients;
}

/** `headings` are those of the panels, and `walkBoxes` the marks of the key's walk. */
export function useDocks(
  layer: LayerProps,
  annotations: Pick<Annotations, 'clients' | 'resting'>,
  headings: readonly { readonly box: Box }[],
  walkBoxes: readonly Box[],
): readonly Dock[] {
  const { frame, network, view } = layer;
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const style = {
    isSpelledOut: isGuided,
    namesVersions: useScreen(({ guide, shows }) => guide === undefined || shows.mechanisms),
    hasButtons: useContext(OnStage) && !isGuided,
    hasTime: frame.mode === 'regions',
  };
  const fontPx = dockFontPx(network.panels[0]?.region?.fontPx ?? network.fontPx);
  const clientOf = (name: string) => annotations.clients.find((each) => each.name === name);

  const wanted = useDockings(layer, annotations).filter(({ name, node }) => {
    const isBehindFigures = frame.mode === 'regions' && trafficOf(view, view.nodes.get(node)?.dc) !== undefined;
    return network.slots.has(node) && (!isBehindFigures || clientOf(name)?.isCurrent);
  });
  const atNode = (node: NodeId) => wanted.filter((docking) => docking.node === node);
  // The order in which the docks choose their areas must not change with each request.
  const drawn = sort(
    wanted.filter((docking) => atNode(docking.node).indexOf(docking) < MAX_DOCKS_PER_NODE),
    ({ name }) => name,
  ).reverse();

  const input = useStableValue({
    sites: drawn.map((docking) => {
      const pair = drawn.filter(({ node }) => node === docking.node);
      const slot = network.slots.get(docking.node) as Box;
      return { slot, bounds: boundsOf(layer, docking.node), offset: 2 * pair.indexOf(docking) - (pair.length - 1) };
    }),
    solids: drawn.length === 0 ? [] : [...solidsOf(layer, headings), ...walkBoxes],
  });
  const areas = useMemo(
    () => findDockAreas(input.sites, surroundingsOf(frame, network.slots, input.solids, fontPx)),
    [input, frame, network.slots, fontPx],
  );

  return drawn.flatMap(({ name, node }, i): Dock | [] => {
    const area = areas[i];
    const card = network.boxes.get(node);
    if (area === undefined || card === undefined) return [];

    const client = clientOf(name);
    const avoided = avoidedNode(useUiStore.getState(), name, view);
    const isLast = drawn.findLast((docking) => docking.node === node)?.name === name;
    const others = atNode(node).flatMap((docking, place) =>
      isLast && place >= MAX_DOCKS_PER_NODE ? docking.name : [],
    );
    const slots: readonly DockSlot[] = [
      { kind: 'name', text: name },
      ...(avoided ? [{ kind: 'detour', text: `(${avoided} is down)` } as const] : []),
      ...(client ? slotsOf(client, style) : []),
      ...(others.length > 0 ? [{ kind: 'more', text: `+${others.length}` } as const] : []),
    ];
    const { lines, width, height } = fitSlots(slots, area.box.width / fontPx, area.box.height / fontPx);
    const box = boxInArea(area, width * fontPx, height * fontPx);
    return { name, node, client, area, box, lines, fontPx, others, cable: cableOf(area, card) };
  });
}

/**
 * Returns each client's node, the most important client first. A client is where its latest request entered. But with
 * the form on the screen, it is where its next one will, once the captions have moved on or the user has replugged it.
 */
function useDockings(layer: LayerProps, { clients, resting }: Pick<Annotations, 'clients' | 'resting'>) {
  const { frame, view } = layer;
  const lab = useLab();
  const { live } = useQuietView();
  const hasForm = useHasForm(layer);
  const isOwnRun = useScreen(({ shows }) => shows['traffic-button']);
  useUiStore(useShallow((ui) => [ui.client, ui.clients, ...ui.clients.map((name) => formOf(ui, name).via)]));
  const ui = useUiStore.getState();
  if (!frame.stage.hasClients || frame.stage.shape === 'wide') return [];

  const requesting = [...clients.toReversed().map(({ name }) => name), ...resting];
  // The form's clients wait in the picture before their first request, unless a program has clients of its own.
  const hasIdle = hasForm && isOwnRun && requesting.every((name) => ui.clients.includes(name));
  const names = new Set([...requesting.slice(0, 1), ...(hasIdle ? [ui.client, ...ui.clients] : []), ...requesting]);

  const nodeOf = (name: string): NodeId | undefined => {
    const client = clients.find((each) => each.name === name);
    const entry = view.requests.entries.get(name);
    const entered = client?.node ?? entry?.via;
    if (!hasForm || !ui.clients.includes(name) || (!live && entered !== undefined)) return entered;

    const { repluggedAfter } = formOf(ui, name);
    const plug = plugOf(ui, name, view);
    const isReplugged =
      entry !== undefined && repluggedAfter === entry.request && (client?.id ?? entry.request) === entry.request;
    if (plug.kind === 'auto') return entered ?? layer.scene.selectedKey?.replicas.home[0];
    if (plug.kind === 'region')
      return (isReplugged ? undefined : entered) ?? entryNode(lab, plug, ui.selectedKey || ' ');
    // A large cluster has cards only for the nodes of the key and its request.
    if (!layer.network.slots.has(plug.node)) return isReplugged ? undefined : entered;
    return (client?.isCurrent && !isReplugged) || avoidedNode(ui, name, view) !== undefined ? entered : plug.node;
  };
  return [...names].flatMap((name): Docking | [] => {
    const node = nodeOf(name);
    return node === undefined ? [] : { name, node };
  });
}

/** A dock stays on its node's side of a partition. In a region's low footer, it may hang over the panel's edge. */
function boundsOf({ frame, network }: LayerProps, node: NodeId): Box {
  const panel = network.panels.find(({ group }) => group.nodes.includes(node));
  const whole = diagramBounds(frame.layout);
  if (panel === undefined) return whole;

  const inner = insetBox(panel.box, 2, 1);
  const overhang = (panel.region?.fontPx ?? 0) * DOCK_EM.plug;
  return { ...inner, height: Math.min(inner.height + overhang, whole.y + whole.height - inner.y) };
}

function solidsOf({ frame, network }: LayerProps, headings: readonly { readonly box: Box }[]): readonly Box[] {
  // The text of a heading changes with the key, so a dock keeps clear of its whole strip.
  const strips = network.panels.flatMap(({ heading, region }) => {
    if (region === undefined) return headings.length > 0 ? heading : [];
    return network.hasCards ? heading : [heading, { ...region.footer, height: heading.height }];
  });
  return [...strips, ...frame.stage.corners];
}

function surroundingsOf(
  { layout, mode }: LayerProps['frame'],
  slotOf: ReadonlyMap<NodeId, Box>,
  solids: readonly Box[],
  fontPx: number,
): Surroundings {
  const slots = [...slotOf.values()];
  const pairs = slots.length > MAX_NODES_WITH_EQUAL_CARDS || mode === 'regions' ? [] : cross(slots, slots);
  const linkPoints = pairs.flatMap(([from, to]) => {
    const link = slots.indexOf(from) < slots.indexOf(to) ? linkSegment(from, to) : undefined;
    return link ? range(LINK_SAMPLES + 1).map((i) => interpolatePoint(link.a, link.b, i / LINK_SAMPLES)) : [];
  });

  const { centre, inner, outer } = layout;
  const thickness = Math.max(outer - inner, (TURN * outer) / BAND_SAMPLES);
  const band = range(BAND_SAMPLES).map((i) =>
    boxAround(pointAtAngle(centre, (inner + outer) / 2, (i * TURN) / BAND_SAMPLES), thickness, thickness),
  );
  const disc = boxAround(centre, 2 * outer, 2 * outer);
  const ring = !hasRing(mode) ? [] : mode === 'placement' || mode === 'walk' ? [disc] : band;

  const middle = (axis: 'x' | 'y') => {
    const values = slots.map((slot) => centreOf(slot)[axis]);
    return mean([Math.min(...values), Math.max(...values)]) ?? 0;
  };
  return {
    ...{ slots, linkPoints, fontPx },
    solids: [...solids, ...ring],
    centre: { x: middle('x'), y: middle('y') - 1 },
    maxWidthEm: MAX_WIDTH_EM[hasRing(mode) ? 'ring' : 'network'],
  };
}

/** A dock is centred on its cable as far as its area allows. */
function boxInArea({ box, anchor, side }: DockArea, width: number, height: number): Box {
  const x = clamp(anchor.x - width / 2, box.x, box.x + box.width - width);
  return { x, y: side === 'top' ? box.y + box.height - height : box.y, width, height };
}
