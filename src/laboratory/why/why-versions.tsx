// The Overview's version graph as it was at the moment of an answer, wherever the playhead is.
import { useMemo } from 'react';
import { labTime } from '#base/ids.ts';
import { findWholeValue } from '#simulator/lab/inspection/whole-values.ts';
import type { Answer } from '#simulator/trace/why/answer.ts';
import { lazyComponent } from '../browser/lazy-component';
import { useLab } from '../context/lab-context';
import { NO_PARTS } from '../guidance/parts';
import { shownKeyOf } from '../views/versions/shown-key';
import { type FollowedKey, versionsModel } from '../views/versions/versions-model';

const FollowedFigure = lazyComponent(async () => (await import('../views/versions/versions-figure')).FollowedFigure);

export function WhyVersions({ answer }: { readonly answer: Answer }) {
  const lab = useLab();
  const followed = useMemo((): FollowedKey => {
    // A write can be discarded long after its response.
    const { key, rows } = answer;
    const at = labTime(Math.max(answer.at, ...rows.flatMap(({ clauses }) => clauses.map((clause) => clause.at))));
    const view = lab.trace.copyAtIndex(lab.trace.indexAfter(at));
    return {
      ...versionsModel({ view, at, settings: lab.config, selection: {} }, key, {}),
      wholeValueOf: ({ value }) => value && (findWholeValue(lab, key, value, undefined) ?? value),
    };
  }, [lab, answer]);

  return (
    <div className="h-[19em] min-h-64 w-[25em] max-w-full shrink-0 rounded-lg border border-line">
      <FollowedFigure name={answer.key} followed={shownKeyOf(followed, NO_PARTS)} isExplained />
    </div>
  );
}
