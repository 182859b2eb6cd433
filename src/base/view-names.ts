// The views that can fill the centre of the page, which is called the stage. Addresses, runs and lesson files contain
// the keys of this table, so never rename one.

/** Each view's title, in the order of the page's tabs. */
export const STAGE_NAMES = {
  ring: 'Ring',
  traffic: 'Traffic',
  messages: 'Messages',
  versions: 'Versions',
  gossip: 'Gossip',
  merkle: 'Merkle',
  storage: 'Storage',
} as const;

export type Stage = keyof typeof STAGE_NAMES;

export const STAGES = Object.keys(STAGE_NAMES) as readonly Stage[];

/** Validates a view's name read from a URL, a run or a lesson file. */
export const parseStage = (name: string | undefined): Stage | undefined => STAGES.find((stage) => stage === name);
