// What a product adds to the page: its addresses, dialogs, links and palette items. The app passes in the table of
// products, and the laboratory shows nothing of a product that is not in it.

import { type ComponentType, createContext, type ReactElement, useContext, useMemo, useSyncExternalStore } from 'react';
import type { Comparison } from '#simulator/analysis/comparison/comparison.ts';
import type { Settings } from '#simulator/trace/events/event.ts';
import { currentHash, onHashChange } from '../browser/address';
import type { EmbedPlace } from '../browser/redeploy';
import { parseRoute, type Route, type RoutedLink, type RouteParsers } from '../state/routes';
import type { Dialog } from '../state/ui-store';
import type { ScreenSlots } from './screen-slots';
import type { ViewControls } from './view-controls';

export interface ProductLink {
  readonly label: string;
  readonly open: () => void;
}

export interface WelcomeLink extends ProductLink {
  readonly detail: string;
  /** Prepares what the link opens while the card is shown. Returns a function that releases it. */
  readonly preload?: () => () => void;
}

export interface PaletteItem {
  readonly label: string;
  readonly run: () => void;
  readonly key?: string;
  readonly disabled?: boolean;
  /** Listed before the user has typed. The other items must be searched for. */
  readonly isCommon?: boolean;
  /** Additional search keywords. */
  readonly words?: readonly string[];
}

/** The lists to which a product can add. Each shows the products' items in the order of the table. */
interface ProductLists {
  /** Buttons before Share. They move into the Cluster menu where the top bar has no room. */
  readonly topBarLinks: ProductLink;
  readonly clusterMenuLinks: ProductLink;
  /** Only a phone's Cluster menu has these. */
  readonly phoneMenuLinks: ProductLink;
  readonly welcomeLinks: WelcomeLink;
  /** Buttons in the header of Compare. */
  readonly comparisonLinks: { readonly label: string; readonly open: (comparison: Comparison) => void };
  /** Sentences at the end of the Share dialog of the user's own run. The link follows `lead`. */
  readonly shareLinks: ProductLink & { readonly lead: string };
  /** Links after the `mergeConclusion` of a run that the product has opened. */
  readonly conclusionLinks: { readonly label: string; readonly hash: string };
  /** In the palette's Cluster group, after "New cluster…". */
  readonly paletteTools: PaletteItem;
  /** At the end of the palette's Cluster group. */
  readonly paletteLinks: PaletteItem;
  /** The palette's last groups. They load when it opens. */
  readonly paletteGroups: { readonly title: string; readonly load: () => Promise<readonly PaletteItem[]> };
}

type Lists = { readonly [Name in keyof ProductLists]?: readonly ProductLists[Name][] };

/** What an embed returns to from a branch. */
export interface EmbeddedContent {
  /** Default: the first run that was opened. */
  readonly run?: string | undefined;
  /** Further runs that stay open. */
  readonly beside?: readonly string[] | undefined;
  /** Default: displays `run`. */
  readonly show?: (() => void) | undefined;
}

/** The hooks of a product that opens runs with its own text and rules. The page uses the first product that has them. */
export interface Activities {
  /** Is called when the page mounts, but not in an embed. Returns a function that stops what it has started. */
  readonly start: () => () => void;
  /** Is called before the address returns the user to their own run. */
  readonly onLeave: () => void;
  /** Returns what hides the cluster while an activity starts. `pending` is the address's link, until it has opened. */
  readonly useStartingPage: (pending: RoutedLink | undefined) => ReactElement | undefined;
  /** Whether the laboratory stays mounted when the displayed run is replaced, so that a control keeps the focus. */
  readonly useKeepsPage: () => boolean;
  /** Returns the place that an embedded activity has reached, if that is not the embed's address. */
  readonly useEmbedPlace: () => EmbedPlace | undefined;
  readonly embeddedContent: () => EmbeddedContent;
  /** Returns the noun for the open activity, as in "Back to the …". */
  readonly useName: () => string | undefined;
}

export type MergeCode = Pick<Settings, 'mergeFunction' | 'mergeCall' | 'mergeImports'>;

export interface Product extends RouteParsers, Lists {
  /** The product's own dialogs, and those of the laboratory that it replaces. */
  readonly dialogs?: { readonly [Id in Dialog]?: ComponentType<{ readonly onClose: () => void }> };
  readonly activities?: Activities;
  readonly screenSlots?: ScreenSlots;
  readonly viewControls?: Partial<ViewControls>;
  /** Returns a merge function that the user has written in the product, which a settings form then offers. */
  readonly useMergeCode?: () => MergeCode;
}

/** The table never changes while the page is open, so components may call its hooks. */
export const ProductsContext = createContext<readonly Product[]>([]);

export const useProducts = (): readonly Product[] => useContext(ProductsContext);

/** Returns the items that all products add to one list. */
export function useProductList<Name extends keyof ProductLists>(name: Name): readonly ProductLists[Name][] {
  const products: readonly Lists[] = useProducts();
  return useMemo(() => products.flatMap((product) => product[name] ?? []), [products, name]);
}

const NO_ACTIVITIES: Activities = {
  start: () => () => undefined,
  onLeave: () => undefined,
  useStartingPage: () => undefined,
  useKeepsPage: () => false,
  useEmbedPlace: () => undefined,
  embeddedContent: () => ({}),
  useName: () => undefined,
};

export const useActivities = (): Activities =>
  useProducts().find(({ activities }) => activities !== undefined)?.activities ?? NO_ACTIVITIES;

/** Returns the route of the current address, and renders again after a navigation. */
export function useRoute(): Route {
  const products = useProducts();
  const hash = useSyncExternalStore(onHashChange, currentHash);
  return useMemo(() => parseRoute(hash, products), [hash, products]);
}
