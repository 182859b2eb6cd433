// The header's steppers for the R and W of the next requests.
import { Minus, Plus } from 'lucide-react';
import { errorMessageOf } from '#base/lab-error.ts';
import { checkQuorum } from '#simulator/lab/settings/quorum-queries.ts';
import { announce } from '../announcer/announcer';
import { IconButton } from '../components/icon-button';
import { useLab } from '../context/lab-context';
import { replicaCountOf, setRequestQuorum, useRequestLevel } from '../state/request-quorum';

export const QuorumSteppers = () => (
  <>
    <Stepper option="r" meaning="Responses that the next read waits for" />
    <Stepper option="w" meaning="Acknowledgements that the next write waits for" />
  </>
);

function Stepper({ option, meaning }: { readonly option: 'r' | 'w'; readonly meaning: string }) {
  const { config } = useLab();
  const level = useRequestLevel(option) ?? config[option];
  const count = replicaCountOf(level, config.n, config[option]);
  const name = option.toUpperCase();
  const errorOf = (given: typeof level) => errorMessageOf(() => checkQuorum(config, { [option]: given }));
  const counts = Array.from({ length: config.n }, (_, i) => i + 1).filter((each) => errorOf(each) === undefined);
  // A level that was chosen in another run may lie outside the allowed range.
  const from = typeof level === 'number' ? level : count;

  const change = (to: number): void => {
    setRequestQuorum({ [option]: to === config[option] ? undefined : to });
    announce(`${name} is ${to}.`, 'verdict');
  };
  const renderStep = (icon: typeof Plus, verb: string, to: number | undefined) => (
    <IconButton
      tiny
      icon={icon}
      label={`${verb} ${name}`}
      aria-disabled={to === undefined} // a disabled button would lose the keyboard focus
      className="aria-disabled:cursor-not-allowed aria-disabled:opacity-35"
      onClick={() => to !== undefined && change(to)}
    />
  );

  return (
    <fieldset
      aria-label={`${name} of the next requests`}
      className={`flex shrink-0 items-center rounded-full border px-0.5 ${level === config[option] ? 'border-line' : 'border-accent bg-accent-soft'}`}
    >
      {renderStep(
        Minus,
        'Lower',
        counts.findLast((each) => each < from),
      )}
      <span
        title={errorOf(level) ?? `${meaning}. The cluster’s ${name} is ${config[option]}.`}
        className={`font-semibold tabular-nums ${errorOf(level) === undefined ? '' : 'text-bad'}`}
      >
        {typeof level === 'number' ? `${name}${level}` : `${name}=${level}`}
      </span>
      {renderStep(
        Plus,
        'Raise',
        counts.find((each) => each > from),
      )}
    </fieldset>
  );
}
