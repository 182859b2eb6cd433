// A comparison in another page's frame. Its designs open in the full page, in a new tab.

import { type ReactNode, useState } from 'react';
import { LabError } from '#base/lab-error.ts';
import { toast } from '#laboratory/browser/toast.ts';
import { ComparisonView } from '#laboratory/compare/comparison-view.tsx';
import { LongComparison } from '#laboratory/compare/long-comparison.tsx';
import { useResults } from '#laboratory/compare/use-results.ts';
import { runLink } from '#laboratory/sharing/run-names-and-links.ts';
import { type Comparison, parseComparison } from '#simulator/analysis/comparison/comparison.ts';
import { linkedComparisonText } from '#simulator/analysis/comparison/experiments.ts';
import type { Run } from '#simulator/lab/runs/run-file.ts';

/** Returns the content for a link to a comparison. Throws a LabError. */
export function embedComparison(hash: string, link: ReactNode): ReactNode {
  const text = linkedComparisonText(hash);
  if (text === undefined) throw new LabError('bad-link', 'The URL has no comparison. Copy the embed code from Share.');

  const comparison = parseComparison(text);
  return (
    <LongComparison comparison={comparison}>
      <EmbeddedComparison initial={comparison} link={link} />
    </LongComparison>
  );
}

function EmbeddedComparison({ initial, link }: { readonly initial: Comparison; readonly link: ReactNode }) {
  const [comparison, setComparison] = useState(initial);
  const results = useResults(comparison);
  return (
    <div className="embed">
      <ComparisonView comparison={comparison} results={results} onChange={setComparison} onOpenRun={openInNewTab}>
        {link}
      </ComparisonView>
    </div>
  );
}

function openInNewTab(run: Run): void {
  const { address, note = '' } = runLink(run);
  if (address === undefined) toast.error(note);
  else window.open(address, '_blank', 'noopener');
}
