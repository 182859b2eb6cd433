// Shows a section of the manual, which has no public address.
import { useEffect, useState } from 'react';
import { showError } from '../browser/toast';

const PAGES = {
  semantics: () => import('../../../docs/semantics.md?raw'),
  lessons: () => import('../../../docs/lessons.md?raw'),
};

export function ManualSection({ page, anchor }: { readonly page: keyof typeof PAGES; readonly anchor: string }) {
  const [manual, setManual] = useState<string>();
  useEffect(() => {
    PAGES[page]().then((file) => setManual(file.default), showError);
  }, [page]);
  if (manual === undefined) return <p>Loading…</p>;

  const [title, ...paragraphs] = paragraphsOf(manual, anchor);
  return (
    <div className="flex flex-col gap-2">
      <h3 className="font-semibold">{title}</h3>
      {paragraphs.map((text) => (
        <p key={text}>{text}</p>
      ))}
      <p className="text-ink-2">
        From the manual: docs/{page}.md#{anchor}
      </p>
    </div>
  );
}

/** Returns a section's heading and paragraphs as plain text. A row of a table becomes a paragraph. */
function paragraphsOf(manual: string, anchor: string): readonly string[] {
  const sections = manual.split(/^#+ /m);
  const section = sections.find((text) => text.toLowerCase().replace(/\W+/g, '-').startsWith(anchor)) ?? '';
  return section
    .replace(/Code: .*|^\|.*\s+\|---.*/gm, '')
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/^\| (.*?) \| (.*) \|/gm, '$1: $2.')
    .replaceAll(' | ', '. ')
    .replace(/[`*]/g, '')
    .split('\n')
    .filter((line) => line.trim() !== '');
}
