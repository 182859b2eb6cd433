// Layout for runs shown side by side. The lesson or exercise card appears here only on a phone.
import { SideBySide } from '../../features/branching/side-by-side';
import { CourseCard } from './course-card';

export function ComparisonLayout() {
  return (
    <div className="flex h-full flex-col">
      <CourseCard className="max-h-[45%] border-b border-line" />
      <SideBySide />
    </div>
  );
}
