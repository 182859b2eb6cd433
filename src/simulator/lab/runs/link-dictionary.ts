// The preset deflate dictionary for share links (RFC 1951, section 2; zlib's deflateSetDictionary). It is part of link
// format version 1 and must never change, because existing links depend on it. The most common strings come last, where
// back-references are shortest.
import { utf8 } from '#base/bytes.ts';

const SETTINGS = [
  '{"name":"","settings":{"nodes":[{"id":"n1","capacity":1},{"id":"n2","capacity":2,"rack":"a"}],"n":5,"r":1,"w":3',
  '"consistency":"cp","consistency":"ca","replication":"primary-secondary","placement":"modulo"',
  '"placement":"consistent-hash","placement":"equal-partitions","tokensPerNode":1,"partitions":16',
  '"conflicts":"last-write-wins","conflicts":"merge","versioning":"plain","clockLimit":',
  '"readRepair":false,"antiEntropy":false,"hintedHandoff":false,"tombstoneReap":"grace-only","gossipIntervalMs":',
  '"fanout":1,"suspectAfterMs":2000,"confirmations":1,"hintWindowMs":60000,"hintLimit":100,"tombstoneGraceMs":60000',
  '"antiEntropyIntervalMs":1000,"merkleBuckets":16,"replicaTimeoutMs":200,"requestTimeoutMs":2000',
  '"link":{"latency":{"minMs":5,"maxMs":15},"loss":0,"duplicate":0},"disk":{"minMs":1,"maxMs":1}',
  '"durability":"relaxed","compaction":"size-tiered","compression":"snappy","memtableBytes":1024,"cacheBytes":0',
];

const RARE = [
  '{"kind":"ImportDisk","node":"n3","zip":"UEsDB',
  '{"kind":"FlipBit","node":"n3","store":"wal"}},"store":"manifest"}},"store":"sst"}}',
  '{"kind":"SetDisk","node":"n3","latency":{"minMs":1,"maxMs":1}}},{"kind":"SetClock","node":"n3","offsetMs":-2000,"driftPpm":0}}',
  '{"kind":"AddNode","member":{"id":"n6","capacity":1},"seed":"n1","replaces":"n3"}},{"kind":"RemoveNode","node":"n3"}}',
  '{"kind":"SetLink","links":[{"from":"n1","to":"n2"}],"settings":{"latency":{"minMs":5,"maxMs":15},"loss":0.2,"duplicate":0}}}',
  '{"kind":"PauseNode","node":"n3"}},{"kind":"ResumeNode","node":"n3"}},{"kind":"Wipe","node":"n3"}}',
  '"value":{"type":"bytes","bytes":"","value":{"type":"string","text":"left","right","hello","true,false,null',
  '"context":[{"actor":"n1.1","counter":1,"timeMs":0}],"client":"phone","client":"laptop","meanwhile":true',
  '"op":"delete","context":"known"}}},"cart:bob","user:1","session:9"',
];

const COMMON = [
  '"seed":1,"until":60000000,"trace":"0123456789abcdef","shown":{"at":12000000,"index":1000',
  '"key":"cart:alice","node":"n1","request":"r1","tab":"gossip"},"tab":"merkle"},"tab":"storage"},"tab":"events"}',
  '"tab":"versions"},"commands":[{"at":0,"command":{"kind":"Heal","links":[{"from":"n1","to":"n2"},{"from":"n1","to":"n3"}',
  '{"from":"n1","to":"n4"},{"from":"n1","to":"n5"},{"from":"n2","to":"n1"},{"from":"n2","to":"n3"},{"from":"n2","to":"n4"}',
  '{"from":"n2","to":"n5"},{"from":"n3","to":"n1"},{"from":"n3","to":"n2"},{"from":"n3","to":"n4"},{"from":"n3","to":"n5"}',
  '{"from":"n4","to":"n1"},{"from":"n4","to":"n2"},{"from":"n4","to":"n3"},{"from":"n4","to":"n5"},{"from":"n5","to":"n1"}',
  '{"from":"n5","to":"n2"},{"from":"n5","to":"n3"},{"from":"n5","to":"n4"}]}},{"at":0,"command":{"kind":"Cut","links":[',
  '{"from":"n1","to":"n2"},{"from":"n2","to":"n1"}]}},{"at":1000000,"command":{"kind":"Kill","node":"n3"}}',
  '{"at":1000000,"command":{"kind":"Start","node":"n3"}},{"at":0,"command":{"kind":"Request","request":{"request":"r1"',
  '"key":"cart:alice","op":"put","value":{"type":"json","json":["pen","ink","cup"]},"context":{"answer":"r1"}},"via":"n1"}}',
  '{"at":1000000,"command":{"kind":"Request","request":{"request":"r2","key":"cart:alice","op":"get"}}}',
];

export const LINK_DICTIONARY = utf8([...SETTINGS, ...RARE, ...COMMON].join(','));
