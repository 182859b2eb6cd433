// A labelled region whose content scrolls. It takes the focus, so that the keyboard can scroll it.
import type { ComponentProps } from 'react';

export const ScrollRegion = ({ label, ...rest }: ComponentProps<'section'> & { readonly label: string }) => (
  // biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll it
  <section aria-label={label} tabIndex={0} {...rest} />
);
