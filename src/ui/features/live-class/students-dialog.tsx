// The list of students, from which the teacher removes a student or closes the class to new ones.
import { Button } from '../../components/button';
import { DialogFrame } from '../../components/dialog-frame';
import { type LiveClass, showErrorOnFailure } from './class-store';

export function StudentsDialog({ live, onClose }: { readonly live: LiveClass; readonly onClose: () => void }) {
  const { teacher } = live;
  const { isLocked = false, hidesText = false } = teacher.state ?? {};
  const { students } = teacher;
  return (
    <DialogFrame
      title="Students"
      description="A removed student can join again under another name, unless you close the class to new students."
      onClose={onClose}
      readOnly
      footer={
        <Button onClick={() => showErrorOnFailure(teacher.publish({ isLocked: !isLocked }))}>
          {isLocked ? 'Open to new students' : 'Close to new students'}
        </Button>
      }
    >
      {students.length === 0 && <p className="text-ink-2">Nobody has joined yet.</p>}
      <ul className="space-y-1">
        {students.map(({ number, name, request }) => (
          <li key={number} className="flex items-center gap-3">
            <span className="w-8 text-right text-ink-2 tabular-nums">{number}</span>
            <bdi className="min-w-0 truncate font-medium">{hidesText ? `Student ${number}` : name}</bdi>
            <span className="min-w-0 flex-1 truncate text-ink-2">
              {request !== undefined &&
                request.op !== 'read' &&
                !hidesText &&
                `last edit: ${request.op} ${request.item}`}
            </span>
            <Button size="small" onClick={() => showErrorOnFailure(teacher.remove(number))}>
              Remove
            </Button>
          </li>
        ))}
      </ul>
    </DialogFrame>
  );
}
