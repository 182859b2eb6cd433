// A card that shows the selected item's properties in two columns, with a deselect button.
import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import { GlossaryText } from '../components/glossary-text';
import { IconButton } from '../components/icon-button';

interface DetailCardProps {
  readonly title: ReactNode;
  readonly label: string;
  /** Values by property name. Falsy values are omitted. */
  readonly facts: Readonly<Record<string, ReactNode>>;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

export function DetailCard({ title, label, facts, onClose, children }: DetailCardProps) {
  return (
    <aside aria-label={label} className="mx-2 mt-2 shrink-0 rounded-lg border border-line px-3 py-2">
      <div className="flex items-center gap-2">
        <p className="min-w-0 flex-1 truncate font-semibold">{title}</p>
        <IconButton icon={X} label={`Deselect ${label}`} small onClick={onClose} />
      </div>
      <dl className="mt-1 grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 gap-y-0.5 text-xs">
        {Object.entries(facts)
          .filter(([, value]) => value)
          .map(([name, value]) => (
            <div key={name} className="contents">
              <dt className="text-ink-2">{name}</dt>
              <dd className="truncate">{value}</dd>
            </div>
          ))}
      </dl>
      {children}
    </aside>
  );
}

/** A property value that wraps instead of being truncated. */
export const WrappedText = ({ text }: { readonly text: string }) => (
  <span className="break-words whitespace-normal">
    <GlossaryText text={text} />
  </span>
);
