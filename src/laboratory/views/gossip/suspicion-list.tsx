// Lists the suspicions so far, each with the moments that made it up.

import type { SuspicionsView } from '#simulator/trace/views/views.ts';
import { GlossaryText } from '../../components/glossary-text';
import { NodeName } from '../../components/node-name';
import { goToNode, MomentRow } from '../common/moment-row';
import { CELL_COLOURS, CELL_SHAPES } from './membership-text';
import { type SuspicionEpisode, suspicionEpisodes } from './suspicion-episodes';

const MAX_LINES = 6;

export function SuspicionList({ suspicions }: { readonly suspicions: SuspicionsView }) {
  const episodes = suspicionEpisodes(suspicions);
  return (
    <section aria-label="Suspicions">
      {episodes.length === 0 ? (
        <p className="mt-1 text-xs text-ink-2">
          <GlossaryText text="None so far. Crash or isolate a node: when its heartbeat times out, its peers suspect it and ask each other to confirm before marking it down." />
        </p>
      ) : (
        <ol className="mt-1.5 space-y-2.5">
          {episodes.map((episode) => (
            <Episode key={`${episode.subject} ${episode.since} ${episode.summary}`} episode={episode} />
          ))}
        </ol>
      )}
    </section>
  );
}

function Episode({ episode }: { readonly episode: SuspicionEpisode }) {
  const more = episode.lines.length - MAX_LINES;
  return (
    <li>
      <p className="flex items-baseline gap-1.5">
        <span aria-hidden className={`text-xs ${CELL_COLOURS[episode.state]}`}>
          {CELL_SHAPES[episode.state]}
        </span>
        <NodeName node={episode.subject} className="font-semibold" />
        <span className={episode.state === 'up' ? 'text-ink-2' : CELL_COLOURS[episode.state]}>{episode.summary}</span>
      </p>
      <ul className="mt-0.5">
        {episode.lines.slice(0, MAX_LINES).map(({ id, node, at, text }) => (
          <MomentRow key={id} at={at} onClick={() => goToNode(node, at)}>
            <NodeName node={node} /> {text}
          </MomentRow>
        ))}
        {more > 0 && <li className="pl-4 text-xs text-ink-2">and {more} more</li>}
      </ul>
    </li>
  );
}
