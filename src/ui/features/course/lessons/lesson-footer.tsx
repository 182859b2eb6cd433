// The lesson card's buttons, which stay in view while its text scrolls. In a low window they would cover the text, so
// they scroll with it.
import type { ReactNode } from 'react';

export function LessonFooter({ children }: { readonly children: ReactNode }) {
  return (
    <div
      data-lesson-footer=""
      className="sticky bottom-0 z-10 flex flex-wrap items-center justify-end gap-2 bg-panel py-2.5 in-[.low-lesson]:static low:py-1.5 in-[.low-lesson]:py-1.5 max-sm:gap-x-1.5 max-sm:py-1.5"
    >
      {children}
    </div>
  );
}
