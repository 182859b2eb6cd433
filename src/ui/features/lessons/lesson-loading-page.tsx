// Loading page shown while a lesson is precomputed and its cluster starts.
import { Loader } from 'lucide-react';
import { useRemovePlaceholder } from '../../browser/use-remove-shell';
import { NoticePage } from '../../components/notice-page';

export function LessonLoadingPage() {
  useRemovePlaceholder();
  return (
    <NoticePage title="Starting the lesson" actions={<Loader aria-hidden size="1rem" className="text-ink-2" />}>
      <p>The lesson uses a separate cluster. Yours is not changed.</p>
    </NoticePage>
  );
}
