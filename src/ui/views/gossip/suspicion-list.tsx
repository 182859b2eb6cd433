// Failure detector history: who suspected a node, who confirmed, and the outcome.
import type { SuspicionsView } from '../../../trace/views/views';
import { GlossaryText } from '../../components/glossary-text';
import { NodeName } from '../../components/node-name';
import { clockText } from '../../format/numbers';
import { useUiStore } from '../../state/ui-store';
import { CELL_COLOURS, CELL_SHAPES } from './membership-text';
import { type EpisodeLine, type SuspicionEpisode, suspicionEpisodes } from './suspicion-episodes';

const MAX_LINES = 6;

export function SuspicionList({ suspicions }: { readonly suspicions: SuspicionsView }) {
  const episodes = suspicionEpisodes(suspicions);
  return (
    <section aria-label="Suspicions">
      {episodes.length === 0 ? (
        <p className="mt-1 text-xs text-ink-2">
          <GlossaryText text="None so far. Kill or isolate a node: when its heartbeat times out, its peers suspect it and ask each other to confirm before marking it down." />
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
        <span className="ml-auto font-mono text-xs text-ink-2">{clockText(episode.since)}</span>
      </p>
      <ul className="mt-0.5">
        {episode.lines.slice(0, MAX_LINES).map((line) => (
          <EpisodeLineItem key={line.id} line={line} />
        ))}
        {more > 0 && <li className="pl-4 text-xs text-ink-2">and {more} more</li>}
      </ul>
    </li>
  );
}

function EpisodeLineItem({ line }: { readonly line: EpisodeLine }) {
  const { select, goTo } = useUiStore.getState();
  return (
    <li>
      <button
        type="button"
        title="Go to this moment"
        className="w-full rounded-md py-px pl-4 text-left text-xs break-words text-ink-2 hover:bg-raised hover:text-ink"
        onClick={() => {
          select({ selectedNode: line.node });
          goTo({ at: line.at });
        }}
      >
        <NodeName node={line.node} /> {line.text}
      </button>
    </li>
  );
}
