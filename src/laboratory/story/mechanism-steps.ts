// Adds the captions that no event of the trace marks: the keys of a compaction, and the end of a round of gossip.

import { countOf } from '#base/text/count-of.ts';
import { clientKeyOfRecord, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import { entriesText } from '#simulator/trace/headlines/storage-headline.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { SMALL_PRINT } from '#simulator/trace/story/sample-writes.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import type { MergedKey } from '../views/storage/compaction-excerpt';
import type { CompactionLoader } from '../views/storage/compaction-loader';

/** Each of these needs a replay of the run. Earlier compactions keep their one sentence. */
const MAX_PLAYED_COMPACTIONS = 8;

const isCompaction = ({ subject }: Beat): boolean => subject?.view === 'storage' && subject.operation === 'compaction';

/** An added caption has the position of the beat that it belongs to, and an id that is less than 0.5 from that beat's. */
export function withMechanismSteps(
  captions: readonly CaptionedBeat[],
  compactions: CompactionLoader | undefined,
): readonly CaptionedBeat[] {
  // An engine can be inspected only after all the compactions of one instant.
  const played = captions
    .filter(isCompaction)
    .filter(({ at }, i, all) => all[i + 1]?.at !== at)
    .slice(-MAX_PLAYED_COMPACTIONS);

  return captions.flatMap((beat) => {
    if (beat.statement.kind === 'gossip-merged') return [beat, gossipGoesOn(beat, beat.statement.silent)];
    if (!isCompaction(beat)) return beat;
    return played.includes(beat) ? [...mergeSteps(beat, compactions), beat] : { ...beat, subject: undefined };
  });
}

/** This stays true while the picture goes on to other nodes' rounds. */
function gossipGoesOn(merged: CaptionedBeat, silent: string | undefined): CaptionedBeat {
  const end = silent === undefined ? 'with a few peers at a time' : `but ${silent} sends no new heartbeats`;
  const text = `Every running node keeps gossiping like this, ${end}.`;
  return {
    ...merged,
    id: merged.id + 0.25,
    kind: 'gossip-continues',
    text,
    nodes: [],
    messages: [],
    subject: undefined,
  };
}

function mergeSteps(ended: CaptionedBeat, compactions: CompactionLoader | undefined): readonly CaptionedBeat[] {
  const [node] = ended.nodes;
  const compaction = node && compactions?.get(node, ended.at, 'ended');
  if (!compaction) return [];

  const { inputs, keys, isLoading } = compaction;
  const start = `${node} merges ${countOf(inputs.length, 'SSTable')} in key order, so that a get has fewer files to search.`;
  return [start, ...keys.map(mergedKeyText)].map((text, step) => ({
    ...ended,
    key: userKeyIn(keys[step - 1]),
    ...{
      text,
      isLoading,
      id: ended.id - 0.5 + (step + 1) / 100,
      tone: keys[step - 1]?.entries.some(({ isKept }) => !isKept) ? 'waiting' : 'neutral',
    },
    kind: step === 0 ? 'compaction-merging' : 'key-merged',
    subject: { view: 'storage', node, operation: 'compaction', step },
  }));
}

/** The view does not move on to a key that only filled a memtable. */
function userKeyIn(merged: MergedKey | undefined): string | undefined {
  const values = merged?.entries.flatMap(({ entry }) => entry.value?.siblings ?? []) ?? [];
  const isFiller = values.some(({ value }) => value?.preview.includes(SMALL_PRINT));
  return merged === undefined || isFiller ? undefined : clientKeyOfRecord(merged.key);
}

function mergedKeyText({ key, entries }: MergedKey): string {
  const name = `“${shortKey(recordKeyLabel(key), []).text}”`;
  const kept = entries.filter(({ isKept }) => isKept).length;
  if (kept === 0) return `${name} was deleted, so the compaction keeps nothing of it.`;
  if (kept === entries.length) return `${name} is copied to the new SSTable.`;
  return `${name} has ${entriesText(entries.length)}. The compaction keeps the newest, and drops the rest.`;
}
