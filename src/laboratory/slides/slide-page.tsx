// One printed slide. Its size depends only on the paper's width, so it fits any paper in either orientation.

import { countOf } from '#base/text/count-of.ts';
import { useLab } from '../context/lab-context';
import { summarizeSettings } from '../format/settings-summary';
import { SANS_FONT } from '../image-export/portable-text';
import { datacenterNames } from '../selectors/datacenters';
import type { Slide } from './slide-plan';

interface SlidePageProps {
  readonly slide: Slide;
  /** The object URL of the picture. A title page has none. */
  readonly url: string | undefined;
  readonly runName: string;
  readonly headline: string;
  readonly number: number;
}

/** A little wider than 16:9, so that rounding cannot push a slide's last line onto another page. */
const FRAME_CLASS = 'flex aspect-[1.79] min-h-0 flex-col overflow-hidden px-[3cqw] py-[1.3cqw] wrap-anywhere';

export function SlidePage({ slide, url, runName, headline, number }: SlidePageProps) {
  return (
    <section
      data-slide={slide.kind}
      style={{ fontFamily: SANS_FONT }}
      className="paper @container hidden not-last:break-after-page print:block"
    >
      {slide.kind === 'title' ? (
        <div className={`${FRAME_CLASS} justify-center gap-[2cqw] text-center`}>
          <h2 className="text-[4.6cqw] leading-tight font-semibold text-balance">{slide.text}</h2>
          <ClusterDescription />
        </div>
      ) : (
        <div className={FRAME_CLASS}>
          <p className="shrink-0 pb-[0.5cqw] text-[2.3cqw] leading-tight font-semibold">{headline}</p>
          <img src={url} alt="" className="min-h-0 w-full flex-1 object-contain" />
          <h2 className="flex min-h-[5cqw] shrink-0 items-center justify-center text-center text-[2cqw] leading-tight text-balance">
            {slide.text}
          </h2>
          <p className="flex shrink-0 justify-between text-[1.2cqw] text-ink-2">
            <span className="truncate">{runName}</span> {number}
          </p>
        </div>
      )}
    </section>
  );
}

/** With regions, a consistency level takes the place of R and W. */
function ClusterDescription() {
  const { config } = useLab();
  const { nodes, mode } = summarizeSettings(config);
  const regions = datacenterNames(config).length;

  return (
    <div className="text-[2.1cqw] text-ink-2">
      <p>
        A key-value store with {nodes}
        {regions > 1 && ` in ${regions} regions`} and {countOf(config.n, 'replica')} per key ({mode})
      </p>
      {regions < 2 && (
        <p>
          Default quorums: W={countOf(config.w, 'node')} for a write, and R={config.r} for a read
        </p>
      )}
    </div>
  );
}
