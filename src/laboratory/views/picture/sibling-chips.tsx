// The values that one place holds for a key, as chips. A click shows the whole values.

import { versionId } from '#simulator/trace/events/causality.ts';
import type { SiblingSummary } from '#simulator/trace/events/event.ts';
import { versionLabel } from '#simulator/trace/text/version-label.ts';
import { Popover } from '../../components/popover';
import { WholeValue } from '../../components/whole-value';
import { useViewSelector } from '../../context/lab-context';
import { useHiddenParts } from '../../screen/use-screen';
import { estimateWidth, FONT } from './picture-layout';
import { markDifferences } from './value-change';
import { valueText, WRAPPED_LINES } from './value-text';
import { VersionChip } from './version-chip';

export type Sibling = Pick<SiblingSummary, 'dot' | 'value'>;

interface SiblingChipsProps {
  readonly keyName: string;
  readonly siblings: readonly Sibling[];
  /** The key's versions that are shown nearby. The trace may lack them. */
  readonly others?: readonly Sibling[] | undefined;
  /** The fields and items that these versions lack are underlined. */
  readonly comparedWith?: readonly Sibling[];
  /** The room for all chips, in a picture's units. */
  readonly width: number;
  readonly isOutdated?: boolean;
  /** Follows the last value, such as `stale`. */
  readonly word?: string | undefined;
}

const MAX_CHIPS = 2;
const CHIP_FRAME = 24;

export function SiblingChips(props: SiblingChipsProps) {
  const { keyName, siblings, others = [], comparedWith, width, isOutdated, word = '' } = props;
  const history = useViewSelector(({ view }) => view.versions.get(keyName));
  const hasNames = !useHiddenParts().includes('label');
  const values = [...others, ...siblings].map(({ value }) => value);
  const rivals = comparedWith?.map(({ value }) => value) ?? [];
  const isSummary = siblings.length === 0 || siblings.length > MAX_CHIPS;
  const room = (width - estimateWidth(word, FONT.small)) / (isSummary ? 1 : siblings.length) - CHIP_FRAME;

  const chipOf = (sibling: Sibling) => {
    const { name, isWhole } = versionLabel(history, sibling, values);
    // A list of many keys would say D1 on every line, so there a whole value stands alone.
    const isNamed = name !== undefined && hasNames && (comparedWith !== undefined || !isWhole);
    const prefix = isNamed ? `${name} ` : '';
    const line = { width: room - estimateWidth(prefix, FONT.large), fontSize: FONT.large };
    const text = valueText(history, sibling, line, values);
    const fits = !isNamed || estimateWidth(prefix + text, FONT.small) <= WRAPPED_LINES * room;
    return { name, isNamed, pieces: fits ? markDifferences(text, sibling.value, rivals) : [] };
  };
  const summary = { text: siblings.length === 0 ? 'no value' : `${siblings.length} siblings`, isMarked: false };
  const shown = isSummary ? [{ name: undefined, pieces: [summary] }] : siblings.map(chipOf);

  return (
    <Popover
      label="Whole value"
      className="max-h-80 max-w-[min(28rem,calc(100vw-1rem))] space-y-2 overflow-auto p-2.5"
      trigger={
        <button
          type="button"
          disabled={siblings.length === 0}
          className="flex min-h-0! min-w-0! flex-1 gap-1 text-left"
        >
          {shown.map((chip, i) => (
            <VersionChip
              // biome-ignore lint/suspicious/noArrayIndexKey: two siblings can have the same value
              key={i}
              {...chip}
              width={room}
              className={`flex-auto ${isOutdated ? 'border-dashed bg-transparent!' : ''}`}
            >
              {word !== '' && i === shown.length - 1 && <span className="text-xs text-ink">{` ${word}`}</span>}
            </VersionChip>
          ))}
        </button>
      }
    >
      {() => siblings.map(({ dot, value }) => <WholeValue key={versionId(dot)} name={keyName} value={value} />)}
    </Popover>
  );
}
