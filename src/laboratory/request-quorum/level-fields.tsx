// Selects the R, W, PR and PW of requests, and shows why the cluster would reject a choice.

import { errorMessageOf } from '#base/lab-error.ts';
import { checkQuorum, QUORUM_NAMES, quorumField } from '#simulator/lab/settings/quorum-queries.ts';
import type { QuorumLevel, QuorumOptions, Settings } from '#simulator/trace/events/event.ts';
import { Alert } from '../components/alert';
import { Select } from '../components/fields';
import { useLab } from '../context/lab-context';

export interface LevelFieldsProps {
  readonly quorum: QuorumOptions;
  readonly onChange: (quorum: QuorumOptions) => void;
}

const OPTIONS = [
  ['r', 'Responses that a read waits for, including those of fallbacks'],
  ['w', 'Acknowledgements that a write waits for, including those of fallbacks'],
  ['pr', 'Responses to a read that must come from home replicas (primaries)'],
  ['pw', 'Acknowledgements of a write that must come from home replicas (primaries)'],
] as const;

export function QuorumLevelFields({ quorum, onChange }: LevelFieldsProps) {
  const { config } = useLab();
  const quorumError = (levels: QuorumOptions) => errorMessageOf(() => checkQuorum(config, levels));
  const error = quorumError(quorum);
  return (
    <div className="mt-1.5 grid grid-cols-2 gap-1.5">
      {OPTIONS.map(([option, description]) => {
        const levels = quorumLevelChoices(config, quorum[option]);
        return (
          <label key={option} title={description} className="flex items-center gap-1 text-ink-2">
            <span className="w-5 shrink-0">{option.toUpperCase()}</span>
            <Select
              value={quorum[option] ?? ''}
              aria-invalid={quorumError({ [option]: quorum[option] }) !== undefined}
              options={levels.map(String)}
              onChange={(chosen) => {
                const level = levels.find((each) => String(each) === chosen);
                onChange(quorumField('load', { ...quorum, [option]: level })?.quorum ?? {});
              }}
              className="h-7 min-w-0 px-0.5! font-sans!"
            >
              <option value="">default ({option === 'r' || option === 'w' ? config[option] : 0})</option>
            </Select>
          </label>
        );
      })}
      <Alert text={error} className="col-span-2 text-bad" />
    </div>
  );
}

/** Lists the quorum levels to offer. Includes `selected` even if it is not valid for this cluster. */
const quorumLevelChoices = ({ n, replicasPerDc }: Settings, selected: QuorumLevel = 1): readonly QuorumLevel[] => [
  ...new Set([
    ...QUORUM_NAMES.filter((name) => replicasPerDc !== undefined || !name.endsWith('_quorum')),
    ...Array.from({ length: n }, (_, i) => i + 1),
    selected,
  ]),
];
