// The header of a page other than the laboratory. Its logo leads back to the cluster.
import type { ReactNode } from 'react';
import { useAnnouncement } from '../announcer/announcer';
import { usePageTitle } from '../browser/use-page-title';
import { useRemovePlaceholder } from '../browser/use-remove-shell';
import { CLUSTER_ROUTE } from '../state/routes';
import { Logo } from './logo';

interface PageHeaderProps {
  /** Names the page in the browser's tab. */
  readonly title: string;
  /** Sets the height and the gaps. */
  readonly className?: string;
  readonly children: ReactNode;
}

export function PageHeader({ title, className = 'min-h-11 gap-x-3', children }: PageHeaderProps) {
  useRemovePlaceholder();
  usePageTitle(title);
  useAnnouncement(title, 'text'); // screen readers say a title only when a document loads
  return (
    <header className={`flex shrink-0 items-center border-b border-line bg-bg px-4 py-1.5 ${className}`}>
      <a href={CLUSTER_ROUTE} title="To the cluster">
        <Logo />
      </a>
      {children}
    </header>
  );
}
