// The views that can fill the centre of the page, which is called the stage. Addresses, runs and lesson files contain
// the keys of this table, so never rename one.

/** Each view's title, in the order of the page's tabs. */
export const STAGE_NAMES = {
  ring: 'Overview',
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

/** The mechanisms that have a row and a figure in the Overview, in the rows' order. Each key is that of its full view. */
export const MECHANISM_NAMES = {
  ring: 'Hash ring',
  gossip: 'Gossip',
  versions: 'Versions',
  merkle: 'Merkle trees',
} as const satisfies Partial<Record<Stage, string>>;

export type Mechanism = keyof typeof MECHANISM_NAMES;

export const MECHANISMS = Object.keys(MECHANISM_NAMES) as readonly Mechanism[];

/** Validates a mechanism's name read from a run. */
export const parseMechanism = (name: string | undefined): Mechanism | undefined =>
  MECHANISMS.find((mechanism) => mechanism === name);
