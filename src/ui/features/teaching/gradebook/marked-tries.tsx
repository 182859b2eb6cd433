// A student's tries at one problem: each question, the typed answers and the right ones. The counted try is open.
import type { MarkedTry, ProblemGrade } from '../../../../course/assignments/problem-tries';
import { unbroken } from '../../../../course/problems/answers';
import { answerRows, tryHeading } from '../../../../interop/gradebook/answers-report';
import { CompactProblem } from '../../course/problems/compact-problem';

export function MarkedTries({ grade }: { readonly grade: ProblemGrade }) {
  return grade.tries.map((marked) => (
    <details
      key={marked.round}
      open={marked === grade.counted}
      className="my-1.5 rounded-lg border border-line px-3 open:pb-2"
    >
      <summary className="cursor-pointer py-1.5">{tryHeading(grade, marked)}</summary>
      <CompactProblem problem={marked.problem}>
        <AnswerTable marked={marked} />
      </CompactProblem>
    </details>
  ));
}

function AnswerTable({ marked }: { readonly marked: MarkedTry }) {
  return (
    <table className="mt-2 w-full table-fixed text-left">
      <thead>
        <tr className="text-xs text-ink-2 *:font-medium">
          <th className="w-1/3">Part</th>
          <th>Typed</th>
          <th>Right answer</th>
          <th className="w-12">Mark</th>
        </tr>
      </thead>
      <tbody>
        {answerRows(marked).map(({ label, typed, right, mark }) => (
          <tr key={label} className="border-t border-line align-top *:py-1 *:not-last:pr-2">
            <td>{label}</td>
            <td className="font-medium whitespace-pre-wrap">{typed}</td>
            <td>{unbroken(right)}</td>
            <td className={mark === 'right' ? 'text-ok' : 'font-semibold text-bad'}>{mark}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
