// A labelled form control.
import { type ReactNode, useId } from 'react';

interface FieldProps {
  readonly label: string;
  readonly children: (props: { readonly id: string; readonly className: string }) => ReactNode;
}

export function Field({ label, children }: FieldProps) {
  const id = useId();
  return (
    <div className="min-w-48 flex-1">
      <label htmlFor={id} className="mb-1 block">
        {label}
      </label>
      {children({ id, className: 'min-h-8 py-1.5' })}
    </div>
  );
}
