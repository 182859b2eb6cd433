// The part of the step function that keeps the address pointing to the displayed run.

import type { RouteChange } from '../state/runs';

/** An address other than the previous route belongs to another page, or to a link that is still opening. */
export function shouldWriteAddress({ cause, from, to, address }: RouteChange): boolean {
  switch (cause) {
    case 'shown':
      return to !== '' || address === from;
    case 'moved':
      return address === from;
    case 'link-failed':
      return true;
  }
}
