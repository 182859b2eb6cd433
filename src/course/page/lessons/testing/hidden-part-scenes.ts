// Lesson steps that show the parts which a lesson can hide, and how a test recognizes each part.
import type { DiagramPart } from '#laboratory/guidance/parts.ts';

/** A text that the part shows, or a selector for its shapes. */
type Sign = RegExp | string;

/** `spoken` is what a screen reader says of the part. Parts that are only colours or shapes have `undefined`. */
export type PartSigns = readonly [part: DiagramPart, drawn: Sign, spoken: RegExp | undefined];

export interface PartScene {
  readonly title: string;
  /** The diagram, as the manual's table of parts names it. */
  readonly diagram: string;
  readonly lesson: object;
  readonly step: object;
  readonly parts: readonly PartSigns[];
}

const idle = { whenIdle: true };
const put = (key: string, value: unknown, client = 'phone', via = 'n1') => ({ put: [key, value], client, via });
const get = (key: string, client = 'laptop', via = 'n1') => ({ get: key, client, via });

const FORK = [
  put('meeting', { day: 'Mon', room: 'A' }),
  get('meeting'),
  put('meeting', { day: 'Tue', room: 'A' }),
  put('meeting', { day: 'Mon', room: 'B' }, 'laptop', 'n2'),
  idle,
];
const versions = (...hide: DiagramPart[]) => ({ stage: 'versions', key: 'meeting', hide: ['headline', ...hide] });

const VERSIONS: readonly PartScene[] = [
  {
    title: 'two siblings',
    diagram: 'versions',
    lesson: { config: { nodes: 3 } },
    step: { do: FORK, show: versions('details', 'lanes') },
    parts: [
      ['version', /Mon|Tue/, /Mon|Tue/],
      ['sibling', /Tue|sibling/, /Tue|concurrent/],
      ['next-put', /To replace them/, /To replace them/],
      ['label', /D\d/, /D\d/],
      ['clock', /n1:\d/, /n1:\d/],
      ['graph', /Mon|Tue/, /Mon|Tue/],
      ['change', '[data-differs]', /Changes/],
      ['status', /sibling|replaced/, /sibling|replaced|concurrent/],
      ['ancestry', /D1/, /D1/],
    ],
  },
  {
    title: 'the explanations of two siblings',
    diagram: 'versions',
    lesson: { config: { nodes: 3 } },
    step: { do: FORK, show: versions() },
    parts: [
      ['lanes', /Stored D2/, /Stored D2/],
      ['details', /neither descends/, /neither descends/],
      ['comparison', /are concurrent/, /are concurrent/],
      ['causes', /acknowledged by/, /acknowledged by/],
    ],
  },
  {
    title: 'a merge',
    diagram: 'versions',
    lesson: { config: { nodes: 3, conflicts: 'merge' } },
    step: { do: [...FORK, get('meeting')], show: versions('details', 'lanes') },
    parts: [['merge', /merged by|ancestor/, /merged by|ancestor/]],
  },
  {
    title: 'a delete under last-write-wins',
    diagram: 'versions',
    lesson: { config: { nodes: 3, conflicts: 'last-write-wins' } },
    step: {
      do: [
        { setClock: ['n3', { offsetMs: 5000 }] },
        put('meeting', 'Mon'),
        { delete: 'meeting', client: 'phone', via: 'n1' },
        idle,
      ],
      show: versions('details', 'lanes'),
    },
    parts: [
      ['current', /D2/, /D2|2 versions/],
      ['tombstone', /deleted/, /deleted/],
      ['timestamp', /timestamp/i, /timestamp/i],
      ['wall-clocks', /5 s ahead/, /5 s ahead/],
    ],
  },
];

const gossip = (until: string, ...hide: DiagramPart[]) => ({
  setup: [{ runFor: 2100 }, { kill: 'n4' }],
  do: [{ until }],
  show: { stage: 'gossip', node: 'n4', hide: ['headline', 'caption', ...hide] },
});
const FOUR_NODES = { config: { nodes: 4, antiEntropy: false } };

const GOSSIP: readonly PartScene[] = [
  {
    title: 'a round of gossip',
    diagram: 'gossip',
    lesson: FOUR_NODES,
    step: gossip("MessageSent(type = 'Gossip').count > 1", 'plot', 'detector'),
    parts: [
      ['heartbeat', /n\d \d|heartbeat/, /heartbeat \d|no heartbeat| at \d/],
      ['silence', /silent/, /silent|increased/],
      ['of:n1', '[data-observer=n2][data-subject=n1]', /n1 in n2’s|n1 at \d/],
      ['by:n1', '[data-observer=n1][data-subject=n2]', /n2 in n1’s|n1 considers/],
      ['exchange', /gossip/, /Message from/],
      ['node:n1', /n1/, /n1’s table|n1 in|n1 at/],
      ['network', '[data-node]', /Heartbeat tables/],
    ],
  },
  {
    title: 'a suspicion',
    diagram: 'gossip',
    lesson: FOUR_NODES,
    step: gossip('NodeSuspected'),
    parts: [
      ['suspected', /suspect/i, /suspect/i],
      ['confirmation', /reply/, /Message from/],
      ['matrix', /silent for/, /’s table/],
      ['plot', /over time/, /over time|Heartbeat of/],
      ['detector', /How n1 decides/, /How n1 decides/],
    ],
  },
  {
    title: 'a verdict',
    diagram: 'gossip',
    lesson: FOUR_NODES,
    step: gossip('NodeDeclaredDown'),
    parts: [['down', /marked|confirm/i, /marked|confirm|, down/i]],
  },
  {
    title: 'the matrix',
    diagram: 'gossip',
    lesson: FOUR_NODES,
    step: gossip("MessageSent(type = 'Gossip').count > 1", 'plot', 'detector', 'network'),
    parts: [
      ['row:n1', '[data-observer=n1]', /n1’s table/],
      ['silence', / ago/, / ago/],
      ['of:n1', '[data-observer=n2][data-subject=n1]', /n1 in n2’s/],
    ],
  },
];

const MERKLE: readonly PartScene[] = [
  {
    title: 'a round of anti-entropy',
    diagram: 'merkle',
    lesson: { config: { nodes: 3, placement: 'equal-partitions', merkleBuckets: 4, hintedHandoff: false } },
    step: {
      setup: [
        { repeat: 12, do: [{ begin: { put: ['item {i}', 'In stock.'] } }] },
        idle,
        { kill: 'n3' },
        put('item 8', 'Sold out.'),
        idle,
        { start: 'n3' },
      ],
      do: [{ until: 'BucketsExchanged' }],
      show: { stage: 'merkle', node: 'n3', key: 'item 8', hide: ['caption'] },
    },
    parts: [
      ['tree', '[data-hash]', /root|both have/],
      ['root', '[data-hash="1"]', /root/],
      ['bucket', /Bucket 0/, /bucket [01]:/],
      ['differing', '[data-state=differs]', /: differs|roots differ/],
      ['skipped', /skipped/, /matches|skipped/],
      ['keys', /item 8/, /item 8/],
      ['cost', /Full copy/, /Full copy/],
      ['difference-count', /1 key/, /\b1 key/],
      ['bucket-numbers', /Bucket 0/, /buckets? 0/i],
    ],
  },
];

const LONG = 'euros, including tax and delivery within two working days';
const SMALL_MEMTABLE = { config: { nodes: 1, n: 1, r: 1, w: 1, memtableBytes: 256 } };
const fill = (count: number) => ({ repeat: count, do: [put('item-{i}', `{i} ${LONG}`)] });
const storage = (key: string, ...hide: DiagramPart[]) => ({
  stage: 'storage',
  node: 'n1',
  key,
  hide: ['headline', 'caption', ...hide],
});

const UNTIL_COMPACTION = Array.from({ length: 40 }, (_, i) => [
  put(`item-${i}`, LONG),
  { stopIf: 'CompactionEnded' },
]).flat();

const STORAGE: readonly PartScene[] = [
  {
    title: 'a read',
    diagram: 'storage',
    lesson: SMALL_MEMTABLE,
    step: {
      setup: [
        put('mug', '10 €'),
        fill(2),
        put('mug', '12 €'),
        fill(2),
        put('tea', '3 €'),
        { delete: 'tea', client: 'phone' },
      ],
      do: [get('mug')],
      show: storage('mug'),
    },
    parts: [
      ['log', /Write-ahead log/, /write-ahead log/i],
      ['memtable', /Memtable/, /memtable/i],
      ['table', /SSTable \d|no SSTables/, /SSTable \d|no SSTables/],
      ['level:0', /Level 0|SSTable \d/, /Level 0|SSTable \d/],
      ['legend', /Bar:/, /Bar:/],
      ['tombstone', /tombstone/, /tombstone/],
      ['key', /mug 1\d €/, /mug \(sequence|1\d €/],
      ['entries', /euros/, /euros/],
      ['table-entries', /D1 1 euros/, /D1 1 euros/],
      ['metadata', /metadata/, /metadata/],
      ['range', '[data-part=range]', undefined],
      ['disk', /SSTable \d/, /SSTable \d/],
      ['read', /Found|get “mug”/, /Found|get “mug”/],
      ['shadowed', /shadowed/i, /shadowed/i],
    ],
  },
  {
    title: 'a false positive',
    diagram: 'storage',
    lesson: { config: { ...SMALL_MEMTABLE.config, memtableBytes: 512 } },
    step: {
      setup: [
        {
          repeat: 11,
          do: [
            put('cart {i}', 'In this cart are {i} pens, a bottle of ink, and paper for letters.'),
            put('user {i}', 'This user has written {i} letters and waits for the answers.'),
          ],
        },
      ],
      do: [get('order 157')],
      show: storage('order 157'),
    },
    parts: [
      ['false-positive', /false positive|“maybe”/i, /false positive|“maybe”/i],
      ['bloom', /Bit \d/, /Tested/],
      ['filter', '[data-filter]', /Bloom filters|“absent”/],
      ['numbers', /SSTable 8|block \d/, /SSTable 8|block \d/],
    ],
  },
  {
    title: 'a read that ends in the newest table',
    diagram: 'storage',
    lesson: SMALL_MEMTABLE,
    step: { setup: [fill(9)], do: [get('item-5')], show: storage('item-5') },
    parts: [['unsearched', /SSTable 4/, /SSTable 4/]],
  },
  {
    title: 'a compaction',
    diagram: 'storage',
    lesson: SMALL_MEMTABLE,
    step: { do: UNTIL_COMPACTION, show: storage('item-1') },
    parts: [['compaction', '[data-compaction]', /New SSTable|new SSTables/]],
  },
];

const REQUESTS = {
  setup: [put('cart', 'pen'), { runFor: 100 }],
  do: [put('cart', 'ink'), { ...get('cart'), as: 'seen' }, idle],
};

const PANELS: readonly PartScene[] = [
  {
    title: 'keys that moved',
    diagram: 'keys',
    lesson: { config: { nodes: 2, n: 1, r: 1, w: 1, placement: 'modulo' } },
    step: {
      setup: ['bag', 'cup', 'mug', 'pen', 'tea'].map((key) => put(key, 1)),
      do: [{ addNode: { id: 'n3' } }, idle],
      show: { stage: 'keys', key: 'mug', hide: ['caption'] },
    },
    parts: [
      ['key', /mug/, /mug/],
      ['hash', /…\d/, /hash/],
      ['moved', '[data-key].bg-accent', /moved/],
      ['node:n1', /n1|mug/, /n1, |mug/],
    ],
  },
  {
    title: 'three requests',
    diagram: 'history',
    lesson: { config: { nodes: 3 } },
    step: { ...REQUESTS, show: { stage: 'history', hide: ['caption'] } },
    parts: [
      ['read', /get cart/, /get cart/],
      ['write', /put cart/, /put cart/],
      ['outcome', /ok ·|returns/, /ok ·|returns/],
      ['earlier', /pen/, /pen/],
    ],
  },
  {
    title: 'a read repair',
    diagram: 'waterfall',
    lesson: { config: { nodes: 3, hintedHandoff: false, antiEntropy: false } },
    step: {
      setup: [{ kill: 'n3' }, put('cart', 'pen'), idle, { start: 'n3' }],
      do: [{ ...get('cart'), r: 1, as: 'seen' }, idle],
      show: { stage: 'waterfall', request: 'seen', hide: ['caption'] },
    },
    parts: [
      ['late', /late|read repair/, /late|read repair/],
      ['node:n2', /n2/, /to n2|n2 to/],
    ],
  },
  {
    title: 'a put in Messages',
    diagram: 'any',
    lesson: { config: { nodes: 3 } },
    step: { do: [put('cart', 'pen')], show: { stage: 'messages', key: 'cart' } },
    parts: [
      ['node:n3', /n3/, /to n3|n3 to|n3:/],
      ['headline', /succeeded/, /succeeded/],
    ],
  },
  {
    title: 'two clusters',
    diagram: 'any',
    lesson: { config: { nodes: 3 }, here: 'Strict', beside: [{ title: 'Lax', config: { w: 1 } }] },
    step: { do: [put('cart', 'pen')], show: { stage: 'history' } },
    parts: [['beside', /Lax|W=1/, /Lax|W=1/]],
  },
  {
    title: 'a load with faults',
    diagram: 'traffic',
    lesson: { config: { nodes: 3, r: 1, w: 1 } },
    step: {
      do: [
        { startLoad: { perSecond: 20, reads: 0.5, keys: 2, untilStopped: true } },
        { partition: [['n1']] },
        { runFor: 1500 },
        { wipe: 'n1' },
        { runFor: 500 },
        { stopLoad: true },
      ],
      show: { stage: 'traffic', hide: ['caption', 'headline'] },
    },
    parts: [
      ['totals', /whole run/, /whole run/],
      ['stale', /\d stale|stale read/, /\d stale|Unanswered Stale reads/],
      ['siblings', /siblings/, /siblings/],
      ['lost', /\d lost|lost write/, /\d lost|siblings Lost writes/],
    ],
  },
];

const TOKENS = {
  nodes: [4, 15, 26, 36, 47].map((token, i) => ({ id: `n${i + 1}`, tokens: [token] })),
  tokenRange: [0, 63],
  keyTokens: { cart: 60 },
};
const NO_REPAIRS = { hintedHandoff: false, readRepair: false, antiEntropy: false };
const ring = (...hide: DiagramPart[]) => ({ stage: 'ring', key: 'cart', hide: ['caption', ...hide] });

const QUESTION = {
  question: 'Does the get succeed?',
  answers: [
    { answer: 'Yes', if: 'true' },
    { answer: 'No', if: 'false' },
  ],
  because: 'All nodes are up.',
};

const RING: readonly PartScene[] = [
  {
    title: 'a ring with numbered positions',
    diagram: 'ring',
    lesson: { config: TOKENS },
    step: { do: [put('cart', 'pen'), idle], show: ring() },
    parts: [
      ['key', /cart 60|1st/, /[kK]ey “cart”|in order/],
      ['token', /n\d at \d/, /n\d at \d/],
      ['wrap', /63 \| 0/, /0 to 63/],
      ['preference-list', /1st/, /in order/],
      ['ranges', '[data-band]', /Ring of|Tokens/],
      ['owners', '[data-band] > [fill*="--node-"]', undefined],
      ['hash', /60/, /60/],
    ],
  },
  {
    title: 'the ring beside the network',
    diagram: 'ring',
    lesson: { config: { nodes: 4 } },
    step: { do: [put('cart', 'pen'), idle], show: ring() },
    parts: [
      ['preference-list', /1st/, /finds n\d|1st|first replica/],
      ['ranges', /Where cart is stored/, /hash ring/i],
      ['replica', /n1 \w* ?pen/, /Values on/],
      ['role', /coordinator|replica pen/, /: coordinator|: replica/],
      ['request', /phone/, /phone/],
      ['node:n4', '[data-node=n4]', /n4: /],
    ],
  },
  {
    title: 'a ring during a question',
    diagram: 'ring',
    lesson: { config: { nodes: 4 } },
    step: { setup: [put('cart', 'pen'), idle], ask: QUESTION, do: [get('cart')], show: ring() },
    parts: [
      ['key', /cart/, /cart/],
      ['preference-list', /1st/, /finds n\d|1st|first replica/],
    ],
  },
  {
    title: 'a network with a read that nobody waits for',
    diagram: 'ring',
    lesson: { config: { nodes: 3 } },
    step: { setup: [put('cart', 'pen'), idle], do: [{ ...get('cart'), r: 1 }], show: ring('ranges') },
    parts: [['late', /\bread\b/, undefined]],
  },
  {
    title: 'a ring by remainders',
    diagram: 'ring',
    lesson: { config: { nodes: 4, n: 1, r: 1, w: 1, placement: 'modulo' } },
    step: { do: [put('cart', 'pen'), idle], show: ring() },
    parts: [
      ['remainder', /hash mod 4/, /hash mod 4/],
      ['slots', '[data-selected-key]', /Ring of/],
    ],
  },
  {
    title: 'a network with a hint',
    diagram: 'ring',
    lesson: { config: { nodes: 4, antiEntropy: false } },
    step: { setup: [{ kill: 'n3' }], do: [put('cart', 'pen', 'phone', 'n2'), { runFor: 9000 }], show: ring('ranges') },
    parts: [
      ['hint', /hint|fallback/, /hint|fallback/],
      ['gossip', /gossip/, /marked down/],
    ],
  },
  {
    title: 'a network with a stale replica',
    diagram: 'ring',
    lesson: { config: { nodes: 3, ...NO_REPAIRS } },
    step: {
      setup: [put('cart', 'pen'), idle, { partition: [['n3']] }],
      do: [put('cart', 'ink'), idle, { ...get('cart', 'laptop', 'n3'), r: 1 }, idle],
      show: { ...ring('ranges'), highlight: ['quorum'] },
    },
    parts: [
      ['stale', /pen stale/, /Values on n3/],
      ['status', /stale/, /stale/],
      ['quorum', /quorum|R=1/, /quorum|R=1/],
      ['sides', /works|fails/, /works|fails/],
      ['side-name', /Side A/, /Side A/],
    ],
  },
  {
    title: 'a network with a read repair',
    diagram: 'ring',
    lesson: { config: { nodes: 3, hintedHandoff: false, antiEntropy: false } },
    step: {
      setup: [{ kill: 'n3' }, put('cart', 'pen'), idle, { start: 'n3' }],
      do: [{ ...get('cart'), r: 3 }, idle],
      show: { ...ring('ranges'), highlight: ['copies'] },
    },
    parts: [
      ['message', /read repair/, undefined],
      ['repair-name', /read repair/, undefined],
    ],
  },
  {
    title: 'a network with two datacenters',
    diagram: 'ring',
    lesson: {
      config: {
        nodes: ['us', 'us', 'eu', 'eu'].map((dc, i) => ({ id: `n${i + 1}`, dc })),
        replicasPerDc: { us: 2, eu: 2 },
      },
    },
    step: { do: [put('cart', 'pen'), idle], show: ring('ranges') },
    parts: [['datacenter', /\b(us|eu)\b/, /\b(us|eu)\b/]],
  },
  {
    title: 'a ring that a node joins',
    diagram: 'ring',
    lesson: { config: { ...TOKENS, n: 1, r: 1, w: 1 } },
    step: {
      setup: [{ repeat: 30, do: [{ begin: { put: ['item-{i}', '{i}'] } }] }, idle],
      do: [{ addNode: { id: 'n6', tokens: [58] } }, idle],
      show: { stage: 'ring', panels: ['transfers'], hide: ['caption'] },
    },
    parts: [['from:n1', '[data-transfer]', /from n1 to/]],
  },
];

export const PART_SCENES: readonly PartScene[] = [...RING, ...VERSIONS, ...GOSSIP, ...MERKLE, ...STORAGE, ...PANELS];
