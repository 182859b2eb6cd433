// All of one student's votes, as one record whose version is the `seq` of the latest.
import { MAX_POLLS } from './limits';
import type { Vote } from './schemas';

export interface Ballot extends Vote {
  /** The student's last vote in each other poll, oldest first. */
  readonly earlier?: readonly Omit<Vote, 'seq'>[];
}

const votesOf = (ballot: Ballot | undefined) =>
  ballot === undefined ? [] : [...(ballot.earlier ?? []), { poll: ballot.poll, choice: ballot.choice }];

export const choiceIn = (ballot: Ballot | undefined, poll: number): number | undefined =>
  votesOf(ballot).find((vote) => vote.poll === poll)?.choice;

export function withVote(ballot: Ballot | undefined, vote: Vote): Ballot {
  const others = votesOf(ballot).filter(({ poll }) => poll !== vote.poll);
  return { ...vote, earlier: others.slice(1 - MAX_POLLS) };
}

export const isLatestVote = (ballot: Ballot | undefined, { seq, poll, choice }: Vote): boolean =>
  ballot?.seq === seq && ballot.poll === poll && ballot.choice === choice;
