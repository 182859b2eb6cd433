// Draws the links between nodes. Cut links are dashed red with a marker.

import type { ShownLink } from '../scene/link-lines';
import type { LinkIntent } from './link-intent';

interface NetworkLinksProps {
  readonly links: readonly ShownLink[];
  /** The link under the pointer. `intent` is what a click on it will do. */
  readonly hovered: string | undefined;
  readonly intent: LinkIntent | undefined;
  /** Links that the current drag gesture would cut. */
  readonly threatened: ReadonlySet<string>;
  readonly scale: number;
}

/** With more cut links than this, the cut markers are hidden and the lines are faded. */
const MAX_MARKERS = 18;
const MAX_DASHED = 60;
/** Among more links than this, the idle ones fade. */
const MAX_BOLD_LINKS = 15;
const ACROSS_PARTITION_OPACITY = 0.16;
/** On a link shorter than this, a marker would hide the line itself. */
const MIN_MARKED_LENGTH = 24;
const MIN_ARROW_LENGTH = 56;

export function NetworkLinks({ links, hovered, intent, threatened, scale }: NetworkLinksProps) {
  const cuts = links.filter((link) => link.cut !== 'no' && !link.crossesPartition).length;
  const marks = cuts <= MAX_MARKERS;
  const opacity = marks ? 1 : cuts <= MAX_DASHED ? 0.4 : 0.14;
  const strengthOf = ({ isIdle, colour }: ShownLink) =>
    isIdle && links.length > MAX_BOLD_LINKS ? 24 : colour ? 65 : 100;
  return (
    <g fill="none">
      {links.map((link) => (
        <g
          key={link.id}
          data-link={link.id}
          data-cut={link.cut}
          stroke={`color-mix(in srgb, ${link.colour ?? 'var(--line-strong)'} ${strengthOf(link)}%, transparent)`}
          style={{ cursor: 'pointer' }}
        >
          <LinkStroke
            link={link}
            threatened={threatened.has(link.id)}
            hovered={hovered === link.id}
            strength={link.crossesPartition ? ACROSS_PARTITION_OPACITY : opacity}
          />
          {hovered === link.id && intent !== undefined && <Arrowheads link={link} intent={intent} />}
          {marks && lengthOf(link) > MIN_ARROW_LENGTH && <OneWayArrows link={link} scale={scale} />}
          {link.cut !== 'no' &&
            ((marks && !link.crossesPartition && lengthOf(link) > MIN_MARKED_LENGTH) || hovered === link.id) && (
              <CutMark link={link} scale={scale} />
            )}
          {link.label !== undefined && <title>{link.label}</title>}
        </g>
      ))}
    </g>
  );
}

const lengthOf = ({ a, b }: ShownLink): number => Math.hypot(b.x - a.x, b.y - a.y);

interface LinkStrokeProps {
  readonly link: ShownLink;
  readonly threatened: boolean;
  readonly hovered: boolean;
  /** Opacity of a cut link, from 0 to 1. */
  readonly strength: number;
}

function LinkStroke({ link, threatened, hovered, strength }: LinkStrokeProps) {
  const { a, b, cut, mark } = link;
  const end = cut === 'forth' ? b : a;
  const cutHalf = `M${mark.x} ${mark.y}L${end.x} ${end.y}`;
  const whole = `M${a.x} ${a.y}L${b.x} ${b.y}`;
  const isChanged = link.label !== undefined && cut === 'no';
  const bad = cut === 'both' || threatened;
  return (
    <>
      <path d={whole} stroke="transparent" strokeWidth="24" />
      <path
        d={whole}
        stroke={bad ? 'var(--bad)' : hovered ? 'var(--ink-2)' : isChanged ? 'var(--field-line)' : 'inherit'}
        strokeWidth={hovered || threatened || isChanged ? 2.6 : 1.6}
        strokeDasharray={bad && (strength > 0.15 || hovered || threatened) ? '4 4' : undefined}
        strokeOpacity={bad && !hovered && !threatened ? strength : 1}
      />
      {(cut === 'forth' || cut === 'back') && !threatened && (
        <path d={cutHalf} stroke="var(--bad)" strokeWidth="1.4" strokeDasharray="4 4" />
      )}
    </>
  );
}

/** On a one-way cut, a red arrow runs up to the cut marker, and a green one beside it shows the direction that works. */
function OneWayArrows({ link: { a, b, cut, mark }, scale }: { readonly link: ShownLink; readonly scale: number }) {
  if (cut !== 'forth' && cut !== 'back') return null;
  const [from, to] = cut === 'forth' ? [a, b] : [b, a];
  const degrees = (Math.atan2(to.y - from.y, to.x - from.x) * 180) / Math.PI;
  const distanceAlongLink = ({ x, y }: ShownLink['a']) => Math.hypot(x - from.x, y - from.y) / scale;
  return (
    <g
      transform={`translate(${from.x} ${from.y}) rotate(${degrees}) scale(${scale})`}
      strokeWidth="1.6"
      pointerEvents="none"
    >
      <path d={`M0 0H${distanceAlongLink(mark) - 10}m-7 -4l7 4l-7 4`} stroke="var(--bad)" />
      <path d={`M${distanceAlongLink(to)} 12H0m7 -4l-7 4l7 4`} stroke="var(--ok)" />
    </g>
  );
}

function CutMark({ link, scale }: { readonly link: ShownLink; readonly scale: number }) {
  const { mark, a, b, cut } = link;
  const [from, to] = cut === 'back' ? [link.to, link.from] : [link.from, link.to];
  const degrees = (Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI + (cut === 'back' ? 180 : 0);
  return (
    <g
      transform={`translate(${mark.x} ${mark.y}) scale(${scale})`}
      stroke="var(--bad)"
      strokeWidth="1.5"
      strokeLinecap="round"
    >
      <title>{`${from} ${cut === 'both' ? '↔' : '→'} ${to} is cut`}</title>
      <circle r="8.5" fill="var(--stage)" />
      {cut === 'both' || lengthOf(link) > MIN_ARROW_LENGTH ? (
        <path d="M-3.4 -3.4L3.4 3.4M-3.4 3.4L3.4 -3.4" strokeWidth="2" />
      ) : (
        <path
          transform={`rotate(${degrees})`}
          d="M-5 0H1.5M-1.2 -2.8L1.6 0L-1.2 2.8M4.6 -3.8V3.8"
          strokeWidth="1.7"
          strokeLinejoin="round"
        />
      )}
    </g>
  );
}

/** Shows on hover which directions a click would affect. */
function Arrowheads({ link, intent }: { readonly link: ShownLink; readonly intent: LinkIntent }) {
  const colour = intent.act === 'heal' ? 'var(--ok)' : 'var(--bad)';
  const both = intent.act !== 'cut-one-way';
  const heads = [
    ...(both || intent.to === link.to ? [{ tip: link.b, tail: link.a }] : []),
    ...(both || intent.to === link.from ? [{ tip: link.a, tail: link.b }] : []),
  ];
  return heads.map(({ tip, tail }) => {
    const degrees = (Math.atan2(tip.y - tail.y, tip.x - tail.x) * 180) / Math.PI;
    return (
      <path
        key={`${tip.x} ${tip.y}`}
        transform={`translate(${tip.x} ${tip.y}) rotate(${degrees})`}
        d="M-9 -5L0 0L-9 5"
        stroke={colour}
        strokeWidth="2"
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    );
  });
}
