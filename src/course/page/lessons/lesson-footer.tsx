// The lesson card's buttons, which stay in view while its text scrolls. In a window that is both low and narrow they
// would cover the text, so they scroll with it.
import type { ReactNode } from 'react';
import { PinnedEnd } from '#laboratory/components/pinned-end.tsx';

export function LessonFooter({ children }: { readonly children: ReactNode }) {
  return (
    <PinnedEnd
      data-lesson-footer=""
      className="flex flex-wrap items-center justify-end gap-2 bg-panel py-2.5 max-[599px]:in-[.low-lesson]:static low:py-1 in-[.low-lesson]:py-1 max-sm:gap-x-1.5 max-sm:py-1.5"
    >
      {children}
    </PinnedEnd>
  );
}
