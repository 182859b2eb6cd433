// Decides where Resolve appears. Several parts of the screen may offer it, and only the best place shows it.
import { type ReactNode, useId, useLayoutEffect } from 'react';
import { create } from 'zustand';
import { useShows } from '../../screen/use-screen';

/** The best comes first. A client's dock may lack the room or the siblings, and the form then takes its place. */
const PLACES = ['why', 'versions', 'chosen-client', 'client', 'form'] as const;

interface Offer {
  readonly id: string;
  readonly place: (typeof PLACES)[number];
}

/** The offers that are mounted, oldest first. */
const useOffers = create<{ readonly offers: readonly Offer[] }>(() => ({ offers: [] }));

const bestOf = (offers: readonly Offer[]): Offer | undefined =>
  PLACES.flatMap((best) => offers.findLast(({ place }) => place === best) ?? [])[0];

/** Shows its children, which contain a Resolve button, unless a better place offers one. */
export function ResolveOffer({ place, children }: Pick<Offer, 'place'> & { readonly children: ReactNode }) {
  const id = useId();
  useLayoutEffect(() => {
    useOffers.setState(({ offers }) => ({ offers: [...offers, { id, place }] }));
    return () => useOffers.setState(({ offers }) => ({ offers: offers.filter((offer) => offer.id !== id) }));
  }, [id, place]);

  const isBest = useOffers(({ offers }) => bestOf(offers)?.id === id);
  return useShows('resolve') && isBest ? children : null;
}
