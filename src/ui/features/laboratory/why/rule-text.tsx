// A remedy's rule, with a link that opens its section of docs/semantics.md. The manual has no public address.
import { useEffect, useState } from 'react';
import { reasonText } from '../../../../analysis/remedies/findings';
import type { Reason } from '../../../../analysis/remedies/rules';
import { showError } from '../../../browser/toast';
import { Button } from '../../../components/button';
import { GlossaryText } from '../../../components/glossary-text';
import { Popover } from '../../../components/popover';

export function RuleText({ rule }: { readonly rule: Reason }) {
  const { section } = rule;
  return (
    <>
      <GlossaryText text={reasonText(rule)} skipTabStops />{' '}
      {section && (
        <Popover
          label="The rule and its exceptions"
          className="max-h-(--radix-popover-content-available-height) w-160 max-w-[calc(100vw-1rem)] overflow-y-auto p-3 text-sm text-ink"
          trigger={
            <Button look="link" data-controls="">
              Exceptions
            </Button>
          }
        >
          {() => <ManualSection anchor={section} />}
        </Popover>
      )}
    </>
  );
}

function ManualSection({ anchor }: { readonly anchor: string }) {
  const [manual, setManual] = useState<string>();
  useEffect(() => {
    import('../../../../../docs/semantics.md?raw').then((file) => setManual(file.default), showError);
  }, []);
  if (manual === undefined) return <p>Loading…</p>;

  const [title, ...paragraphs] = paragraphsOf(manual, anchor);
  return (
    <div className="flex flex-col gap-2">
      <h3 className="font-semibold">{title}</h3>
      {paragraphs.map((text) => (
        <p key={text}>{text}</p>
      ))}
      <p className="text-ink-2">From the manual: docs/semantics.md#{anchor}</p>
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
    .replace(/[`*]/g, '')
    .split('\n')
    .filter((line) => line.trim() !== '');
}
