// The Overview's row for Merkle trees: whether the replicas differ, and what their repair waits for.
import { assertUnreachable } from '#base/assert.ts';
import { countOf } from '#base/text/count-of.ts';
import { pairByName } from '#simulator/trace/headlines/merkle-headline.ts';
import {
  type RepairObstacle,
  type ReplicaDifferences,
  replicaDifferences,
} from '#simulator/trace/headlines/replica-differences.ts';
import type { MerkleRoundView } from '#simulator/trace/views/views.ts';
import { useQuietView } from '../../context/lab-context';
import { isLoaded } from '../../selectors/running-load';
import { RowContent } from '../common/row-content';
import { useCaptionBeat, useSubject } from '../common/use-subject';
import { shownRound } from './merkle-model';

const TREE =
  'M10 15L20 4L30 15M5 26L10 15L15 26M25 26L30 15L35 26M2 37l3-11l3 11m4 0l3-11l3 11m4 0l3-11l3 11m4 0l3-11l3 11';
const DIFFERING_PATH = 'M20 4L10 15L15 26L18 37';

export function MerkleRow() {
  const { view } = useQuietView();
  const selection = useSubject();
  const round = shownRound({ view, selection, caption: useCaptionBeat() });
  const found = replicaDifferences(view);
  // Under traffic, the replicas would agree and await a write in turn, several times a second.
  const isKeepingUp = (found.kind === 'agree' || found.kind === 'writing') && isLoaded(view);

  const walked = round && view.merkle.differed.get(round.round);
  const differs = round === undefined ? found.kind === 'differ' : walked !== undefined;
  const calmColour = found.kind === 'agree' || isKeepingUp ? 'var(--ok)' : 'var(--line-strong)';
  const state = isKeepingUp ? 'Only writes in flight differ' : findingText(found, selection.key);

  return (
    <RowContent finding={round === undefined ? state : roundText(round, walked?.outcome === 'exchanged')}>
      <g fill="none" strokeLinecap="round" strokeLinejoin="round">
        <path d={TREE} stroke="var(--line-strong)" />
        {differs && <path d={DIFFERING_PATH} stroke="var(--warn)" strokeWidth="2.5" />}
      </g>
      <circle cx="20" cy="4" r="3.5" fill={differs ? 'var(--warn)' : calmColour} />
    </RowContent>
  );
}

function roundText({ node, peer, keysDiffering }: MerkleRoundView, hasEnded: boolean): string {
  const both = pairByName([node, peer]).join(' and ');
  if (keysDiffering === 0) return `${both} compare their trees`;
  return `${both} ${hasEnded ? 'have repaired' : 'repair'} ${countOf(keysDiffering, 'key')}`;
}

/** The row is about all keys, so it says when its finding does not concern the `shown` one. */
function findingText(found: ReplicaDifferences, shown: string | undefined): string {
  const areOthers = (keys: readonly string[]) => shown !== undefined && !keys.includes(shown);

  switch (found.kind) {
    case 'empty':
      return 'Nothing to compare yet';
    case 'unreplicated':
      return 'With N = 1, there is nothing to compare';
    case 'untraced':
      return 'Not traced; open to compare replicas';
    case 'writing':
      return 'A write is on its way to the replicas';
    case 'agree':
      return `The replicas agree on ${countOf(found.keys, 'key')}`;
    case 'hinted':
      if (found.keys.length > 1) return `Writes to ${found.keys.length} keys wait in hints`;
      return areOthers(found.keys) ? 'A write to another key waits in hints' : 'A write waits in hints';
    case 'differ': {
      const { keys, obstacle } = found;
      const differ = keys.length === 1 ? 'differs' : 'differ';
      if (areOthers(keys)) return `${countOf(keys.length, 'other key')} ${differ}`;
      return `${countOf(keys.length, 'key')} ${differ}; ${repairText(obstacle)}`;
    }
    default:
      return assertUnreachable(found);
  }
}

function repairText(obstacle: RepairObstacle | undefined): string {
  if (obstacle === undefined) return 'repair is pending';
  if (obstacle.kind === 'disabled') return 'anti-entropy is off';
  return `repair waits for ${'node' in obstacle ? obstacle.node : 'the heal'}`;
}
