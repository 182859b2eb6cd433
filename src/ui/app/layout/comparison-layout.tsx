// Layout for runs shown side by side, below the card of any open lesson or exercise.
import { SideBySide } from '../../features/laboratory/branching/side-by-side';
import { CourseCard } from './course-card';

export function ComparisonLayout() {
  return (
    <div className="flex h-full flex-col">
      <CourseCard className="max-h-[45%] border-b border-line" />
      <SideBySide />
    </div>
  );
}
