// The nodes of a stale read or a missed quorum, with those that acknowledged the write and those that answered the read.
import type { NodeId } from '#base/ids.ts';
import { type Quorum, quorumText } from '../story/statements/terms';
import type { Answer, Row } from './answer';
import { has } from './obstacles';

export interface QuorumDiagram {
  /** The home replicas and the other marked nodes, ordered by `place`: their datacenter, and their role if it is another. */
  readonly nodes: readonly { readonly node: NodeId; readonly place: string }[];
  readonly marks: readonly { readonly label: string; readonly nodes: readonly NodeId[] }[];
}

/** Returns undefined for any other answer. */
export function quorumDiagramOf({ request, rows, writes }: Answer): QuorumDiagram | undefined {
  if (request === undefined) return undefined;

  const { op, outcome, quorum, missed, reported, believedUp } = request;
  const hasMissedQuorum = outcome !== 'ok' && quorum !== undefined && reported?.reasonData?.code !== 'conflict';
  if (!hasMissedQuorum && (missed === undefined || missed.isRight)) return undefined;

  const mark = (text: string, size: Quorum | undefined, nodes: readonly NodeId[]) => ({
    label: size ? `${text} (${quorumText(size)})` : text,
    nodes,
  });
  // A coordinator that was given up on has acknowledged only its own attempt.
  const counted = rows.filter((row) => row.isCoordinator || !has(row, 'unanswered'));
  const responders = counted.flatMap(({ node, reply }) =>
    reply.is === (op === 'get' ? 'read' : 'acknowledged') ? node : [],
  );
  const marks = [mark(op === 'get' ? 'Answered the read' : 'Acknowledged the write', quorum, responders)];
  if (hasMissedQuorum && believedUp) marks.unshift({ label: 'Believed to be up', nodes: believedUp });

  const write = missed && writes.find(({ version }) => version.id === missed.version.id);
  if (write?.acknowledgedBy?.length) marks.unshift(mark('Acknowledged the write', write.quorum, write.acknowledgedBy));
  else if (write?.storedOn.length) marks.unshift(mark('Stored the write', write.quorum, write.storedOn));

  const shown = rows.filter(({ node, isHome }) => isHome || marks.some(({ nodes }) => nodes.includes(node)));
  const placed = shown.map((row) => ({ node: row.node, place: `${row.dc ?? ''} ${roleOf(row)}`.trim() }));
  return { nodes: placed.sort((a, b) => a.place.localeCompare(b.place)), marks };
}

function roleOf({ isHome, standsInFor, clauses }: Row): string {
  if (isHome) return '';
  return standsInFor || clauses.some(({ kind }) => kind === 'hinted') ? 'fallback' : 'other';
}
