// Shows the teacher's lesson step and its poll.

import { choiceIn } from '../classroom/wire/ballot';
import type { StudentSnapshot } from '../classroom/wire/events';
import type { Activity, Poll } from '../classroom/wire/schemas';
import { answerLetter } from '../lessons/answer-letter';
import { createButton, newElement, requireElement, setChildren, setText } from './dom';

interface LessonViewProps {
  readonly activity: Extract<Activity, { kind: 'lesson' }>;
  readonly view: StudentSnapshot;
  readonly isSending: boolean;
  readonly vote: (poll: number, choice: number) => void;
}

export function renderLesson({ activity, view, isSending, vote }: LessonViewProps): void {
  const { title, step, steps, text, name, poll } = activity;
  const position = `Step ${step} of ${steps}`;
  const choice = poll && choiceIn(view.vote, poll.id);
  setText('lesson-step', poll === undefined ? position : `${title} · ${position}`);
  setText('lesson-heading', poll?.question ?? title);
  setText('lesson-text', text);
  setText('vote-status', poll === undefined ? '' : isSending ? 'Sending your vote…' : voteStatus(poll, choice));
  setChildren(
    'answers',
    [poll],
    () => poll?.answers.map((_, i) => answerButton(poll, i, () => vote(poll.id, i))) ?? [],
  );
  for (const [i, answer] of requireElement('answers').querySelectorAll('button').entries()) {
    answer.setAttribute('aria-pressed', String(i === choice));
    answer.disabled = poll?.counts !== undefined || view.state.isFrozen;
  }
  const link = requireElement<HTMLAnchorElement>('lesson-link');
  link.href = `./#lesson=${name}/${step}`;
  link.hidden = name === undefined || text === ''; // the lesson could reveal the poll's answer
}

function answerButton({ answers, counts, correct }: Poll, index: number, vote: () => void): HTMLButtonElement {
  const answer = createButton(`${answerLetter(index)}. ${answers[index]}`, vote);
  if (counts === undefined) return answer;
  const total = counts.reduce((a, b) => a + b, 0);
  const percent = Math.round((100 * (counts[index] ?? 0)) / Math.max(1, total));
  answer.style.setProperty('--share', `${percent}%`);
  answer.dataset.correct = String(index === correct);
  answer.append(newElement('strong', `${index === correct ? '✓ ' : ''}${percent}%`));
  return answer;
}

function voteStatus({ counts, correct }: Poll, choice: number | undefined): string {
  const own = choice === undefined ? 'You did not vote.' : `You voted ${answerLetter(choice)}.`;
  if (correct !== undefined)
    return choice === correct ? `${own} Correct.` : `${own} The answer is ${answerLetter(correct)}.`;
  if (counts !== undefined) return `${own} The poll is closed.`;
  return choice === undefined ? 'Choose an answer.' : `${own} You can change your vote until the poll closes.`;
}
