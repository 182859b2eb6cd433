// Links a chapter to the ready comparison that measures its trade-off.

import { EXPERIMENTS } from '../../../../analysis/comparison/experiments';
import type { Chapter } from '../../../../course/content/lessons/chapters';
import { experimentRoute } from '../../../state/routes';

export function ExperimentLink({ chapter: { experiment } }: { readonly chapter: Chapter }) {
  if (experiment === undefined) return null;
  return (
    <a
      href={experimentRoute(experiment)}
      className="underline decoration-line-strong underline-offset-2 hover:text-ink"
    >
      Experiment: {EXPERIMENTS.get(experiment)?.title}
    </a>
  );
}
