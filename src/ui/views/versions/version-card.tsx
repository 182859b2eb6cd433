// The version that the user selected: its whole value, what it replaced, and what became of it.
import type { VersionNode } from '../../../trace/views/views';
import { WholeValue } from '../../components/whole-value';
import { useViewSelector } from '../../context/lab-context';
import { truncateEnd } from '../../format/truncate';
import { describeTombstone } from '../../selectors/tombstones';
import { describeValueChanges } from '../picture/value-change';
import { VersionLink } from './clock-comparison';
import type { FollowedKey } from './use-key-model';
import { describeFate, originText } from './version-text';

const MAX_CHANGE_CHARACTERS = 160;

interface VersionCardProps extends Pick<FollowedKey, 'model' | 'wholeValueOf'> {
  readonly version: VersionNode;
}

export function VersionCard({ version, model, wholeValueOf }: VersionCardProps) {
  const value = wholeValueOf(version);
  const parents = version.parents.flatMap((id) => {
    const parent = model.key.versions.get(id);
    return (parent && wholeValueOf(parent)) ?? [];
  });
  const changes = value === undefined ? [] : describeValueChanges(value, parents);
  const grace = useViewSelector(({ at }) =>
    version.value === undefined && model.summary.siblings.includes(version)
      ? describeTombstone(version, at, model.settings)
      : undefined,
  );

  return (
    <section
      aria-label="Selected version"
      className="space-y-1 rounded-lg border border-accent bg-panel px-3 py-2 text-xs wrap-anywhere"
    >
      <p className="font-semibold">
        <VersionLink version={version} />
        {describeFate(version, model).slice(version.label.length)}
      </p>
      {grace === undefined ? <WholeValue name={model.name} value={version.value} /> : <p>{grace}</p>}
      <p className="text-ink-2">
        {originText(version, model.key)}
        {changes.length > 0 && ` Change: ${truncateEnd(changes.join(', '), MAX_CHANGE_CHARACTERS)}.`}
      </p>
    </section>
  );
}
