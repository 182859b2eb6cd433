// How many tokens a node has in a cluster that the page creates. Programs and files keep the protocol's default.
import { settingsFrom } from '#store/protocol/settings.ts';

/** As in the textbook: the ring can name every token. */
export const FEW_TOKENS = 3;
const MAX_NODES_WITH_FEW_TOKENS = 8;

/** A larger ring cannot name its tokens anyway, and more of them spread the keys of a region more evenly. */
export const pageTokensPerNode = (nodes: readonly { readonly dc?: string | undefined }[]): number =>
  nodes.length > MAX_NODES_WITH_FEW_TOKENS || nodes.some(({ dc }) => dc !== undefined)
    ? settingsFrom({}).tokensPerNode
    : FEW_TOKENS;
