// Re-exports the types of read-only node queries for the layers above the lab.
export type {
  Inspected,
  MerkleComparison,
  MerkleQuery,
  MerkleSurvey,
  NodeRecords,
  Query,
  ReplicaSummary,
  ResultOf,
} from '../../cluster/wire/inspection';
export { MAX_INSPECTED_NODES } from '../../cluster/wire/inspection';
