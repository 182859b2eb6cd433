// Groups suspicions into episodes. An episode runs from the first suspicion of a node until no peer suspects it.
import type { LabTime, NodeId } from '#base/ids.ts';
import { countOf } from '#base/text/count-of.ts';
import type { RefutationView, SelfDoubtView, SuspicionsView, SuspicionView } from '#simulator/trace/views/views.ts';
import { durationText } from '../../format/numbers';

export interface EpisodeLine {
  readonly id: string;
  readonly node: NodeId;
  readonly text: string;
  /** The lab time to seek to on click. */
  readonly at: LabTime;
}

export interface SuspicionEpisode {
  readonly subject: NodeId;
  /** `unknown` means that every suspicion has ended, but no observer saw the node come back up. */
  readonly state: 'suspected' | 'down' | 'up' | 'unknown';
  readonly since: LabTime;
  /** A short status, e.g. `suspected by 2`. */
  readonly summary: string;
  readonly lines: readonly EpisodeLine[];
}

const MAX_EPISODES = 12;

export function suspicionEpisodes(view: SuspicionsView): readonly SuspicionEpisode[] {
  const groups = groupSuspicions(view.suspicions).map((silence) => episodeOf(silence, view.refutations));
  const isolations = view.selfDoubts.map(isolationEpisode);
  return [...groups, ...isolations].sort((a, b) => b.since - a.since).slice(0, MAX_EPISODES);
}

interface SuspicionGroup {
  readonly subject: NodeId;
  readonly suspicions: SuspicionView[];
}

/** Groups suspicions of the same node that overlap in time. */
function groupSuspicions(suspicions: readonly SuspicionView[]): readonly SuspicionGroup[] {
  const groups: SuspicionGroup[] = [];
  const latest = new Map<NodeId, SuspicionGroup>();
  for (const suspicion of suspicions) {
    const open = latest.get(suspicion.subject);
    if (open?.suspicions.some(({ ended }) => ended === undefined || ended.at >= suspicion.since) === true) {
      open.suspicions.push(suspicion);
      continue;
    }
    const silence = { subject: suspicion.subject, suspicions: [suspicion] };
    latest.set(suspicion.subject, silence);
    groups.push(silence);
  }
  return groups;
}

function episodeOf({ subject, suspicions }: SuspicionGroup, refutations: readonly RefutationView[]): SuspicionEpisode {
  const open = suspicions.filter(({ ended }) => ended === undefined);
  const down = open.filter(({ verdict }) => verdict !== undefined);
  const since = suspicions[0]?.since as LabTime;
  const until = open.length > 0 ? Number.POSITIVE_INFINITY : Math.max(...suspicions.map(({ ended }) => ended?.at ?? 0));
  const refuted = refutations.filter(({ node, at }) => node === subject && at >= since && at <= until);
  const isRemoved = suspicions.some(({ ended }) => ended?.gone === 'subject');
  const isSeenUp = suspicions.some(({ ended }) => ended?.incarnation !== undefined);
  const lines = [...suspicions.map(suspicionLine), ...refuted.map(refutationLine)].sort((a, b) => a.at - b.at);
  const episode = (state: SuspicionEpisode['state'], summary: string) => ({ subject, since, state, summary, lines });

  if (down.length > 0) return episode('down', `marked down by ${countOf(down.length, 'node')}`);
  if (open.length > 0) return episode('suspected', `suspected by ${countOf(open.length, 'node')}`);
  return episode(isSeenUp ? 'up' : 'unknown', isRemoved ? 'removed from the ring' : 'no longer suspected');
}

function suspicionLine(suspicion: SuspicionView): EpisodeLine {
  const { believer, since, verdict, ended, suspectedAt, lastRoseAt, confirmed, denied, needed } = suspicion;
  const parts: string[] = [];
  if (suspectedAt !== undefined && lastRoseAt !== undefined)
    parts.push(`no heartbeat for ${durationText((suspectedAt - lastRoseAt) / 1000)}`);

  if (confirmed.length > 0) parts.push(`${nodeNames(confirmed)} confirmed (${confirmed.length} of ${needed})`);
  else if (suspectedAt !== undefined && verdict === undefined) parts.push('no confirmations');
  if (denied.length > 0) parts.push(`${nodeNames(denied)} disagreed`);

  if (verdict !== undefined)
    parts.push(verdict.from === undefined ? 'marked down' : `marked down after gossip from ${verdict.from}`);
  if (ended !== undefined) parts.push(suspicionEndText(ended));
  return { id: `${believer} ${since}`, node: believer, text: parts.join('; '), at: verdict?.at ?? since };
}

const nodeNames = (list: SuspicionView['confirmed']): string => list.map(({ by }) => by).join(', ');

function suspicionEndText({ incarnation, gone }: NonNullable<SuspicionView['ended']>): string {
  if (gone === 'subject') return 'then it was removed from the ring';
  if (gone === 'believer') return 'the observer left the ring';
  return incarnation === undefined ? 'the observer went down' : `up again with incarnation ${incarnation}`;
}

const refutationLine = ({ node, at, incarnation, heardFrom }: RefutationView): EpisodeLine => ({
  id: `${node} refuted ${at}`,
  node,
  text: `learned of the suspicion from ${heardFrom} and refuted it with incarnation ${incarnation}`,
  at,
});

function isolationEpisode({ node, at, lastHeardAt, ended }: SelfDoubtView): SuspicionEpisode {
  const silence = `received no messages for ${durationText((at - lastHeardAt) / 1000)}, so it stopped suspecting peers`;
  const next = ended?.heardFrom === undefined ? 'went down' : `heard from ${ended.heardFrom}`;
  const end = ended === undefined ? '' : `; then it ${next}`;
  return {
    subject: node,
    since: at,
    state: ended === undefined ? 'suspected' : 'up',
    summary: ended === undefined ? 'considers itself isolated' : 'considered itself isolated',
    lines: [{ id: `${node} itself ${at}`, node, text: `${silence}${end}`, at }],
  };
}
