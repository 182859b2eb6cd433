// What the Gossip view says about the heartbeat that it follows.

import type { NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import { type HeartbeatTrail, type Hop, hopTo, isComplete } from '#simulator/trace/facts/heartbeat-trail.ts';
import { agree, nodesText } from '#simulator/trace/story/statements/wording.ts';
import { timeSpanText } from '#simulator/trace/text/units.ts';

/** From 1 ms on, a time is rounded to whole milliseconds. */
function delayText({ raisedAt }: HeartbeatTrail, { at }: Hop): string {
  const us = at - raisedAt;
  return timeSpanText(us < 1000 ? us : Math.round(us / 1000) * 1000);
}

export function trailHeadline(trail: HeartbeatTrail): string {
  const { node, heartbeat, hops, peers } = trail;
  const name = `Heartbeat ${heartbeat} of ${node}`;
  const last = hops.at(-1);
  if (last === undefined) return `${name} is only in its own table`;

  const time = delayText(trail, last);
  if (hops.length < peers.length) return `${name} is in ${hops.length + 1} of ${peers.length + 1} tables after ${time}`;

  const longest = Math.max(...hops.map(({ count }) => count));
  return `${name} reached all ${peers.length + 1} tables in ${time} and ${countOf(longest, 'hop')}`;
}

/** Says what stops the heartbeat, or how it has got around a cut link. */
export function obstacleText(trail: HeartbeatTrail): string | undefined {
  const { node, unreached, cutOff } = trail;
  const ignoring = trail.ignoring.filter((peer) => hopTo(trail, peer) === undefined);
  if (ignoring.length > 0) {
    const marked = `${nodesText(ignoring)} ${agree(ignoring, 'has', 'have')} marked ${node} down`;
    return `${marked}, and ${agree(ignoring, 'ignores', 'ignore')} its heartbeats until it refutes that.`;
  }
  if (unreached.length > 0) return `Cut links keep it from ${nodesText(unreached)}.`;

  const relayed = trail.hops.filter(({ to }) => cutOff.includes(to));
  const [first] = relayed;
  if (first === undefined) return undefined;
  if (relayed.length === 1) return `${first.from} relayed it to ${first.to}, around the cut link.`;
  return `Other nodes relayed it to ${nodesText(relayed.map(({ to }) => to))}, around the cut links.`;
}

/** Says how to read the trail, and what to do next. */
export function adviceText(trail: HeartbeatTrail): string {
  if (!isComplete(trail)) return 'Next goes to the next table that learns it.';

  const legend = 'Arrows: who first told whom, by hop.';
  return obstacleText(trail) === undefined ? `${legend} Cut a link to see a detour.` : legend;
}

/** Says how a table got the heartbeat, or why it does not: in full, and then in less room. */
export function arrivalTexts(trail: HeartbeatTrail, node: NodeId): readonly string[] {
  const hop = hopTo(trail, node);
  if (hop !== undefined) {
    const [from, delay] = [`from ${hop.from}`, delayText(trail, hop)];
    return [`${from}, after ${delay}`, `${from}, ${delay}`, from];
  }

  if (node === trail.node) return [`raised it to ${trail.heartbeat}`, 'raised it'];
  if (trail.unreached.includes(node)) return [`cut off from ${trail.node}`, 'cut off'];
  return trail.ignoring.includes(node) ? ['ignores it'] : [];
}
