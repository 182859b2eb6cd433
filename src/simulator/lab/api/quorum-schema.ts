// The shape of quorum options in scripts, load options and stored commands. `checkQuorum` checks them against a cluster.
import { z } from 'zod';
import { QUORUM_NAMES } from '#store/protocol/quorum-levels.ts';

const level = z
  .union([z.int(), z.enum(QUORUM_NAMES)], `must be a whole number or one of '${QUORUM_NAMES.join("', '")}'`)
  .optional();

export const readQuorumFields = { r: level, pr: level };
export const writeQuorumFields = { w: level, pw: level };
/** The fields must be in the same order as in `quorumField`, because the trace hash depends on that order. */
export const loadQuorumFields = { r: level, w: level, pr: level, pw: level };
