// A lesson's takeaway, differences from other systems and reading reference.
import { closingNotes, type LessonSummary } from '../../lessons/lesson-text';

export function ClosingNotes({ summary }: { readonly summary: Partial<LessonSummary> }) {
  return closingNotes(summary).map(({ label, text }) => (
    <p key={label} className="mt-1.5 leading-snug">
      <strong className="font-semibold">{label}:</strong> {text}
    </p>
  ));
}
