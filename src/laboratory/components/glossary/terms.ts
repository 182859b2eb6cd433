// The glossary: the single source for definitions of the technical terms used in the UI.

export interface Term {
  readonly name: string;
  readonly definition: string;
  /** Other spellings that link to this term. Plurals in -s match automatically. */
  readonly forms?: readonly string[] | undefined;
  /** The word has other meanings too, so it is never linked automatically. */
  readonly isAmbiguous: boolean;
}

const DEFINITIONS = {
  acknowledgement:
    'A replica’s response that it has stored a write on disk. A write succeeds after W acknowledgements.',
  'actor ID':
    'The name under which a node counts its writes in a vector clock. It changes when the node loses its data.',
  amplification: 'The ratio of bytes that a storage engine writes or stores to bytes of user data.',
  ancestor:
    'A version that a later one builds on and replaces. None of its clock’s counters is larger than the later one’s.',
  'anti-entropy': 'A background process in which replicas compare Merkle trees and exchange the data that differs.',
  AP: 'Favouring availability during a network partition: both sides serve requests, and replicas may diverge.',
  'asymmetric partition': 'A network fault in which messages pass in only one direction.',
  availability:
    'The ability to serve requests. In the CAP theorem, every request to a live node must eventually succeed.',
  'blind write':
    'A put without a context. It becomes a sibling of existing values; under last-write-wins, the highest timestamp wins instead.',
  'Bloom filter': 'A compact summary of an SSTable’s keys that reports a key as definitely absent or possibly present.',
  bucket: 'A leaf of a Merkle tree, covering a small range of keys. Unrelated to Riak’s buckets, which are namespaces.',
  CA: 'A mode that assumes no partitions and requires every replica. A key is unavailable if any replica is unreachable.',
  'CAP theorem':
    'During a network partition, a replicated store cannot guarantee both linearizability and availability.',
  capacity: 'A node’s weight. Capacity 2 gives it about twice as many keys as capacity 1.',
  'causal order':
    'One write happens before another if the second writer had seen it, directly or through other writes.',
  claimant: 'The node that puts ring membership changes in order, so that they do not conflict.',
  'clock skew': 'The difference between the wall clocks of two machines.',
  'clock truncation':
    'Dropping the oldest counters of a vector clock to limit its size. An ancestor can then look concurrent.',
  compaction: 'Merging SSTables into new ones, discarding overwritten and deleted data.',
  concurrent: 'Two writes are concurrent if neither writer had seen the other write. They need not overlap in time.',
  confirmation: 'A peer’s report that it also has no recent heartbeat from a suspected node.',
  consensus: 'Agreement among nodes on one value or one order of operations despite failures, as in Paxos and Raft.',
  'consistency level': 'The quorum that a single request asks for, such as one, quorum or all.',
  'consistent hashing':
    'Placing keys and nodes on a ring of hash values, so that adding or removing a node moves few keys.',
  context: 'Version information returned by a read. A write that includes it replaces the versions that were read.',
  coordinator: 'The node that sends a request to the replicas, waits for a quorum and responds to the client.',
  CP: 'Favouring consistency during a network partition: only a side with a majority of a key’s replicas serves it.',
  CRDT: 'Conflict-free replicated data type: replicas that have received the same updates reach the same state, in any order.',
  datacenter: 'A site with its own replicas of every key. Links between datacenters are slower than links within one.',
  'dotted version vector':
    'A vector clock plus a dot (actor and counter) for each sibling, identifying the write that created it.',
  each_quorum: 'A consistency level that needs a majority of the replicas in every datacenter.',
  'equal partitions':
    'A placement strategy that divides the ring into fixed ranges of equal size and assigns them to nodes.',
  'eventual consistency':
    'The guarantee that replicas converge if writes stop and they can communicate. Until then, reads may be stale.',
  failover: 'Promoting a secondary to replace a failed primary.',
  fallback: 'A node further along the ring that temporarily replaces an unreachable home replica.',
  'false positive': 'A Bloom filter’s report that a key may be present when it is not.',
  'false sibling':
    'An overwritten version that is kept as a sibling because the vector clock cannot show that it is obsolete.',
  fanout: 'The number of peers that a node contacts in each gossip round.',
  flush: 'Writing a full memtable to disk as an SSTable.',
  'G-counter':
    'A grow-only counter CRDT with one count per writer. Merging takes each maximum, and the value is the sum.',
  gossip: 'A protocol that spreads information by having each node periodically exchange state with a few peers.',
  'grace period': 'The minimum time for which a tombstone is kept.',
  hash: 'A fixed-size number computed from data. Hashes place keys on the ring and summarise data in Merkle trees.',
  heartbeat: 'A counter that a node increments in each gossip round to show that it is running.',
  hint: 'A write stored temporarily on behalf of an unreachable replica.',
  'hint window': 'The age after which a hint may be discarded, provided that home replicas have the write.',
  'hinted handoff': 'Storing writes for an unreachable replica on another node and delivering them when it returns.',
  'home replica': 'One of the N nodes that normally store a key, as opposed to a fallback. Riak calls it a primary.',
  'hot spot': 'A node or key that receives a disproportionate share of the data or requests.',
  idempotent: 'Having the same effect whether applied once or several times.',
  incarnation:
    'A number that a node increments when it restarts or refutes a report that it is down. The higher number wins.',
  'key-value store': 'A database that stores and retrieves values by a unique key.',
  'lab time': 'The cluster’s simulated time, which you can pause, slow down and rewind.',
  'last-write-wins': 'Conflict resolution that keeps the version with the highest timestamp and discards the others.',
  linearizability:
    'Every operation appears to take effect at one instant between its request and response, as if on a single copy.',
  local_quorum: 'A consistency level that needs a majority of the replicas in the datacenter that the client contacts.',
  'lost update': 'An acknowledged change that is overwritten by a write based on an older value.',
  'LSM level': 'A tier of SSTables. Flushes write to level 0, and compaction moves data to deeper levels.',
  'LSM tree':
    'Log-structured merge tree: a storage engine that buffers writes in memory, flushes sorted files and compacts them.',
  memtable: 'The in-memory structure that holds recent writes until they are flushed to an SSTable.',
  'merge function': 'Application code that combines siblings into one value.',
  'Merkle tree':
    'A tree in which each node hashes its children. Replicas compare roots and descend only where hashes differ.',
  modulo: 'Placement by hash mod the number of nodes. Most keys move when that number changes.',
  'monotonic reads': 'A session guarantee: after reading a version, a client never reads an older one.',
  N: 'The replication factor: the number of nodes that store each key.',
  'network partition': 'A fault that splits the nodes into groups that cannot communicate.',
  PR: 'The primary read quorum: the number of home replicas that must respond to a read. Fallbacks do not count.',
  'preference list':
    'The nodes responsible for a key, found clockwise from its hash. The first N are its home replicas.',
  'primary-secondary replication':
    'One replica, the primary or leader, accepts all writes of a key and sends them to the secondaries.',
  purge: 'To remove a tombstone permanently. Riak calls this reaping.',
  PW: 'The primary write quorum: the number of home replicas that must store a write. Fallbacks do not count.',
  quorum: 'The number of replicas that must respond for a request to succeed: R for reads and W for writes.',
  R: 'The read quorum: the number of replicas that must respond to a read.',
  rack: 'A group of machines that share power or a network switch and can fail together.',
  'read repair': 'Sending the latest version to replicas that returned stale data during a read.',
  'read-modify-write': 'Updating a value by reading it, changing it in the client and writing it back.',
  'read-your-writes': 'A session guarantee: a client’s reads reflect all of its own earlier writes.',
  rebalancing: 'Moving data between nodes after a node joins or leaves.',
  replica: 'A node that stores a copy of a key, or that copy itself.',
  ring: 'The range of hash values, arranged in a circle and divided among the nodes.',
  seed: 'The number that determines a run’s random choices. The same settings, seed and commands give the same run.',
  'semantic reconciliation': 'Merging concurrent versions in the application, using the meaning of the data.',
  sibling: 'One of several concurrent versions of a key. Siblings are kept until a later write replaces them.',
  'sloppy quorum':
    'A quorum that counts fallbacks. It improves availability, but read and write quorums may not overlap.',
  SSTable: 'Sorted string table: an immutable file of records sorted by key.',
  'stale read': 'A read that misses a write that was acknowledged before the read began.',
  'sticky session': 'Routing all of a client’s requests to the same replica.',
  straggler: 'A replica that responds much more slowly than the others.',
  'strict quorum': 'A quorum that counts only home replicas. A request cannot succeed if too few are reachable.',
  suspicion: 'The state of a peer whose heartbeat is overdue but which has not been marked down.',
  'tail latency': 'The response time of the slowest requests, given as a high percentile such as the 99th (p99).',
  'three-way merge': 'Combining the changes that two versions made to their common ancestor.',
  timeout: 'The end of the time allowed for a response. It does not reveal whether the request was carried out.',
  token: 'A position on the ring. A node owns the range that ends at each of its tokens.',
  tombstone: 'A marker that records a delete, so that older copies of the value do not reappear.',
  'unknown outcome': 'The result of a write that was not acknowledged but may still take effect.',
  'vector clock':
    'A counter per actor, such as [n1:2 n4:1], that shows whether two versions are causally ordered or concurrent.',
  'virtual node': 'One of several tokens held by a physical node. Many small ranges spread data more evenly.',
  W: 'The write quorum: the number of replicas that must store a write before it succeeds.',
  'write-ahead log':
    'An append-only file that records each write before it is acknowledged, and restores the memtable after a crash.',
};

type TermName = keyof typeof DEFINITIONS;

const FORMS: Partial<Record<TermName, readonly string[]>> = {
  acknowledgement: ['acknowledged'],
  'blind write': ['blind'],
  capacity: ['capacities'],
  'causal order': ['happens-before'],
  context: ['causal context'],
  coordinator: ['coordinates', 'coordinate'],
  'dotted version vector': ['dotted clock'],
  'equal partitions': ['equal ranges'],
  flush: ['flushes'],
  'last-write-wins': ['last write wins', 'LWW'],
  linearizability: ['linearizable'],
  'Merkle tree': ['Merkle'],
  N: ['replication factor'],
  'primary-secondary replication': ['primary-secondary'],
  purge: ['purged', 'reap', 'reaped', 'reaping'],
  'read repair': ['read repaired'],
  suspicion: ['suspected', 'suspect'],
  'vector clock': ['version vector', 'version clock'],
  'virtual node': ['vnode'],
  'write-ahead log': ['WAL'],
};

const AMBIGUOUS: readonly TermName[] = ['ancestor', 'concurrent', 'confirmation', 'timeout'];

export const TERMS: readonly Term[] = (Object.keys(DEFINITIONS) as TermName[]).map((name) => ({
  name,
  definition: DEFINITIONS[name],
  forms: FORMS[name],
  isAmbiguous: AMBIGUOUS.includes(name),
}));

export const findTerm = (name: string): Term | undefined =>
  TERMS.find((term) => term.name.toLowerCase() === name.toLowerCase());
