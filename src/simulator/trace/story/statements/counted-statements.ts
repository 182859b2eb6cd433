// The statement that counts repeated events, which get no beats of their own.
import { countText } from '../../text/units';

/** For one event, and for several. */
const COUNTED = {
  requests: ['other request succeeds', 'other requests succeed'],
  'blind-writes': [
    'more write has no context, and replaces nothing',
    'more writes have no context, and replace nothing',
  ],
  samples: ['sample key is written, to fill the Merkle trees', 'sample keys are written, to fill the Merkle trees'],
  hints: ['other hint is delivered', 'other hints are delivered'],
  repairs: ['Merkle comparison repairs keys in the background', 'Merkle comparisons repair keys in the background'],
  losses: ['other acknowledged write is lost or discarded', 'other acknowledged writes are lost or discarded'],
  resurrections: ['other deleted value returns', 'other deleted values return'],
  recoveries: ['other lost write is back', 'other lost writes are back'],
  purges: ['other tombstone is purged', 'other tombstones are purged'],
} as const;

export type Counted = keyof typeof COUNTED;

export const COUNTED_WORDINGS = {
  summarised: ({ what, count, failures }: { what: Counted; count: number; failures: number }) =>
    what === 'requests' && failures > 0
      ? `Of ${countText(count, 'other request')}, ${countText(failures, 'fails or times', 'fail or time')} out.`
      : `${countText(count, COUNTED[what][0], COUNTED[what][1])}.`,
};
