// A small drawing of the failure that each chapter starts with.
import type { ReactNode } from 'react';
import type { ChapterName } from '../../content/lessons/chapters';

const TONES = { plain: 'text-ink-2', bad: 'text-bad', warn: 'text-warn', ok: 'text-ok', accent: 'text-accent' };
type Tone = keyof typeof TONES;

const label = (x: number, y: number, text: string) => (
  <text x={x} y={y} textAnchor="middle" dominantBaseline="central" stroke="none" className="fill-current">
    {text}
  </text>
);

const node = (x: number, y: number, text: string, tone: Tone = 'plain', radius = 14) => (
  <g key={`node ${x} ${y}`} stroke="currentColor" className={TONES[tone]}>
    <circle cx={x} cy={y} r={radius} />
    {label(x, y, text)}
  </g>
);

const box = (x: number, y: number, width: number, text: string, tone: Tone = 'plain') => (
  <g key={`box ${x} ${y}`} stroke="currentColor" className={TONES[tone]}>
    <rect x={x - width / 2} y={y - 9} width={width} height={18} rx={4} />
    {label(x, y, text)}
  </g>
);

const line = (path: string, tone: Tone = 'plain', width = 1.5) => (
  <path
    key={path}
    d={path}
    stroke="currentColor"
    fill="none"
    strokeWidth={width}
    strokeDasharray={tone === 'bad' ? '4 3' : undefined}
    className={TONES[tone]}
  />
);

const DRAWINGS: Readonly<Record<ChapterName, readonly ReactNode[]>> = {
  'key-value-model': [line('M56 48H100', 'bad'), box(36, 48, 40, 'get'), node(118, 48, '✕', 'bad', 20)],
  'modulo-partitioning': [
    line('M26 44Q62 -4 98 44M62 44Q98 4 134 44M26 44Q44 22 62 44', 'accent'),
    ...[0, 1, 2, 3].map((i) => node(26 + 36 * i, 60, `n${i}`, i === 3 ? 'accent' : 'plain')),
  ],
  'consistent-hashing': [
    line('M80 14A34 34 0 1 1 46 48', 'warn', 6),
    line('M46 48A34 34 0 0 1 80 14', 'plain', 6),
    node(46, 48, '', 'warn', 8),
    node(56, 24, '', 'plain', 8),
    node(80, 14, '', 'plain', 8),
    box(83, 50, 36, '75 %', 'warn'),
  ],
  replication: [node(32, 38, '✕', 'bad'), node(80, 38, 'n2'), node(128, 38, 'n3'), box(32, 68, 36, 'cart', 'bad')],
  'quorum-overlap': [
    line('M80 22L44 72H116Z'),
    node(80, 22, '12', 'ok'),
    node(44, 72, '12', 'ok'),
    node(116, 72, '10', 'warn'),
  ],
  'cap-theorem': [
    line('M40 24V72'),
    line('M86 6L78 34L92 56L82 90', 'bad', 2),
    node(40, 24, 'n1'),
    node(40, 72, 'n2'),
    node(126, 48, 'n3'),
  ],
  'hinted-handoff': [
    line('M32 48L120 22', 'bad'),
    line('M32 48L120 74', 'accent'),
    node(32, 48, 'put'),
    node(120, 22, '✕', 'bad'),
    box(120, 74, 40, 'hint', 'warn'),
  ],
  'vector-clocks': [
    line('M42 68L80 26L118 68'),
    box(80, 24, 56, 'X:1 Y:0'),
    box(42, 70, 56, 'X:2 Y:0', 'warn'),
    box(118, 70, 56, 'X:1 Y:1', 'warn'),
  ],
  'merging-carts': [
    line('M36 24L80 70L114 24'),
    box(36, 24, 40, 'pen'),
    box(114, 24, 68, 'pen, book'),
    box(80, 72, 76, 'pen, book?', 'warn'),
  ],
  'failure-detection': [
    line('M36 24V72'),
    line('M36 24L122 48L36 72', 'bad'),
    node(36, 24, 'n1'),
    node(36, 72, 'n2'),
    node(122, 48, '?', 'warn', 18),
  ],
  'merkle-trees': [
    line('M80 16L44 48M26 80L44 48L62 80M116 48L134 80'),
    line('M80 16L116 48L98 80', 'warn'),
    box(80, 16, 24, '≠', 'warn'),
    box(116, 48, 24, '≠', 'warn'),
    box(98, 80, 24, '≠', 'warn'),
    box(44, 48, 24, '=', 'ok'),
    ...[26, 62, 134].map((x) => box(x, 80, 24, '=', 'ok')),
  ],
  'write-path': [
    line('M12 46H148'),
    box(80, 24, 84, 'memory ✕', 'bad'),
    box(42, 70, 44, 'log', 'ok'),
    box(110, 70, 64, 'SSTable', 'ok'),
  ],
  'whole-design': [
    line('M80 16A32 32 0 1 1 79.9 16', 'plain', 3),
    node(80, 16, '', 'accent', 9),
    node(108, 64, '✕', 'bad', 11),
    node(52, 64, '', 'accent', 9),
    box(24, 24, 40, 'N R W'),
    box(134, 24, 42, 'score', 'ok'),
  ],
};

export function ChapterPicture({ name }: { readonly name: ChapterName }) {
  return (
    <svg
      aria-hidden
      viewBox="0 0 160 96"
      strokeWidth={1.5}
      className="w-28 shrink-0 rounded-lg bg-stage fill-panel text-[11px] font-semibold sm:w-40"
    >
      {DRAWINGS[name]}
    </svg>
  );
}
