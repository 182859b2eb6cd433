// Live validation of the settings form: shows the errors, or a summary of the resulting cluster.

import type { SettingsCheck } from '#simulator/lab/settings/validate-settings.ts';
import { ScrollRegion } from '../components/scroll-region';
import { summarizeSettings } from '../format/settings-summary';
import { withFormLabels } from './validation-text';

interface ValidationSummaryProps {
  readonly check: SettingsCheck;
  /** The error from the last attempt to create the cluster, or a complaint about the seed. */
  readonly problem: string | undefined;
}

export function ValidationSummary({ check, problem }: ValidationSummaryProps) {
  if (problem !== undefined) return <ErrorList role="alert" error={problem} />;
  if (!check.accepted) return <ErrorList role="status" error={withFormLabels(check.problems)} />;
  const { quorum, mode, nodes } = summarizeSettings(check.settings);
  return (
    <p role="status" className="basis-full text-ink-2">
      Resulting cluster: <b className="font-semibold text-ink">{quorum}</b> · {mode} · {nodes}
    </p>
  );
}

/** Scrolls, also by keyboard, so that many errors cannot push the form off screen. */
const ErrorList = ({ role, error }: { readonly role: 'alert' | 'status'; readonly error: string }) => (
  <ScrollRegion
    label="Invalid settings"
    className="max-h-24 min-w-0 basis-full overflow-auto break-words text-bad max-sm:max-h-20"
  >
    <span role={role}>{error}</span>
  </ScrollRegion>
);
