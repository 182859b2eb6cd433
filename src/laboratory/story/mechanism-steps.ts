// Adds the captions that no event of the trace marks: the keys of a compaction, and the end of a round of gossip.

import { countOf } from '#base/text/count-of.ts';
import { SMALL_PRINT } from '#simulator/trace/facts/sample-writes.ts';
import { type Entry, isClientTombstone } from '#simulator/trace/headlines/read-steps.ts';
import { clientKeyOfRecord, recordKeyLabel } from '#simulator/trace/headlines/record-text.ts';
import type { Beat } from '#simulator/trace/story/beat.ts';
import type { CaptionedBeat } from '#simulator/trace/story/captioned-beat.ts';
import { shortKey } from '#simulator/trace/text/short-value.ts';
import { wholeLabel } from '#simulator/trace/text/value-label.ts';
import { isDropped, type MergedKey } from '../views/storage/compaction-excerpt';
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
    return played.includes(beat) ? withMergeSteps(beat, compactions) : { ...beat, subject: undefined };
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

/** A key that is only copied gets no caption. */
function withMergeSteps(ended: CaptionedBeat, compactions: CompactionLoader | undefined): readonly CaptionedBeat[] {
  const [node] = ended.nodes;
  const compaction = node && compactions?.get(node, ended.at);
  if (!compaction || (compaction.keys.length === 0 && !compaction.isLoading)) return [ended];

  const { inputs, keys, isLoading } = compaction;
  const start =
    inputs.length === 1
      ? `${node} rewrites its SSTable, and keeps only the entries that are still needed.`
      : `${node} merges ${countOf(inputs.length, 'SSTable')} in key order, and keeps the newest entry of each key.`;
  const steps = [start, ...keys.map(mergedKeyText)].flatMap((text, step): CaptionedBeat | [] => {
    if (text === undefined) return [];
    return {
      ...ended,
      key: userKeyIn(keys[step - 1]),
      ...{ text, isLoading, id: ended.id - 0.5 + (step + 1) / 100 },
      tone: keys[step - 1]?.entries.some(isDropped) ? 'waiting' : 'neutral',
      kind: step === 0 ? 'compaction-merging' : 'key-merged',
      subject: { view: 'storage', node, operation: 'compaction', step },
    };
  });
  return [...steps, ended];
}

/** The view does not move on to a key that only filled a memtable. */
function userKeyIn(merged: MergedKey | undefined): string | undefined {
  const values = merged?.entries.flatMap(({ entry }) => entry.value?.siblings ?? []) ?? [];
  const isFiller = values.some(({ value }) => value?.preview.includes(SMALL_PRINT));
  return merged === undefined || isFiller ? undefined : clientKeyOfRecord(merged.key);
}

const MAX_VALUE_CHARACTERS = 16;

/** Quotes an entry's one value, if that is short and has no spaces, so that the caption keeps its length. */
function quotedValue({ value }: Entry): string | undefined {
  const [sibling, other] = value?.siblings ?? [];
  const text = other === undefined && sibling?.value ? wholeLabel(sibling.value, MAX_VALUE_CHARACTERS) : undefined;
  return text === undefined || /\s/.test(text) ? undefined : `“${text}”`;
}

function mergedKeyText({ key, entries: [newest, older, ...oldest] }: MergedKey): string | undefined {
  if (newest === undefined) return undefined;

  const name = `“${shortKey(recordKeyLabel(key), []).text}”`;
  if (isDropped(newest))
    return clientKeyOfRecord(key) === undefined
      ? `${name} was deleted, so the compaction keeps nothing of it.`
      : `The tombstone of ${name} was purged, so the compaction keeps nothing of that key.`;

  const old = oldest.length > 0 ? 'its older entries' : ((older && quotedValue(older.entry)) ?? 'its old value');
  if (isClientTombstone(newest.entry))
    return older?.fate === 'deleted'
      ? `${name} was deleted. The compaction drops ${old}, but keeps the tombstone, in case a replica missed it.`
      : `The compaction keeps the tombstone of ${name}, in case a replica missed the delete.`;

  if (older === undefined || !isDropped(older)) return undefined;
  if (older.fate === 'repeated')
    return `The newest entry of ${name} has all its siblings, so the compaction drops the rest.`;
  return `${name} was overwritten. The compaction keeps ${quotedValue(newest.entry) ?? 'the newest entry'}, and drops ${old}.`;
}
