// Keeps the first screen of Why? short, by moving its least important sentences to the notes under Other changes.
import type { QuorumDiagram } from '../../trace/why/quorum-diagram';
import type { AnswerText } from '../../trace/why/why-text';
import { type FindingsText, reasonText } from './findings';

const MAX_WORDS = 100;
/** The labels of the lines, buttons and folds. */
const LABEL_WORDS = 11;

const countWords = (texts: readonly (string | undefined)[]): number =>
  texts
    .join(' ')
    .split(/\s+/)
    .filter((word) => /\w/.test(word)).length;

export function firstScreen(all: FindingsText, { outcome, gist }: AnswerText, diagram?: QuorumDiagram): FindingsText {
  const { nodes = [], marks = [] } = diagram ?? {};
  const labels = [...new Set(nodes.flatMap(({ node, place }) => [node, place])), ...marks.map(({ label }) => label)];
  const fixed = [outcome, gist, ...labels, all.remedy, all.replayed, all.price, all.note];
  let room = MAX_WORDS - LABEL_WORDS - countWords(fixed);

  const moved: string[] = [];
  const ifItFits = (text: string, label: string): string => {
    const words = countWords([text]);
    if (words > 0 && words > room) {
      moved.push(label + text);
      return '';
    }
    room -= words;
    return text;
  };

  const faults = ifItFits(all.faults, 'Cause: ');
  const rule = all.rule && ifItFits(reasonText(all.rule), 'Why the remedy helps: ') ? all.rule : undefined;
  const alternative = ifItFits(all.alternative, 'Another remedy: ');
  return { ...all, faults, rule, alternative, notes: [...moved, ...all.notes] };
}
