// An assignment's problems on paper. Variant 3 has the numbers of the first try of the student id “variant 3”.
import { problemOfRound } from '../../../../course/assignments/assigned-problem';
import type { Assignment } from '../../../../course/assignments/assignment';
import { Worksheet } from '../../course/problems/worksheet';

interface AssignmentWorksheetProps {
  readonly assignment: Assignment;
  readonly onBack: () => void;
}

export function AssignmentWorksheet({ assignment, onBack }: AssignmentWorksheetProps) {
  const items = assignment.items.filter((item) => item.kind === 'problem');
  const variantOf = (number: number) => ({
    problems: items.map((item) => ({
      name: item.name,
      points: item.points,
      problem: problemOfRound({ assignment, item, studentId: `variant ${number}` }, 0),
    })),
  });

  return (
    <Worksheet
      title={assignment.title.trim() || 'Problems'}
      varies={items.some(({ numbers }) => numbers === undefined)}
      variantOf={variantOf}
      origin="assignment"
      onBack={onBack}
    />
  );
}
