import { countOf } from '#base/text/count-of.ts';
import { tokenLabel } from '../../picture/geometry/token-text';
import { tokensToLabel } from '../layout/network-mode';
import { availabilityLabel } from '../scene/side-summary';
import { isSkipped, type LabelContext, quorumLabel, rangesToLabel, shownTokens } from './network-labels';

const listed = (name: string, items: readonly string[]): string[] =>
  items.length === 0 ? [] : [`${name}: ${items.join(', ')}.`];

/** Takes the input of `layOutLabels`, but leaves nothing out for lack of room. */
export function describeLabels(context: LabelContext): readonly string[] {
  const { frame, scene, network, dotLabels = [] } = context;
  if (frame.isCompact) return describePanels(context);

  const { ring } = frame;
  const tokens = shownTokens(context).map(({ node, token }) => {
    const name = ring.tokenRange === undefined ? node : `${node} at ${tokenLabel(ring, token)}`;
    return isSkipped(scene, token) ? `${name} (skipped)` : name;
  });
  const extent = ring.tokenRange === undefined || !scene.shows.wrap ? '' : ` from ${ring.tokenRange.join(' to ')}`;
  const keys = dotLabels.flatMap(({ forms }) => forms[0]?.[0]?.text ?? []);

  return [
    ...describePanels(context),
    ...listed(`Tokens, clockwise${extent}`, tokens),
    ...describeKey(context),
    ...listed('Keys on the ring', keys),
    ...listed('Ranges', [...new Set(rangesToLabel(context).map(({ text }) => text))]),
    ...context.transfers.map(({ source, gainer, keys }) => `${countOf(keys, 'key')} from ${source} to ${gainer}.`),
    ...scene.quorums.flatMap(({ op, nodes }) => listed(quorumLabel(op, scene), nodes)),
    ...network.links.flatMap(({ from, to, label }) => (label ? `Link between ${from} and ${to}: ${label}.` : [])),
  ];
}

/** The diagram's summary names the sides of a partition, so they are repeated only with what they can do. */
function describePanels({ frame: { sides, groups }, scene, summaries }: LabelContext): string[] {
  if (sides.length === 0) return groups.flatMap(({ name, nodes }) => listed(`Datacenter ${name}`, nodes));

  return sides.flatMap(({ name, nodes }, i) => {
    const summary = summaries[i];
    if (summary === undefined || summary.read === 'hidden') return [];

    const side = scene.shows.sideNames ? `${name}: ` : '';
    return `${side}${nodes.join(', ')}: ${availabilityLabel('read', summary)}, ${availabilityLabel('write', summary)}.`;
  });
}

/** The key's dot and the walk from it. The dot shows where the key is even if a lesson hides its hash. */
function describeKey({ frame, scene: { selectedKey: key, shows } }: LabelContext): string[] {
  if (key?.walk === undefined) return [];

  const { ring, copies } = frame;
  const token = ring.tokenOf(key.name);
  const name = key.isNamed ? `Key “${key.name}”` : 'The key';
  const tokens = tokensToLabel(frame).filter(({ node }) => shows.token(node));
  const next = tokens.find((each) => each.token >= token) ?? tokens[0];
  const previous = tokens.findLast((each) => each.token < token) ?? tokens.at(-1);

  const place: string[] = [];
  if (ring.slotOf !== undefined) place.push(...listed(name, key.token === '' ? [] : [key.token]));
  else if (ring.tokenRange !== undefined && key.token !== '') place.push(`${name} at ${tokenLabel(ring, token)}.`);
  else if (ring.tokenRange !== undefined && previous && next)
    place.push(`${name} is between the tokens of ${previous.node} and ${next.node}.`);
  else if (next !== undefined) place.push(`${name} is just before ${next.node}’s token.`);

  const stops = key.walk.steps.flatMap(({ node, rank }) => (rank === undefined ? [] : { node, rank }));
  const nodes = stops.sort((a, b) => a.rank - b.rank).map(({ node }) => node);
  return [
    ...place,
    ...listed('Replicas, in order', nodes.slice(0, copies)),
    ...listed('Fallbacks', nodes.slice(copies)),
  ];
}
