// The values that one replica holds for a key, on one line.
import { Fragment } from 'react';
import type { OtherValues } from '../../../trace/text/short-value';
import { ValueButton } from '../../components/value-button';

interface HeldValuesProps {
  readonly name: string;
  readonly values: OtherValues;
  /** The values of both replicas. */
  readonly others: OtherValues;
}

const CHARACTERS = 20;
const MAX_LISTED = 2;

export function HeldValues({ name, values, others }: HeldValuesProps) {
  if (values.length === 0) return 'no value';
  if (values.length > MAX_LISTED) return `${values.length} siblings`;
  return values.map((value, i) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: two siblings can have the same value
    <Fragment key={i}>
      {i > 0 && ' | '}
      <ValueButton {...{ name, value, others }} characters={CHARACTERS / values.length} />
    </Fragment>
  ));
}
