// The beats of a story as it is being written. Events arrive one at a time, so a later event may extend or replace a
// beat. The list therefore depends only on the events so far, and not on how they were batched.
import { type LabTime, labTime, type MessageId } from '#base/ids.ts';
import { pushBounded, setBounded } from '../views/bounded';
import { type Beat, type BeatTopic, trailOf } from './beat';
import type { NodeEvent } from './cluster-facts';
import type { Counted } from './statements/counted-statements';
import { beatKindOf, type Statement, wordingsOf } from './statements/statement';
import { firstThatFits } from './statements/wording';

export interface Draft
  extends Pick<
    Beat,
    'statement' | 'topic' | 'nodes' | 'key' | 'request' | 'version' | 'onlyIn' | 'exceptIn' | 'subject'
  > {
  readonly details?: readonly Statement[];
  readonly tone?: Beat['tone'];
}

/** Beats are replaced and never modified, except for these two arrays, which only grow. */
interface Entry extends Beat {
  readonly events: number[];
  readonly messages: MessageId[];
}

/** A burst of work on many keys ends after this much lab time without any. A summary spans at most this long. */
const BURST_US = 1_000_000;
/** An event can extend only this many of the latest beats. */
const RECENT_BEATS = 8;
const MAX_SUBJECTS = 10_000;

interface Summary {
  readonly beat: Beat;
  readonly since: LabTime;
  readonly count: number;
  readonly failures: number;
}

export class BeatList {
  /** Increments whenever a beat changes. */
  revision = 0;
  /** Whether another selected key could have given other beats. */
  dependsOnKey = false;
  private at = labTime(0);
  private index = 0;
  private keysOnlyIn: Beat['onlyIn'];
  private nextId = 1;
  private readonly main: Entry[] = [];
  /** Kept apart, so that hours of gossip do not evict the user's story. */
  private readonly background: Entry[] = [];
  /** The beats that have left `background`, and for which `keeps` returned true. */
  private readonly kept: Entry[] = [];
  private readonly bursts = new Map<string, { readonly first: string; readonly lastAt: LabTime }>();
  private readonly summaries = new Map<string, Summary>();
  private readonly mentions = new Map<string, number>();

  constructor(
    public selectedKey: string | undefined,
    private readonly limit: number,
    private readonly keeps?: (beat: Beat) => boolean,
  ) {}

  /** Sets the event that the following calls describe. With `keysOnlyIn`, only that view narrates its beats about a key. */
  moveTo(at: LabTime, index: number, keysOnlyIn?: Beat['onlyIn']): void {
    this.keysOnlyIn = keysOnlyIn;
    this.at = at;
    this.index = index;
  }

  all(): readonly Beat[] {
    return [...this.main, ...this.kept, ...this.background].sort((a, b) => a.at - b.at || a.id - b.id);
  }

  /** Adds a beat for the current event, which also describes the `earlier` events. */
  add(draft: Draft, earlier: readonly number[] = []): Beat {
    const { at, index } = this;
    const beat: Entry = {
      ...draft,
      ...worded(draft),
      ...(this.keysOnlyIn && draft.key !== undefined && { onlyIn: this.keysOnlyIn }),
      id: this.nextId++,
      at,
      index: index + 1,
      events: [...earlier, index],
      messages: [],
    };
    const evicted = beat.onlyIn !== undefined && this.background.length >= this.limit && this.background.shift();
    if (evicted && this.keeps?.(evicted)) pushBounded(this.kept, evicted, this.limit);
    pushBounded(this.listOf(beat), beat, this.limit);
    this.revision++;
    return beat;
  }

  /** Returns the latest matching beat of the current instant. */
  current(matches: (beat: Beat) => boolean): Beat | undefined {
    const isMatch = (beat: Beat) => beat.at === this.at && matches(beat);
    return this.main.slice(-RECENT_BEATS).findLast(isMatch) ?? this.background.slice(-RECENT_BEATS).findLast(isMatch);
  }

  /** Adds the current event to `beat` and rewords it. Without a `beat`, or if it has been evicted, adds a new one. */
  extend(beat: Beat | undefined, draft: Draft): Beat {
    const entry = beat && this.remove(beat);
    if (entry === undefined) return this.add(draft);
    if (entry.events.at(-1) !== this.index) entry.events.push(this.index);
    const texts = worded({ details: entry.details, ...draft });
    const extended = { ...entry, ...draft, ...texts, at: this.at, index: this.index + 1 };
    this.listOf(extended).push(extended);
    return extended;
  }

  remove(beat: Beat): Entry | undefined {
    const list = this.listOf(beat);
    const position = list.findLastIndex(({ id }) => id === beat.id);
    this.revision++;
    return position === -1 ? undefined : list.splice(position, 1)[0];
  }

  /**
   * Gives a message to the beat in which its sender takes part at this instant, if there is one. Failure detection has
   * no beat for a lost message, so it leaves out those that a cut link stops.
   */
  attach({ id, node, type, key, request }: NodeEvent<'MessageSent'>, isCut: boolean): void {
    const beat = this.current(
      (each) =>
        each.nodes.includes(node) &&
        each.topic !== 'storage' &&
        each.kind !== 'message-lost' &&
        trailOf(each) === undefined &&
        (each.topic === 'gossip') === (type === 'Gossip' && each.kind !== 'marked-down') &&
        (request === undefined || request === each.request) &&
        (key === undefined || key === each.key),
    );
    if (beat !== undefined && !(isCut && beat.topic === 'failure-detection')) this.addMessage(beat, id);
  }

  /** A message that is sent later than the beat does not move it. */
  addMessage(beat: Beat, message: MessageId): void {
    const list = this.listOf(beat);
    const position = list.findLastIndex(({ id }) => id === beat.id);
    const entry = list[position];
    if (entry === undefined || entry.messages.includes(message)) return;
    entry.messages.push(message);
    list[position] = { ...entry, index: entry.at === this.at ? this.index + 1 : entry.index };
    this.revision++;
  }

  isSelected(key: string): boolean {
    this.dependsOnKey = true;
    return key === this.selectedKey;
  }

  /** Whether to narrate work on this key: the first key of a burst is followed, and so is the selected key. */
  follows(work: string, key: string): boolean {
    const known = this.bursts.get(work);
    const first = known !== undefined && this.at - known.lastAt < BURST_US ? known.first : key;
    this.bursts.set(work, { first, lastAt: this.at });
    return key === first || this.isSelected(key);
  }

  /** Returns how often this subject has come up, including now. */
  mention(subject: string): number {
    const count = (this.mentions.get(subject) ?? 0) + 1;
    setBounded(this.mentions, subject, count, MAX_SUBJECTS);
    return count;
  }

  /** Counts the current event in the summary of this kind, which moves to the end of the list. */
  summarise(what: Counted, topic: BeatTopic, failed = false): void {
    const known = this.summaries.get(what);
    const open = known !== undefined && this.at - known.since < BURST_US ? known : undefined;
    const count = (open?.count ?? 0) + 1;
    const failures = (open?.failures ?? 0) + Number(failed);
    const tone = failures > 0 ? 'failure' : 'neutral';
    const beat = this.extend(open?.beat, {
      statement: { kind: 'summarised', what, count, failures },
      topic,
      tone,
      nodes: [],
    });
    this.summaries.set(what, { beat, since: open?.since ?? this.at, count, failures });
  }

  private listOf({ onlyIn }: Beat): Entry[] {
    return onlyIn === undefined ? this.main : this.background;
  }
}

const worded = ({ statement, details = [], tone = 'neutral' }: Draft) => ({
  kind: beatKindOf(statement),
  text: firstThatFits(wordingsOf(statement)),
  details,
  detail:
    details
      .map((each) => wordingsOf(each)[0])
      .join(' ')
      .trim() || undefined,
  tone,
});
