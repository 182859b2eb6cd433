// A token that the learner can move. The ring is drawn with its new position at once, before the cluster has rerun.
import { createContext } from 'react';

export const HANDLE_PX = 32;

export interface MovableToken {
  readonly node: string;
  /** A number of the cluster's `tokenRange`. */
  readonly position: number;
  readonly onMove: (position: number) => void;
  readonly onRelease: () => void;
}

export const MovableTokenContext = createContext<MovableToken | undefined>(undefined);
