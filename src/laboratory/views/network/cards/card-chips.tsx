// Draws the values on a node's card. A click shows one whole.

import type { NodeId } from '#base/ids.ts';
import { Popover } from '#laboratory/components/popover.tsx';
import { WholeValue } from '#laboratory/components/whole-value.tsx';
import { useView } from '#laboratory/context/lab-context.tsx';
import { keyStateOf } from '#simulator/trace/facts/replicas.ts';
import { SMALL_TEXT } from '../../picture/card-text';
import type { CardContent, LabelledValue } from './card-content';
import { versionsHeld } from './card-values';
import { ValueChip } from './value-chip';
import { VersionDetails } from './version-details';
import { VersionStamp } from './version-stamp';

export function CardChips({ content, label }: { readonly content: CardContent; readonly label: string }) {
  const { node, rows, keyName, hasDetails } = content;
  const opens = ({ id, isWhole }: LabelledValue) =>
    keyName !== undefined && id !== undefined && (hasDetails || isWhole === false);

  const chipOf = (value: LabelledValue) => {
    const chip = <HeldValue key={keyOf(value)} value={value} content={content} />;
    if (!opens(value)) return chip;

    const name = value.name ?? value.text;
    return (
      <Popover
        key={keyOf(value)}
        label={`${name} on ${node}`}
        className="max-h-80 w-80 max-w-[90vw] space-y-2 overflow-auto p-3"
        trigger={
          <button type="button" aria-label={`Show ${name} on ${node}`} className={OPENER}>
            {chip}
          </button>
        }
      >
        {(close) =>
          value.stacked ? (
            <WholeValues node={node} keyName={keyName ?? ''} />
          ) : (
            <VersionDetails keyName={keyName ?? ''} id={value.id ?? ''} isPlain={!hasDetails} onCopied={close} />
          )
        }
      </Popover>
    );
  };

  return (
    // biome-ignore lint/a11y/useAriaPropsSupportedByRole: both roles take a label
    <div
      role={rows.flat().some(opens) ? 'group' : 'img'}
      aria-label={label}
      className="@container/chips flex shrink-0 flex-col gap-[0.2em] group-data-probed:invisible"
    >
      {rows.map((row) => (
        <div key={row.map(keyOf).join()} className="flex w-full gap-[0.25em]">
          {row.map(chipOf)}
        </div>
      ))}
    </div>
  );
}

const OPENER = 'flex min-h-0! min-w-0! flex-auto rounded-[0.42em] text-left';

const isFormer = ({ status }: LabelledValue): boolean => ['lost', 'replaced', 'delivered'].includes(status);

const holderAttribute = (value: LabelledValue): string =>
  isFormer(value) ? 'data-former' : value.status === 'hint' ? 'data-hints' : 'data-replica';

const keyOf = (value: LabelledValue): string => `${holderAttribute(value)} ${value.id}`;

const SETTLES = 'motion-safe:animate-[value-settles_450ms_ease-out]';
const STACK = 'shadow-[0.12em_0.12em_0_var(--panel),0.2em_0.2em_0_currentColor]';
const OUTDATED = 'border-dashed bg-transparent!';
const LOOKS: Partial<Readonly<Record<LabelledValue['status'], string>>> = {
  stale: OUTDATED,
  losing: OUTDATED,
  replaced: OUTDATED,
  delivered: OUTDATED,
  lost: 'border-dashed bg-bad-soft! text-bad!',
};

function HeldValue({ value, content }: { readonly value: LabelledValue; readonly content: CardContent }) {
  const { node, keyName, hasStamps, hasSmallValues } = content;
  const { status, word, stacked, id, isOfLoad } = value;
  const attributes = {
    [holderAttribute(value)]: node,
    'data-status': status,
    'data-part': status === 'hint' ? 'hint' : `replica ${status}`,
  };
  const count = stacked && <span className={`shrink-0 ${SMALL_TEXT}`}> +{stacked}</span>;

  const arrival = isOfLoad ? '' : SETTLES;
  const look =
    id === undefined ? `${OUTDATED} border-line-strong! font-normal! text-ink-2!` : (LOOKS[status] ?? arrival);
  const isBad = status === 'conflict' || status === 'lost';
  return (
    <ValueChip
      {...attributes}
      isSmall={hasSmallValues}
      isWrapped={value.isWrapped === true}
      chip={value}
      isStruck={isFormer(value)}
      className={`flex-auto ${look} ${stacked ? STACK : ''} ${hasStamps ? '@max-[14em]/chips:gap-0.5 @max-[14em]/chips:px-0.5' : ''}`}
    >
      {word !== '' && (
        <span
          className={`shrink-0 ${SMALL_TEXT} ${isBad ? 'text-bad' : 'font-semibold text-ink'} ${hasStamps ? 'mr-auto' : ''}`}
        >
          {` ${word}`}
        </span>
      )}
      {count}
      {hasStamps && id !== undefined && keyName !== undefined && (
        <span className={`flex shrink-0 font-normal ${SMALL_TEXT}`}>
          {' '}
          <VersionStamp keyName={keyName} id={id} />
        </span>
      )}
    </ValueChip>
  );
}

export function WholeValues({ node, keyName }: { readonly node: NodeId; readonly keyName: string }) {
  const { stored, hinted } = versionsHeld(keyStateOf(useView().view, keyName), node);
  if (stored.length + hinted.length === 0) return <p>{node} holds no version of this key.</p>;

  const titled = [
    ...stored.map((version) => ({ version, title: version.label })),
    ...hinted.map((version) => ({ version, title: `${version.label}, in a hint` })),
  ];
  return titled.map(({ version, title }) => (
    <div key={title}>
      <p className="text-xs text-ink-2">{title}</p>
      <WholeValue name={keyName} value={version.value} />
    </div>
  ));
}
