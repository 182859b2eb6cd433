// Beats for failure detection in a large cluster. They follow the news of one failure at a time.
import type { NodeId } from '#base/ids.ts';
import { changesFaults } from '../facts/faults';
import { NewsSpread } from '../facts/news-spread';
import type { Beat } from './beat';
import type { BeatList } from './beat-list';
import type { ClusterFacts, NodeEvent } from './cluster-facts';
import type { Statement } from './statements/statement';

/** The shares of informed nodes at which the spread is narrated. */
const MILESTONES = [0.05, 0.75];
/** Verdicts that follow each other within this lab time, and without a new fault, belong to one failure. */
const EPISODE_US = 15_000_000;

export class NewsBeats {
  private spread: NewsSpread | undefined;
  /** The number of milestones that have been narrated. */
  private reached = 0;
  private lastVerdictAt = Number.NEGATIVE_INFINITY;
  /** The nodes of this failure. One that was marked up again can get a second verdict. */
  private readonly failed = new Set<NodeId>();
  /** The summary of the failure's other nodes. */
  private others: Beat | undefined;

  constructor(
    private readonly list: BeatList,
    private readonly facts: ClusterFacts,
  ) {}

  /** Takes the first verdict on a node. Returns whether its news is followed, or else counts it in a summary. */
  follows(event: NodeEvent<'NodeDeclaredDown'>): boolean {
    const isSameFailure = event.at - this.lastVerdictAt <= EPISODE_US;
    this.lastVerdictAt = event.at;
    if (!isSameFailure) this.failed.clear();
    if (this.failed.has(event.of)) return false;

    this.failed.add(event.of);
    if (isSameFailure) {
      const count = this.failed.size - 1;
      const beat = this.list.extend(this.others, {
        statement: { kind: 'more-marked-down', count },
        topic: 'failure-detection',
        tone: 'failure',
        nodes: [],
      });
      this.others = beat;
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
      this.say({ kind: 'news-complete', of: subject, running: audience.size, afterUs: completeUs }, subject);
      this.spread = undefined;
    } else if (milestone !== undefined && informed.size >= milestone * audience.size) {
      this.say({ kind: 'news-spreading', of: subject, isMostlyKnown: milestone > 0.5 }, subject);
      this.reached++;
    }
  }

  private say(statement: Statement, subject: NodeId): void {
    this.list.add({ statement, topic: 'failure-detection', nodes: [subject] });
  }
}
