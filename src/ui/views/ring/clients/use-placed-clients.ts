// Decides which clients are drawn, and gives each its words, its place and its arrow.
import { extent, permute, range, sort } from 'd3';
import { useContext, useMemo } from 'react';
import { type NodeId, nodeId } from '../../../../base/ids';
import { isResponsive } from '../../../../trace/facts/faults';
import { useLab } from '../../../context/lab-context';
import { useScreen } from '../../../session/use-screen';
import { automaticVia, formOptions } from '../../../state/clients';
import { useUiStore } from '../../../state/ui-store';
import { OnStage } from '../../why/why-button';
import type { LayerProps } from '../cards/use-network';
import { type Box, centreOf, diagramBounds, insetBox } from '../geometry/label-placement';
import { MAX_NODES_WITH_LINKS } from '../geometry/ring-geometry';
import { cardHeight, pillFontPx } from '../layout/card-sizes';
import { hasRing } from '../layout/ring-mode';
import { clientFontPx } from '../layout/stage-layout';
import type { Annotations, ClientAnnotation } from '../scene/annotations';
import { useStableValue } from '../scene/use-stable-value';
import { type Route, routeArrow } from './arrow-routes';
import { MARGIN_PX, type PillRequest, type PillSpace, placePills } from './pill-placement';
import { idleForms, type PillForm, pillForms } from './pill-text';

export interface PlacedClient {
  readonly name: string;
  /** Undefined for a client whose last request, if it has made one, was for another key. */
  readonly client: ClientAnnotation | undefined;
  readonly box: Box;
  readonly fontPx: number;
  readonly route: Route | undefined;
  /** Undefined for a card with a context. */
  readonly lines: PillForm['lines'] | undefined;
}

/** Among more clients, only the latest has a full pill. */
const MAX_FULL_PILLS = 3;

/** A client for which there is no room is left out. */
export function usePlacedClients(
  layer: LayerProps,
  { clients, resting }: Pick<Annotations, 'clients' | 'resting'>,
  headings: readonly { readonly box: Box }[],
): readonly PlacedClient[] {
  const { frame, network } = layer;
  const isSpelledOut = useScreen(({ guide }) => guide !== undefined);
  const hasWhy = useContext(OnStage) && !isSpelledOut;
  const names = useUiStore((ui) => ui.clients);
  const idle = [...resting, ...useIdleClients(layer, [...clients, ...resting])];
  const fontPx = pillFontPx(frame.mode === 'tokens' ? frame.stage.fontPx : network.fontPx);
  const hasPills = frame.stage.hasClients && frame.stage.shape === 'plain' && frame.mode !== 'regions';

  const pills = [
    ...clients.toReversed().map((client, i) => {
      const forms = pillForms(client, {
        fontPx,
        isSpelledOut,
        hasWhy,
        isBrief: i > 0 && clients.length > MAX_FULL_PILLS,
      });
      return { name: client.name, client, forms, ...surroundingsOf(layer, client.node, false) };
    }),
    ...idle.map(({ name, node }) => {
      return { name, client: undefined, forms: idleForms(name, fontPx), ...surroundingsOf(layer, node, true) };
    }),
  ].filter(() => hasPills);

  const input = useStableValue({
    requests: pills.map(({ forms, client, ...rest }) => ({ ...rest, sizes: forms.map(({ lines, ...size }) => size) })),
    space: spaceOf(layer, headings, fontPx),
  });
  const places = useMemo(() => steadyPlaces(input.requests, input.space, names), [input, names]);
  if (frame.stage.shape === 'wide') return contextCards(layer, clients);

  return pills.flatMap(({ name, client, forms }, i) => {
    const place = places[i];
    return place ? { name, client, fontPx, box: place.box, route: place.route, lines: forms[place.size]?.lines } : [];
  });
}

/** Pills choose in the order of the form's `names`, so that they do not swap places. In a crowd, the first request goes first. */
function steadyPlaces(
  requests: readonly (PillRequest & { readonly name: string })[],
  space: PillSpace,
  names: readonly string[],
) {
  const order = sort(
    range(requests.length),
    (i) => requests[i]?.target === undefined,
    (i) => names.indexOf(requests[i]?.name ?? ''),
    (i) => requests[i]?.name,
  );
  const byName = placePills(permute(requests, order), space);
  const places = requests.map((_, i) => byName[order.indexOf(i)]);
  const best = places[0] && requests[0]?.sizes[places[0].size]?.isComplete ? places : placePills(requests, space);
  const arrowCount = (all: typeof byName) => all.filter((place) => place?.route).length;
  if (arrowCount(best) === requests.filter(({ target }) => target).length) return best;

  // A pill in the middle of a low side leaves no room for another, so the first moves up.
  const raised = requests.map((request, i) => {
    const { bounds, home } = request;
    return i > 0 ? request : { ...request, bounds: { ...bounds, height: home.y + space.fontPx - bounds.y } };
  });
  const stacked = placePills(raised, space);
  return stacked[0]?.route && arrowCount(stacked) > arrowCount(best) ? stacked : best;
}

/** The form's clients that have made no request, with the nodes through which they would enter. */
function useIdleClients({ frame, scene, view }: LayerProps, clients: readonly { readonly name: string }[]) {
  const lab = useLab();
  const names = useUiStore((ui) => ui.clients);
  const hasForm = useScreen(({ shows, guide }) => shows['client-form'] && shows['traffic-button'] && !guide);
  const key = scene.selectedKey;
  const areOwn = clients.every(({ name }) => names.includes(name));
  if (!hasForm || !areOwn || scene.controls === 'none' || scene.hidesUserText || frame.mode !== 'network') return [];

  const entryOf = (name: string) => {
    const via = formOptions(lab, name, 'put').via ?? (key && automaticVia(lab, name, key.name).via);
    return via === undefined ? key?.replicas.home.find((node) => isResponsive(view, node)) : nodeId(via);
  };
  return names
    .filter((name) => !clients.some((client) => client.name === name))
    .map((name) => ({ name, node: entryOf(name) }));
}

/** An idle client waits at the end of its lane that is nearer to its node. */
function surroundingsOf({ frame, scene, network }: LayerProps, node: NodeId | undefined, isIdle: boolean) {
  const panel = network.panels.find(({ group }) => node !== undefined && group.nodes.includes(node));
  const whole = diagramBounds(frame.layout);
  const top = frame.mode === 'network' && scene.controls === 'all' ? frame.stage.network.y : whole.y;
  const isConfined = panel !== undefined && (frame.sides.length > 0 || network.lanes.length > 0);
  const bounds = isConfined ? panel.box : { ...whole, y: top, height: whole.y + whole.height - top };
  // A card grows downwards, so a pill lines up with its first two lines.
  const anchorOf = (box: Box) => centreOf({ ...box, height: Math.min(box.height, cardHeight(1, network.fontPx)) });

  const target = network.nodes.find((each) => each.node === node)?.box;
  if (target !== undefined && !isIdle) return { bounds, target, home: anchorOf(target) };

  const anchors = network.nodes
    .filter((each) => panel?.group.nodes.includes(each.node) ?? true)
    .map(({ box }) => anchorOf(box));
  const axis = network.lanes[0]?.edge === 'top' ? 'x' : 'y';
  const [first = 0, last = 0] = extent(anchors, (anchor) => anchor[axis]);
  const end = target !== undefined && anchorOf(target)[axis] > (first + last) / 2 ? last : first;
  return { bounds, target: undefined, home: { x: bounds.x, y: bounds.y, [axis]: end } };
}

function spaceOf(
  { frame, scene, network }: LayerProps,
  headings: readonly { readonly box: Box }[],
  fontPx: number,
): PillSpace {
  const { corners, clientSlots } = frame.stage;
  const drawn = [...network.nodes, ...headings, ...(scene.selectedKey?.marks?.badges ?? [])];
  // Messages also travel to a dead node, whose links are not drawn.
  const ends = network.points.size > MAX_NODES_WITH_LINKS ? [] : [...network.points.values()];

  return {
    fontPx,
    obstacles: [
      ...drawn.map(({ box }) => box),
      ...corners.map((box) => insetBox(box, 0, MARGIN_PX)),
      ...(network.heal ? [network.heal] : []),
    ],
    lanes: [...network.lanes, ...clientSlots.map((slot) => ({ ...slot, edge: 'left' as const }))],
    links: ends.flatMap((a, i) => ends.slice(i + 1).map((b) => ({ a, b }))),
    ring: hasRing(frame.mode) ? frame.layout : undefined,
  };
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
    const space = { bounds: diagramBounds(frame.layout), obstacles, arrows: [] };
    const arrow = target && client.isCurrent ? routeArrow(box, target, space, Number.POSITIVE_INFINITY) : undefined;
    return { name: client.name, client, box, fontPx, route: arrow?.route, lines: undefined };
  });
}
