// Decides which clients are drawn, and gives each its words, its place and its arrow.
import { sort } from 'd3';
import { useContext, useMemo } from 'react';
import type { NodeId } from '../../../../base/ids';
import { sideOfClient, viewAtPartition } from '../../../../trace/facts/client-sides';
import { partitionStart } from '../../../../trace/facts/partition';
import { useLab } from '../../../context/lab-context';
import { useScreen } from '../../../session/use-screen';
import { firstPairOf } from '../../../state/clients';
import { useUiStore } from '../../../state/ui-store';
import { OnStage } from '../../why/why-button';
import type { LayerProps } from '../cards/use-network';
import { type Box, centreOf, diagramBounds } from '../geometry/label-placement';
import type { Point } from '../geometry/ring-geometry';
import { pillFontPx } from '../layout/card-sizes';
import type { Lane } from '../layout/network-layout';
import { clientFontPx } from '../layout/stage-layout';
import type { Annotations, ClientAnnotation } from '../scene/annotations';
import { useStableValue } from '../scene/use-stable-value';
import { type Pill, placePills, type Tag } from './client-places';
import { type PillForm, pillForms } from './pill-text';
import { curveAround, type Route } from './request-curve';

export interface PlacedClient {
  readonly name: string;
  /** Undefined for a client whose last request, if it has made one, was for another key. */
  readonly client: ClientAnnotation | undefined;
  /** Undefined if there is no room for its pill. */
  readonly box: Box | undefined;
  readonly fontPx: number;
  readonly route: Route | undefined;
  readonly tag?: Tag | undefined;
  /** Undefined for a card with a context. */
  readonly lines: PillForm['lines'] | undefined;
}

const IN_LINE_PX = 20;

export function usePlacedClients(
  layer: LayerProps,
  { clients, resting }: Pick<Annotations, 'clients' | 'resting'>,
  headings: readonly { readonly box: Box }[],
): readonly PlacedClient[] {
  const { frame, scene, network } = layer;
  const isGuided = useScreen(({ guide }) => guide !== undefined);
  const hasWhy = useContext(OnStage) && !isGuided;
  const formNames = useUiStore((ui) => ui.clients);
  const sideOf = useSideOfClient(layer, isGuided ? [] : firstPairOf(formNames));
  const fontPx = pillFontPx(frame.mode === 'tokens' || !network.hasCards ? frame.stage.fontPx : network.fontPx);
  const hasPills = frame.stage.hasClients && frame.stage.shape === 'plain' && frame.mode !== 'regions';

  const requesting = [...clients.toReversed().map(({ name }) => name), ...resting];
  const idle = useIdleNames(layer, requesting);
  const names = hasPills ? [...new Set([...requesting, ...idle])] : [];

  const pills = names.map((name, i) => {
    const client = clients.find((each) => each.name === name);
    // A running request may not have reached its node yet, and a caption may be about an earlier one.
    const isAtEntry = client !== undefined && (isGuided || client.isCurrent || !layer.view.requests.entries.has(name));
    const side = frame.sides.length === 0 ? undefined : isAtEntry ? groupOf(layer, client.node) : sideOf(name);
    const group = side ?? groupOf(layer, client?.node);
    const order = isGuided ? lessonOrder(layer, clients, group) : laboratoryOrder(layer, names, formNames);
    const surroundings = surroundingsOf(layer, group, order.indexOf(name));

    const isOnSide = side === undefined || side === groupOf(layer, client?.node);
    const target = isOnSide ? network.nodes.find(({ node }) => node === client?.node)?.box : undefined;
    const formsOf = (namesEntry: boolean) =>
      pillForms(name, client, { fontPx, isSpelledOut: isGuided, hasWhy, lane: surroundings.lane, namesEntry });
    const linkEnds = network.links.flatMap(({ from, to, a, b }) =>
      from === client?.node ? a : to === client?.node ? b : [],
    );
    const pill = { ...surroundings, name, target, linkEnds, wantsArrow: isGuided || i === 0 };
    return {
      pill,
      client,
      forms: formsOf(false),
      namingForms: client && isOnSide && pill.wantsArrow ? formsOf(true) : undefined,
    };
  });

  const drawn = [...network.nodes, ...headings, ...(scene.selectedKey?.marks?.badges ?? [])].map(({ box }) => box);
  const input = useStableValue({
    pills,
    solids: [...drawn, ...frame.stage.corners, ...(network.heal ? [network.heal] : [])],
  });
  const placed = useMemo(() => arrange(input.pills, input.solids, fontPx), [input, fontPx]);
  return frame.stage.shape === 'wide' ? contextCards(layer, clients) : placed;
}

interface WordedPill {
  readonly pill: Omit<Pill, 'sizes'>;
  readonly client: ClientAnnotation | undefined;
  readonly forms: readonly PillForm[];
  /** The forms that also name the entry node. Undefined if that need not be shown. */
  readonly namingForms: readonly PillForm[] | undefined;
}

/** A client for which neither an arrow nor a tag has room names its entry node in words. */
function arrange(pills: readonly WordedPill[], solids: readonly Box[], fontPx: number): readonly PlacedClient[] {
  const attempt = (forms: readonly (readonly PillForm[])[]) => {
    const sized = pills.map(({ pill }, i) => ({ ...pill, sizes: forms[i] ?? [] }));
    return placePills(sized, solids, fontPx).map(({ size, ...place }, i) => ({
      ...place,
      lines: forms[i]?.[size]?.lines,
    }));
  };

  const first = attempt(pills.map(({ forms }) => forms));
  const named = pills.map(({ namingForms }, i) => ((first[i]?.route ?? first[i]?.tag) ? undefined : namingForms));
  const places = named.some(Boolean) ? attempt(pills.map(({ forms }, i) => named[i] ?? forms)) : first;
  return pills.flatMap(({ pill: { name }, client }, i) => (places[i] ? { ...places[i], name, client, fontPx } : []));
}

/** The form's clients wait in the picture before their first request, unless a program has clients of its own. */
function useIdleNames({ frame, scene }: LayerProps, requesting: readonly string[]): readonly string[] {
  const names = useUiStore((ui) => ui.clients);
  const hasForm = useScreen(({ shows, guide }) => shows['client-form'] && shows['traffic-button'] && !guide);
  const areOwn = requesting.every((name) => names.includes(name));
  return hasForm && areOwn && scene.controls !== 'none' && !scene.hidesUserText && frame.mode === 'network'
    ? names
    : [];
}

function useSideOfClient({ frame, view }: LayerProps, pair: readonly string[]): (name: string) => number {
  const { trace } = useLab();
  const partition = useStableValue({
    sides: frame.sides.map(({ nodes }) => nodes),
    since: partitionStart(
      view,
      frame.sides.map(({ nodes }) => nodes),
    ),
  });
  const start = useMemo(
    () => (partition.sides.length === 0 ? undefined : viewAtPartition(trace, partition.sides, partition.since)),
    [trace, partition],
  );
  return (name) => (start === undefined ? 0 : sideOfClient(name, pair, partition.sides, start, view));
}

/** The form's clients have the first places, unless the run began with a program's own. */
function laboratoryOrder({ view }: LayerProps, names: readonly string[], formNames: readonly string[]) {
  const known = [...view.requests.entries.keys()];
  const isForm = formNames.includes(known[0] ?? names[0] ?? '');
  return [...new Set([...(isForm ? formNames : []), ...known, ...names])];
}

/** In a lesson, each client takes the end of its lane that suits its first entry node, or else the next free place. */
function lessonOrder(
  layer: LayerProps,
  clients: readonly ClientAnnotation[],
  group: number,
): readonly (string | undefined)[] {
  const { view, network } = layer;
  const known = [...view.requests.entries.keys()];
  const lane = network.lanes[group] ?? network.lanes[0];
  const neighbours = clients.filter(({ node }) => network.lanes.length < 2 || groupOf(layer, node) === group);
  const order: (string | undefined)[] = [];

  for (const { name, node } of sort(neighbours, (client) => known.indexOf(client.name))) {
    const at = network.points.get(view.requests.entries.get(name)?.first ?? node);
    const end = lane && at ? endFor(lane, at, [...network.points.values()]) : 0;
    order[[end, 1 - end].find((place) => order[place] === undefined) ?? order.length] = name;
  }
  return order;
}

/** The nearer end, unless another node stands in the way. The arrow then passes it from the other end. */
function endFor(lane: Lane, node: Point, nodes: readonly Point[]): 0 | 1 {
  const [along, across] = lane.edge === 'top' ? (['x', 'y'] as const) : (['y', 'x'] as const);
  const isBehind = nodes.some(
    (other) => other[across] < node[across] && Math.abs(other[along] - node[along]) < IN_LINE_PX,
  );
  return node[along] > centreOf(lane)[along] + IN_LINE_PX === isBehind ? 0 : 1;
}

const groupOf = ({ frame }: LayerProps, node: NodeId | undefined): number =>
  Math.max(
    0,
    frame.groups.findIndex(({ nodes }) => node !== undefined && nodes.includes(node)),
  );

/** Without a lane in the network, the stage has slots for the clients, which take them in turn. */
function surroundingsOf(
  { frame, network }: LayerProps,
  group: number,
  index: number,
): Pick<Pill, 'lane' | 'place' | 'bounds'> {
  const panel = network.lanes.length > 0 || frame.sides.length > 0 ? network.panels[group] : undefined;
  const bounds = panel?.box ?? diagramBounds(frame.layout);
  if (network.lanes.length > 0) return { bounds, lane: network.lanes[panel ? group : 0], place: index };

  const slots = panel ? [] : frame.stage.clientSlots;
  const slot = slots[index % slots.length];
  const lane: Lane | undefined = slot && { ...slot, edge: 'left' };
  return { bounds, lane, place: Math.floor(index / Math.max(1, slots.length)) };
}

/** Each of two cards stands above its node, if their nodes differ. */
function contextCards({ frame, network }: LayerProps, clients: readonly ClientAnnotation[]): readonly PlacedClient[] {
  const slots = frame.stage.clientSlots;
  const fontPx = clientFontPx(frame.stage.network, frame.stage.fontPx);
  const middleOf = ({ node }: ClientAnnotation) => network.points.get(node)?.x ?? 0;

  return sort(clients, middleOf, ({ name }) => name).flatMap((client, i) => {
    const box = slots[clients.length === 1 && middleOf(client) > frame.layout.width / 2 ? 1 : i];
    const target = network.boxes.get(client.node);
    if (box === undefined) return [];

    const obstacles = [...slots, ...network.boxes.values()].filter((other) => other !== box && other !== target);
    const route =
      target && client.isCurrent ? curveAround(box, target, obstacles, diagramBounds(frame.layout)) : undefined;
    return { name: client.name, client, box, fontPx, route, lines: undefined };
  });
}
