// The frame of the assignment and grading pages.

import { cloneElement, type DragEvent, type ReactElement, type ReactNode, useId } from 'react';
import { PageHeader } from '#laboratory/components/page-header.tsx';
import { COURSE_ROUTE } from '../state/routes';

export const PANEL_CLASS = 'space-y-3 rounded-xl border border-line bg-panel p-4';
export const HEADING_CLASS = 'text-[0.9375rem] font-semibold';
export const LINK_CLASS = 'rounded-sm underline underline-offset-2';

interface PageFrameProps {
  readonly title: string;
  /** Replaces the application's own handling of dropped files. */
  readonly onDrop?: (data: DataTransfer) => void;
  /** Ends the header. */
  readonly aside?: ReactNode;
  readonly children: ReactNode;
}

export function PageFrame({ title, onDrop, aside, children }: PageFrameProps) {
  const interceptFileDrag = (event: DragEvent): void => {
    if (onDrop === undefined || !event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    event.stopPropagation();
    if (event.type === 'drop') onDrop(event.dataTransfer);
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: each page also has buttons that choose files
    <div className="relative h-full overflow-auto bg-stage" onDragOver={interceptFileDrag} onDrop={interceptFileDrag}>
      <PageHeader title={title} className="min-h-13 flex-wrap gap-x-3">
        <a href={COURSE_ROUTE} className="font-medium text-ink-2">
          Course
        </a>
        {aside}
      </PageHeader>
      <main className="mx-auto max-w-4xl space-y-4 px-4 pt-8 pb-12 break-words">
        <h1 className="text-2xl font-semibold tracking-tight">{title}</h1>
        {children}
      </main>
    </div>
  );
}

interface FieldProps {
  readonly label: string;
  /** An input, a text area or a select. */
  readonly children: ReactElement<{ readonly id: string; readonly className: string }>;
}

export function Field({ label, children }: FieldProps) {
  const id = useId();
  return (
    <div className="min-w-48 flex-1">
      <label htmlFor={id} className="mb-1 block">
        {label}
      </label>
      {cloneElement(children, { id, className: 'min-h-8 py-1.5' })}
    </div>
  );
}
