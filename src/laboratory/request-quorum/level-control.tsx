// Chooses the consistency level of the next requests and of the traffic, in a cluster with regions.
import { errorMessageOf } from '#base/lab-error.ts';
import { checkQuorum } from '#simulator/lab/settings/quorum-queries.ts';
import { Select } from '../components/fields';
import { useActions, useLab } from '../context/lab-context';
import { datacenterNames, REGION_LEVELS } from '../selectors/datacenters';
import { setRequestLevel, useRequestLevel } from '../state/request-quorum';
import { sendingLoads } from '../state/workload';

const MEANINGS = {
  local_quorum: 'a majority in this region',
  quorum: 'a majority of all replicas',
  each_quorum: 'a majority in every region',
};

export function LevelControl({ isCompact = false }: { readonly isCompact?: boolean }) {
  const lab = useLab();
  const { startTraffic } = useActions();
  const r = useRequestLevel('r');
  const w = useRequestLevel('w');
  if (datacenterNames(lab.config).length < 2) return null;

  const levels = REGION_LEVELS.filter(
    (level) => !errorMessageOf(() => checkQuorum(lab.config, { r: level, w: level })),
  );
  const chosen = levels.find((level) => level === r && level === w);
  const custom = chosen === undefined ? { r, w } : {};
  const choose = (name: string) => {
    setRequestLevel(levels.find((level) => level === name));
    if (sendingLoads(lab.view('loads')).length > 0) void startTraffic();
  };

  return (
    <div
      data-level=""
      className={`flex items-center gap-1.5 text-xs text-ink-2 ${isCompact ? 'max-sm:basis-full' : ''}`}
    >
      <Select
        aria-label="Consistency level"
        value={chosen ?? ''}
        options={levels}
        onChange={choose}
        className="h-7 w-27! shrink-0 px-0.5! font-sans!"
      >
        <option value="">{`R=${custom.r ?? lab.config.r} W=${custom.w ?? lab.config.w}`}</option>
      </Select>
      {!isCompact && chosen !== undefined && <span className="leading-tight">{MEANINGS[chosen]}</span>}
    </div>
  );
}
