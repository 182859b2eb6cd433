// The page's addresses, which are all URL hashes: how the laboratory's own are written, and the parser that turns any
// hash into one `Route`. Each product recognises its own pages and links.

import type { ReactNode } from 'react';
import { parseStage, type Stage } from '#base/view-names.ts';
import type { Dialog } from './ui-store';

export const CLUSTER_ROUTE = '#cluster';
export const COMPARE_ROUTE = '#compare';
export const experimentRoute = (name: string): string => `${COMPARE_ROUTE}/${name}`;
/** The comparison that this tab showed last. */
export const LAST_COMPARISON_ROUTE = experimentRoute('last');
/** A design of that comparison, open in the laboratory. A design that another page has opened has a back route. */
export const DESIGN_ROUTE = '#design';
export const stageRoute = (stage: Stage): string => `#stage=${stage}`;

const ROUTED_DIALOGS: readonly Dialog[] = ['placement', 'what-if', 'glossary'];

/** Returns undefined for a dialog without an address. */
export const dialogRoute = (dialog: Dialog | undefined): string | undefined =>
  ROUTED_DIALOGS.some((routed) => routed === dialog) ? `#${dialog}` : undefined;

/** Adds the address of the page to which the user returns from `hash`. */
export const withBackRoute = (hash: string, back: string): string =>
  `${hash}&back=${encodeURIComponent(back.slice(1))}`;

export function backRouteOf(hash: string): string | undefined {
  const back = new URLSearchParams(hash).get('back');
  return back === null ? undefined : `#${back}`;
}

export const isDesignRoute = (hash = ''): boolean => hash.split('&', 1)[0] === DESIGN_ROUTE;
export const isCompareRoute = (hash: string): boolean => /^#compare($|[/=%])/.test(hash);
/** Whether the address is a run's link as Share writes it. index.html makes the same test before any script loads. */
export const isRunRoute = (hash: string): boolean => hash.startsWith('#run=');

/** A page that takes the place of the laboratory. */
export interface RoutedPage {
  readonly name: string;
  /** Whether the page displays a run of its own, which the empty address leaves. */
  readonly hasRun?: boolean;
  /** Whether a file of data that is dropped on the page leaves it for the cluster's import dialog. */
  readonly yieldsToImport?: boolean;
  readonly render: () => ReactNode;
}

/** An address that opens something in the laboratory, usually a run. */
export interface RoutedLink {
  readonly name: string;
  /** Whether a reload opens it from the address again, so that the saved workspace must not display another run. */
  readonly isActivity: boolean;
  /** Resolves to false if the user cancels. Rejects with a LabError. The next navigation aborts `signal`. */
  readonly open: (signal: AbortSignal) => Promise<boolean>;
  /** Like `open`. Undefined if the link cannot be embedded. */
  readonly embed?: () => Promise<boolean>;
}

/** Each function returns undefined for a hash that is not the product's. */
export interface RouteParsers {
  readonly parsePage?: (hash: string) => RoutedPage | undefined;
  readonly parseLink?: (hash: string) => RoutedLink | undefined;
}

/** The addresses that need no product: they keep the displayed run or return to the user's own. */
type PlainRoute =
  | { readonly is: 'cluster' | 'design' | 'unknown' }
  | { readonly is: 'stage'; readonly stage: Stage }
  | { readonly is: 'dialog'; readonly dialog: Dialog };

export type Route =
  | PlainRoute
  | { readonly is: 'link'; readonly link: RoutedLink }
  /** If the page's address also contains a link, that opens behind the page. */
  | { readonly is: 'page'; readonly page: RoutedPage; readonly link: RoutedLink | undefined };

/** If two products recognise a hash, the first one gets it. */
export function parseRoute(hash: string, products: readonly RouteParsers[]): Route {
  let page: RoutedPage | undefined;
  let link: RoutedLink | undefined;
  for (const { parsePage, parseLink } of products) {
    page ??= parsePage?.(hash);
    link ??= parseLink?.(hash);
  }

  if (page !== undefined) return { is: 'page', page, link };
  return link === undefined ? parsePlainRoute(hash) : { is: 'link', link };
}

/** The pages and links of all products are `unknown` here. */
export function parsePlainRoute(hash: string): PlainRoute {
  if (['', '#', CLUSTER_ROUTE].includes(hash)) return { is: 'cluster' };
  if (isDesignRoute(hash)) return { is: 'design' };

  const stage = parseStage(/^#stage=(\w+)$/.exec(hash)?.[1]?.toLowerCase());
  if (stage !== undefined) return { is: 'stage', stage };

  const dialog = ROUTED_DIALOGS.find((routed) => hash === dialogRoute(routed));
  return dialog === undefined ? { is: 'unknown' } : { is: 'dialog', dialog };
}

export const linkOf = (route: Route): RoutedLink | undefined => ('link' in route ? route.link : undefined);
