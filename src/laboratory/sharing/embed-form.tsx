// The Embed part of the share dialog: what to embed, its theme, and the code to copy.

import { useState } from 'react';
import { SegmentedControl } from '../components/segmented-control';
import type { Theme } from '../state/ui-store';
import { LinkField } from './link-field';
import { localhostWarning, type RunLink } from './run-names-and-links';

const THEMES = [
  { value: 'system', label: 'Visitor’s theme' },
  { value: 'light', label: 'Light' },
  { value: 'dark', label: 'Dark' },
] as const;

export const SHARE_FORMATS = [
  { value: 'link', label: 'Link' },
  { value: 'embed', label: 'Embed' },
] as const;

export interface EmbedContent extends RunLink {
  readonly label: string;
  readonly title: string;
}

export function EmbedForm({ contents }: { readonly contents: readonly [EmbedContent, ...EmbedContent[]] }) {
  const [chosen, choose] = useState(contents[0].label);
  const [theme, setTheme] = useState<Theme>('system');
  const { address, title, note } = contents.find(({ label }) => label === chosen) ?? contents[0];
  const options = contents.map(({ label }) => ({ value: label, label }));
  return (
    <>
      <div className="flex flex-wrap gap-2">
        {options.length > 1 && <SegmentedControl label="Content" value={chosen} options={options} onChange={choose} />}
        <SegmentedControl label="Theme" value={theme} options={THEMES} onChange={setTheme} />
      </div>
      <LinkField
        label="Embed code"
        address={address && embedCode({ link: address, title, theme })}
        note={address === undefined ? note : localhostWarning()}
      />
    </>
  );
}

interface Embed {
  /** The address that opens the same content in the full page. */
  readonly link: string;
  /** The iframe's title, for screen readers. Untrusted text. */
  readonly title: string;
  readonly theme: Theme;
  readonly heightPx?: number;
}

const escapeAttribute = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('"', '&quot;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

/** Builds the HTML that embeds a lesson, an exercise or a run in another page. */
export function embedCode({ link, title, theme, heightPx = 500 }: Embed): string {
  const url = new URL(link);
  url.search = theme === 'system' ? 'embed' : `embed&theme=${theme}`;
  const attributes = {
    src: url.href,
    title: `Ringside: ${title}`,
    width: '800',
    height: String(heightPx),
    loading: 'lazy',
    style: 'max-width: 100%; border: 0',
  };
  const html = Object.entries(attributes).map(([name, value]) => `${name}="${escapeAttribute(value)}"`);
  return `<iframe ${html.join(' ')}></iframe>`;
}
