// The glossary: the single source for definitions of the technical terms used in the UI.

export interface Term {
  readonly name: string;
  readonly definition: string;
  /** Other spellings that link to this term. Plurals in -s match automatically. */
  readonly forms?: readonly string[];
  /** The word has other meanings too, so it is never linked automatically. */
  readonly isAmbiguous?: boolean;
}

export const TERMS: readonly Term[] = [
  {
    name: 'acknowledgement',
    definition: 'A replica’s response that it has stored a write on disk. A write succeeds after W acknowledgements.',
    forms: ['acknowledged'],
  },
  {
    name: 'actor ID',
    definition:
      'The name under which a node counts its writes in a vector clock. It changes when the node loses its data.',
  },
  {
    name: 'amplification',
    definition: 'The ratio of bytes that a storage engine writes or stores to bytes of user data.',
  },
  {
    name: 'anti-entropy',
    definition: 'A background process in which replicas compare Merkle trees and exchange the data that differs.',
  },
  {
    name: 'AP',
    definition:
      'Favouring availability during a network partition: both sides serve requests, and replicas may diverge.',
  },
  { name: 'asymmetric partition', definition: 'A network fault in which messages pass in only one direction.' },
  {
    name: 'availability',
    definition:
      'The ability to serve requests. In the CAP theorem, every request to a live node must eventually succeed.',
  },
  {
    name: 'blind write',
    definition:
      'A put without a context. It becomes a sibling of existing values; under last-write-wins, the highest timestamp wins instead.',
    forms: ['blind'],
  },
  {
    name: 'Bloom filter',
    definition: 'A compact summary of an SSTable’s keys that reports a key as definitely absent or possibly present.',
  },
  {
    name: 'bucket',
    definition:
      'A leaf of a Merkle tree, covering a small range of keys. Unrelated to Riak’s buckets, which are namespaces.',
  },
  {
    name: 'CA',
    definition:
      'A mode that assumes no partitions and requires every replica. A key is unavailable if any replica is unreachable.',
  },
  {
    name: 'CAP theorem',
    definition:
      'During a network partition, a replicated store cannot guarantee both linearizability and availability.',
  },
  {
    name: 'capacity',
    definition: 'A node’s weight. Capacity 2 gives it about twice as many keys as capacity 1.',
    forms: ['capacities'],
  },
  {
    name: 'causal order',
    definition: 'One write happens before another if the second writer had seen it, directly or through other writes.',
    forms: ['happens-before'],
  },
  {
    name: 'claimant',
    definition: 'The node that puts ring membership changes in order, so that they do not conflict.',
  },
  { name: 'clock skew', definition: 'The difference between the wall clocks of two machines.' },
  { name: 'compaction', definition: 'Merging SSTables into new ones, discarding overwritten and deleted data.' },
  {
    name: 'concurrent',
    definition: 'Two writes are concurrent if neither writer had seen the other write. They need not overlap in time.',
    isAmbiguous: true,
  },
  {
    name: 'confirmation',
    definition: 'A peer’s report that it also has no recent heartbeat from a suspected node.',
    isAmbiguous: true,
  },
  {
    name: 'consensus',
    definition: 'Agreement among nodes on one value or one order of operations despite failures, as in Paxos and Raft.',
  },
  { name: 'consistency level', definition: 'The quorum that a single request asks for, such as one, quorum or all.' },
  {
    name: 'consistent hashing',
    definition: 'Placing keys and nodes on a ring of hash values, so that adding or removing a node moves few keys.',
  },
  {
    name: 'context',
    definition:
      'Version information returned by a read. A write that includes it replaces the versions that were read.',
    forms: ['causal context'],
  },
  {
    name: 'coordinator',
    definition: 'The node that sends a request to the replicas, waits for a quorum and responds to the client.',
    forms: ['coordinates', 'coordinate'],
  },
  {
    name: 'CP',
    definition:
      'Favouring consistency during a network partition: only a side with a majority of a key’s replicas serves it.',
  },
  {
    name: 'CRDT',
    definition:
      'Conflict-free replicated data type: replicas that have received the same updates reach the same state, in any order.',
  },
  {
    name: 'datacenter',
    definition:
      'A site with its own replicas of every key. Links between datacenters are slower than links within one.',
  },
  {
    name: 'dotted version vector',
    definition:
      'A vector clock plus a dot (actor and counter) for each sibling, identifying the write that created it.',
    forms: ['dotted clock'],
  },
  { name: 'each_quorum', definition: 'A consistency level that needs a majority of the replicas in every datacenter.' },
  {
    name: 'equal partitions',
    definition: 'A placement strategy that divides the ring into fixed ranges of equal size and assigns them to nodes.',
    forms: ['equal ranges'],
  },
  {
    name: 'eventual consistency',
    definition:
      'The guarantee that replicas converge if writes stop and they can communicate. Until then, reads may be stale.',
  },
  { name: 'failover', definition: 'Promoting a secondary to replace a failed primary.' },
  {
    name: 'fallback',
    definition: 'A node further along the ring that temporarily replaces an unreachable home replica.',
  },
  { name: 'false positive', definition: 'A Bloom filter’s report that a key may be present when it is not.' },
  {
    name: 'false sibling',
    definition:
      'An overwritten version that is kept as a sibling because the vector clock cannot show that it is obsolete.',
  },
  { name: 'fanout', definition: 'The number of peers that a node contacts in each gossip round.' },
  { name: 'flush', definition: 'Writing a full memtable to disk as an SSTable.', forms: ['flushes'] },
  {
    name: 'G-counter',
    definition:
      'A grow-only counter CRDT with one count per writer. Merging takes each maximum, and the value is the sum.',
  },
  {
    name: 'gossip',
    definition: 'A protocol that spreads information by having each node periodically exchange state with a few peers.',
  },
  { name: 'grace period', definition: 'The minimum time for which a tombstone is kept.' },
  {
    name: 'hash',
    definition:
      'A fixed-size number computed from data. Hashes place keys on the ring and summarise data in Merkle trees.',
  },
  {
    name: 'heartbeat',
    definition: 'A counter that a node increments in each gossip round to show that it is running.',
  },
  { name: 'hint', definition: 'A write stored temporarily on behalf of an unreachable replica.' },
  {
    name: 'hint window',
    definition: 'The age after which a hint may be discarded, provided that home replicas have the write.',
  },
  {
    name: 'hinted handoff',
    definition: 'Storing writes for an unreachable replica on another node and delivering them when it returns.',
  },
  {
    name: 'home replica',
    definition: 'One of the N nodes that normally store a key, as opposed to a fallback. Riak calls it a primary.',
  },
  { name: 'hot spot', definition: 'A node or key that receives a disproportionate share of the data or requests.' },
  { name: 'idempotent', definition: 'Having the same effect whether applied once or several times.' },
  {
    name: 'incarnation',
    definition:
      'A number that a node increments when it restarts or refutes a report that it is down. The higher number wins.',
  },
  { name: 'key-value store', definition: 'A database that stores and retrieves values by a unique key.' },
  { name: 'lab time', definition: 'The cluster’s simulated time, which you can pause, slow down and rewind.' },
  {
    name: 'last-write-wins',
    definition: 'Conflict resolution that keeps the version with the highest timestamp and discards the others.',
    forms: ['last write wins', 'LWW'],
  },
  {
    name: 'linearizability',
    definition:
      'Every operation appears to take effect at one instant between its request and response, as if on a single copy.',
    forms: ['linearizable'],
  },
  {
    name: 'local_quorum',
    definition: 'A consistency level that needs a majority of the replicas in the datacenter that the client contacts.',
  },
  { name: 'lost update', definition: 'An acknowledged change that is overwritten by a write based on an older value.' },
  {
    name: 'LSM level',
    definition: 'A tier of SSTables. Flushes write to level 0, and compaction moves data to deeper levels.',
  },
  {
    name: 'LSM tree',
    definition:
      'Log-structured merge tree: a storage engine that buffers writes in memory, flushes sorted files and compacts them.',
  },
  {
    name: 'memtable',
    definition: 'The in-memory structure that holds recent writes until they are flushed to an SSTable.',
  },
  { name: 'merge function', definition: 'Application code that combines siblings into one value.' },
  {
    name: 'Merkle tree',
    definition:
      'A tree in which each node hashes its children. Replicas compare roots and descend only where hashes differ.',
    forms: ['Merkle'],
  },
  { name: 'modulo', definition: 'Placement by hash mod the number of nodes. Most keys move when that number changes.' },
  {
    name: 'monotonic reads',
    definition: 'A session guarantee: after reading a version, a client never reads an older one.',
  },
  {
    name: 'N',
    definition: 'The replication factor: the number of nodes that store each key.',
    forms: ['replication factor'],
  },
  { name: 'network partition', definition: 'A fault that splits the nodes into groups that cannot communicate.' },
  {
    name: 'PR',
    definition:
      'The primary read quorum: the number of home replicas that must respond to a read. Fallbacks do not count.',
  },
  {
    name: 'preference list',
    definition: 'The nodes responsible for a key, found clockwise from its hash. The first N are its home replicas.',
  },
  {
    name: 'primary-secondary replication',
    definition: 'One replica, the primary or leader, accepts all writes of a key and sends them to the secondaries.',
    forms: ['primary-secondary'],
  },
  {
    name: 'purge',
    definition: 'To remove a tombstone permanently. Riak calls this reaping.',
    forms: ['purged', 'reap', 'reaped', 'reaping'],
  },
  {
    name: 'PW',
    definition:
      'The primary write quorum: the number of home replicas that must store a write. Fallbacks do not count.',
  },
  {
    name: 'quorum',
    definition: 'The number of replicas that must respond for a request to succeed: R for reads and W for writes.',
  },
  { name: 'R', definition: 'The read quorum: the number of replicas that must respond to a read.' },
  { name: 'rack', definition: 'A group of machines that share power or a network switch and can fail together.' },
  {
    name: 'read repair',
    definition: 'Sending the latest version to replicas that returned stale data during a read.',
    forms: ['read repaired'],
  },
  {
    name: 'read-modify-write',
    definition: 'Updating a value by reading it, changing it in the client and writing it back.',
  },
  {
    name: 'read-your-writes',
    definition: 'A session guarantee: a client’s reads reflect all of its own earlier writes.',
  },
  { name: 'rebalancing', definition: 'Moving data between nodes after a node joins or leaves.' },
  { name: 'replica', definition: 'A node that stores a copy of a key, or that copy itself.' },
  { name: 'ring', definition: 'The range of hash values, arranged in a circle and divided among the nodes.' },
  {
    name: 'seed',
    definition:
      'The number that determines a run’s random choices. The same settings, seed and commands give the same run.',
  },
  {
    name: 'semantic reconciliation',
    definition: 'Merging concurrent versions in the application, using the meaning of the data.',
  },
  {
    name: 'sibling',
    definition: 'One of several concurrent versions of a key. Siblings are kept until a later write replaces them.',
  },
  {
    name: 'sloppy quorum',
    definition: 'A quorum that counts fallbacks. It improves availability, but read and write quorums may not overlap.',
  },
  { name: 'SSTable', definition: 'Sorted string table: an immutable file of records sorted by key.' },
  { name: 'stale read', definition: 'A read that misses a write that was acknowledged before the read began.' },
  { name: 'sticky session', definition: 'Routing all of a client’s requests to the same replica.' },
  { name: 'straggler', definition: 'A replica that responds much more slowly than the others.' },
  {
    name: 'strict quorum',
    definition: 'A quorum that counts only home replicas. A request cannot succeed if too few are reachable.',
  },
  {
    name: 'suspicion',
    definition: 'The state of a peer whose heartbeat is overdue but which has not been marked down.',
    forms: ['suspected', 'suspect'],
  },
  {
    name: 'tail latency',
    definition: 'The response time of the slowest requests, given as a high percentile such as the 99th (p99).',
  },
  { name: 'three-way merge', definition: 'Combining the changes that two versions made to their common ancestor.' },
  {
    name: 'timeout',
    definition: 'The end of the time allowed for a response. It does not reveal whether the request was carried out.',
    isAmbiguous: true,
  },
  { name: 'token', definition: 'A position on the ring. A node owns the range that ends at each of its tokens.' },
  {
    name: 'tombstone',
    definition: 'A marker that records a delete, so that older copies of the value do not reappear.',
  },
  { name: 'unknown outcome', definition: 'The result of a write that was not acknowledged but may still take effect.' },
  {
    name: 'vector clock',
    definition:
      'A counter per actor, such as [n1:2 n4:1], that shows whether two versions are causally ordered or concurrent.',
    forms: ['version vector', 'version clock'],
  },
  {
    name: 'virtual node',
    definition: 'One of several tokens held by a physical node. Many small ranges spread data more evenly.',
    forms: ['vnode'],
  },
  { name: 'W', definition: 'The write quorum: the number of replicas that must store a write before it succeeds.' },
  {
    name: 'write-ahead log',
    definition:
      'An append-only file that records each write before it is acknowledged, and restores the memtable after a crash.',
    forms: ['WAL'],
  },
];

export const findTerm = (name: string): Term | undefined =>
  TERMS.find((term) => term.name.toLowerCase() === name.toLowerCase());
