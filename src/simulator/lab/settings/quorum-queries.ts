// Exposes the protocol's rules for per-request quorums to the UI's forms and explanations.
export {
  checkQuorum,
  countsOnlyHomeReplicas,
  QUORUM_NAMES,
  quorumField,
  resolveQuorum,
} from '#store/protocol/quorum-levels.ts';
