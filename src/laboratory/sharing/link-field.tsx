// A shareable link with a copy button and an optional warning.
import { useRef, useState } from 'react';
import { copyLink, copyText } from '../browser/clipboard';
import { toast } from '../browser/toast';
import { Button } from '../components/button';
import { Input, Labelled } from '../components/fields';
import type { RunLink } from './run-names-and-links';

interface LinkFieldProps extends RunLink {
  readonly label?: string;
  /** The link's text when it is pasted into a rich-text editor. */
  readonly title?: string;
}

export function LinkField({ address, note, title, label = 'Link' }: LinkFieldProps) {
  const field = useRef<HTMLInputElement>(null);
  const [copied, setCopied] = useState<string>();
  const copy = async (text: string) => {
    field.current?.select();
    if (await (title === undefined ? copyText(text) : copyLink(text, title))) setCopied(text);
    else toast('The browser blocked clipboard access. The text is selected so that you can copy it manually.');
  };
  return (
    <div>
      {address !== undefined && (
        <div className="flex items-end gap-2">
          <Labelled label={label} className="min-w-0 flex-1">
            <Input ref={field} readOnly value={address} />
          </Labelled>
          <Button look="primary" onClick={() => void copy(address)}>
            {copied === address ? 'Copied' : `Copy ${label.toLowerCase()}`}
          </Button>
        </div>
      )}
      {note !== undefined && <p className="mt-1.5 text-xs text-ink-2">{note}</p>}
    </div>
  );
}
