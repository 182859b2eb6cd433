// Pickers for what the Merkle view shows: the current state or a past round, the range, and the pair of replicas.
import { nodeId } from '#base/ids.ts';
import type { MerkleSurvey } from '#simulator/lab/inspection/queries.ts';
import type { ClusterView, MerkleRoundView } from '#simulator/trace/views/views.ts';
import { Button } from '../../components/button';
import { PlainSelect } from '../../components/fields';
import { useViewSelector } from '../../context/lab-context';
import { type MerkleChoice, NOW } from '../../state/view-choices';
import { rangeReplicasText, replicasOfRange, roundLabel } from './merkle-text';

const MAX_ROUNDS = 8;

type Option = readonly [value: string, label: string];

/** Lists the most recent anti-entropy rounds, and also the most recent of those that found differences. */
function roundOptions({ merkle }: ClusterView, shown: MerkleRoundView | undefined): Option[] {
  const rounds = [merkle.latest, merkle.differed].flatMap((all) => [...all.values()].slice(-MAX_ROUNDS));
  return [...new Map([...rounds, ...(shown ? [shown] : [])].map((round) => [round.round, round])).values()]
    .sort((a, b) => b.startedAt - a.startedAt)
    .map((round) => [round.round, roundLabel(round)]);
}

interface MerkleControlsProps {
  readonly survey: MerkleSurvey | undefined;
  readonly round: MerkleRoundView | undefined;
  readonly choice: MerkleChoice;
  readonly onChoose: (choice: MerkleChoice) => void;
}

export function MerkleControls({ survey, round, choice, onChoose }: MerkleControlsProps) {
  const rounds: Option[] = JSON.parse(useViewSelector(({ view }) => JSON.stringify(roundOptions(view, round))));
  return (
    <div data-controls="" className="flex shrink-0 items-center gap-3">
      <Picker
        name="Show"
        value={round?.round ?? NOW}
        options={[[NOW, 'Replicas now'], ...rounds]}
        onPick={(picked) => onChoose({ round: picked })}
      />
      {round === undefined && survey !== undefined && <PairPickers survey={survey} onChoose={onChoose} />}
      {Object.keys(choice).length > 0 && (
        <Button look="link" onClick={() => onChoose({})}>
          Choose automatically
        </Button>
      )}
    </div>
  );
}

function PairPickers({ survey, onChoose }: { readonly survey: MerkleSurvey } & Pick<MerkleControlsProps, 'onChoose'>) {
  if (survey.comparison === undefined) return null;
  const { range, pair } = survey.comparison;
  const replicas = replicasOfRange(range);
  const pairs = replicas.flatMap((a, i) =>
    replicas.slice(i + 1).map((b): Option => {
      const differs = survey.differing.some((one) => one.range === range && `${one.pair}` === `${a},${b}`);
      return [`${a},${b}`, `${a} and ${b}${differs ? ' ≠' : ''}`];
    }),
  );
  const pickPair = (picked: string): void => {
    const [a = '', b = ''] = picked.split(',');
    onChoose({ round: NOW, range, pair: [nodeId(a), nodeId(b)] });
  };
  return (
    <>
      <Picker
        name="Range"
        value={range}
        options={survey.ranges.map((one) => [one.range, `${rangeReplicasText(one.range)}${one.differs ? ' ≠' : ''}`])}
        onPick={(picked) => onChoose({ round: NOW, range: picked })}
      />
      <Picker name="Pair" value={replicasOfRange(`${pair}`).join()} options={pairs} onPick={pickPair} />
    </>
  );
}

interface PickerProps {
  readonly name: string;
  readonly value: string;
  readonly options: readonly Option[];
  readonly onPick: (value: string) => void;
}

function Picker({ name, value, options, onPick }: PickerProps) {
  return (
    <label className="flex max-w-full items-center gap-1.5 text-ink-2">
      {name}
      <PlainSelect
        className="field-sizing-content h-7 max-w-64 min-w-0 rounded-md border border-line bg-panel px-1.5 text-ink"
        value={value}
        options={options}
        onChange={onPick}
      />
    </label>
  );
}
