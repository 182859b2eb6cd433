// Shares a comparison as a link, an embed or a file, and its results as a picture or CSV.
import {
  type Comparison,
  LINK_PARAMETER,
  seedsOf,
  serialiseComparison,
} from '#simulator/analysis/comparison/comparison.ts';
import { summarise } from '#simulator/analysis/comparison/report.ts';
import { comparisonCsv } from '#simulator/interop/exporters/comparison-csv.ts';
import { encodeLinkParameter } from '#simulator/lab/runs/run-link.ts';
import { saveTextFile } from '../browser/text-files';
import { Button } from '../components/button';
import { DialogFrame } from '../components/dialog-frame';
import { SaveImageButtons } from '../image-export/save-image-buttons';
import { embedCode } from '../sharing/embed-form';
import { LinkField } from '../sharing/link-field';
import { buildShareLink, type RunLink } from '../sharing/run-names-and-links';
import type { Results } from './use-results';

interface ShareComparisonDialogProps {
  readonly comparison: Comparison;
  readonly results: Results;
  readonly onClose: () => void;
}

/** An embed is tall enough to show every row without scrolling. */
const EMBED_PX = { frame: 210, row: 200 };

const comparisonLink = (comparison: Comparison): RunLink =>
  buildShareLink(() => encodeLinkParameter(LINK_PARAMETER, serialiseComparison(comparison), 'comparison'));

export function ShareComparisonDialog({ comparison, results, onClose }: ShareComparisonDialogProps) {
  const { title = 'comparison' } = comparison;
  const link = comparisonLink(comparison);
  const heightPx = EMBED_PX.frame + EMBED_PX.row * comparison.designs.length;
  const isFinished = results.status === 'finished';
  const saveCsv = () =>
    saveTextFile(comparisonCsv(summarise(comparison, results.rows), seedsOf(comparison)), title, 'csv');

  return (
    <DialogFrame
      title="Share this comparison"
      description="A link, an embed or a file runs the designs again, with the same results."
      onClose={onClose}
    >
      <div className="space-y-4">
        <LinkField {...link} />
        <LinkField
          label="Embed code"
          address={link.address && embedCode({ link: link.address, title, theme: 'system', heightPx })}
          note={undefined}
        />
        <Button onClick={() => saveTextFile(serialiseComparison(comparison), title, 'json')}>Save as a file</Button>
        <fieldset disabled={!isFinished}>
          <legend className="mb-1">
            Save the picture or the figures{!isFinished && ', once every design has run'}
          </legend>
          <SaveImageButtons diagram="comparison" name="comparison" />
          <Button className="ml-2" onClick={saveCsv}>
            CSV
          </Button>
        </fieldset>
      </div>
    </DialogFrame>
  );
}
