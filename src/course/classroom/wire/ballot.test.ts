import { expect, it } from 'vitest';
import { type Ballot, choiceIn, withVote } from './ballot';
import { MAX_POLLS } from './limits';

it('a full ballot forgets its oldest vote, and a changed vote takes no room', () => {
  let ballot: Ballot | undefined;
  for (let poll = 1; poll <= MAX_POLLS; poll++) ballot = withVote(ballot, { seq: poll, poll, choice: 0 });
  ballot = withVote(ballot, { seq: MAX_POLLS + 1, poll: 2, choice: 1 });
  expect([1, 2, 3].map((poll) => choiceIn(ballot, poll))).toEqual([0, 1, 0]);

  ballot = withVote(ballot, { seq: ballot.seq + 1, poll: MAX_POLLS + 1, choice: 2 });
  expect([1, 2, 3].map((poll) => choiceIn(ballot, poll))).toEqual([undefined, 1, 0]);
});
