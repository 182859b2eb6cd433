// Section heading within a panel.
import { GlossaryText } from './glossary-text';

export function Heading({ children }: { readonly children: string }) {
  return (
    <h2 className="text-xs font-semibold tracking-wider text-ink-2 uppercase">
      <GlossaryText text={children} />
    </h2>
  );
}
