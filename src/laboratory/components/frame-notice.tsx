// Warns that work in a frame of another site is stored apart from the user's tabs.
import { currentHash, isFramedByOtherSite, pageUrl } from '../browser/address';
import { Button } from './button';

export const frameStorageText = (what: string): string =>
  `This ${what} is in a frame of another site. Safari deletes a frame’s work when it quits, and other browsers keep it apart from your tabs.`;

/** `advice` says how to take the page's work to a tab. */
export function FrameNotice({ advice, className = '' }: { readonly advice: string; readonly className?: string }) {
  if (!isFramedByOtherSite()) return null;

  return (
    <section aria-label="Frame" className={`space-y-3 rounded-xl border border-line bg-panel p-4 ${className}`}>
      <p>
        {frameStorageText('page')} {advice}
      </p>
      <Button onClick={() => window.open(pageUrl(currentHash()))}>Open in its own tab</Button>
    </section>
  );
}
