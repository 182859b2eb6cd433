// Beats for failure detection in a large cluster. They follow the news of one failure at a time.
import type { NodeId } from '../../base/ids';
import { countOf } from '../../base/text/count-of';
import { changesFaults } from '../facts/faults';
import { NewsSpread } from '../facts/news-spread';
import { labTimeText } from '../text/units';
import type { Beat } from './beat';
import type { BeatList } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';

/** Each text stays true until the next, which a count would not. */
const MILESTONES = [
  { share: 0.05, text: (node: NodeId) => `Each node that hears about ${node} tells others, so the count multiplies.` },
  { share: 0.75, text: (node: NodeId) => `Most nodes already know about ${node}, so the spread slows.` },
];
/** Verdicts that follow each other within this lab time, and without a new fault, belong to one failure. */
const EPISODE_US = 15_000_000;

export class NewsBeats {
  private spread: NewsSpread | undefined;
  /** The number of milestones that have been narrated. */
  private reached = 0;
  private lastVerdictAt = Number.NEGATIVE_INFINITY;
  /** The summary of the failure's other nodes. */
  private others: { readonly beat: Beat; readonly count: number } | undefined;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  /** Takes the first verdict on a node. Returns whether its news is followed, or else counts it in a summary. */
  follows(event: NodeEvent<'NodeDeclaredDown'>): boolean {
    const isSameFailure = event.at - this.lastVerdictAt <= EPISODE_US;
    this.lastVerdictAt = event.at;
    if (isSameFailure) {
      const count = (this.others?.count ?? 0) + 1;
      const text = `Monitors have marked ${countOf(count, 'more node')} as down.`;
      const beat = this.list.extend(this.others?.beat, {
        kind: 'more-marked-down',
        topic: 'failure-detection',
        tone: 'failure',
        text,
        nodes: [],
      });
      this.others = { beat, count };
      return false;
    }

    this.others = undefined;
    this.spread = new NewsSpread(event.of, this.facts.view);
    this.spread.apply(event);
    this.reached = 0;
    return true;
  }

  add(event: NodeEvent): void {
    if (changesFaults(event)) this.lastVerdictAt = Number.NEGATIVE_INFINITY;

    const { spread } = this;
    if (spread === undefined) return;
    spread.apply(event);

    const { subject, informed, audience, completeUs } = spread;
    const milestone = MILESTONES[this.reached];
    if (completeUs !== undefined) {
      const all = countOf(audience.size, 'running node');
      this.say(
        'news-complete',
        subject,
        `All ${all} have marked ${subject} as down, ${labTimeText(completeUs)} after the first did.`,
      );
      this.spread = undefined;
    } else if (milestone !== undefined && informed.size >= milestone.share * audience.size) {
      this.say('news-spreading', subject, milestone.text(subject));
      this.reached++;
    }
  }

  private say(kind: string, subject: NodeId, text: string): void {
    this.list.add({ kind, topic: 'failure-detection', text, nodes: [subject] });
  }
}
