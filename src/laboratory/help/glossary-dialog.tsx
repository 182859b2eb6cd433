// The searchable glossary.
import { useState } from 'react';
import { DialogFrame } from '../components/dialog-frame';
import { Input } from '../components/fields';
import { TERMS, type Term } from '../components/glossary/terms';
import { useUiStore } from '../state/ui-store';

export function GlossaryDialog({ onClose }: { readonly onClose: () => void }) {
  const selectedTerm = useUiStore((ui) => ui.term);
  const [search, setSearch] = useState('');
  const found = TERMS.filter((term) => termMatchesSearch(term, search));
  return (
    <DialogFrame title="Glossary" description="Definitions of the terms used in Ringside." onClose={onClose}>
      {/* The field has the focus, which would scroll the chosen term away if the field were not always in view. */}
      <div className="sticky -top-1 bg-panel py-1">
        <Input aria-label="Find a term" placeholder="find a term" value={search} onChange={setSearch} className="h-9" />
      </div>
      <dl className="mt-2">
        {found.map(({ name, definition }) => (
          <div
            key={name}
            ref={name === selectedTerm && search === '' ? scrollToRow : undefined}
            className={`-mx-2 rounded-md px-2 py-1.5 ${name === selectedTerm ? 'bg-raised' : ''}`}
          >
            <dt className="font-semibold">{name}</dt>
            <dd className="text-ink-2">{definition}</dd>
          </div>
        ))}
      </dl>
      {found.length === 0 && <p className="mt-2 text-ink-2">No matching terms.</p>}
    </DialogFrame>
  );
}

const scrollToRow = (row: HTMLElement | null): void => row?.scrollIntoView({ block: 'center' });

function termMatchesSearch({ name, definition, forms = [] }: Term, search: string): boolean {
  const query = search.trim().toLowerCase();
  return [name, definition, ...forms].some((text) => text.toLowerCase().includes(query));
}
