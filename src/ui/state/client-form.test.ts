import { describe, expect, it } from 'vitest';
import { requestId } from '../../base/ids';
import type { OperationResult, PlainValue } from '../../lab/api/lab-api';
import { adoptLastValue, applyEdit, canAdoptLastValue, DEFAULT_FORM, formAfterPut, withResponse } from './client-form';

const responseWith = (...siblings: PlainValue[]): OperationResult =>
  ({ request: requestId('r1'), outcome: 'ok', siblings }) as unknown as OperationResult;
const valueField = ({ text, type }: typeof DEFAULT_FORM) => [text, type];

describe('the client form’s value field', () => {
  it('never changes with a response', () => {
    const typed = applyEdit(DEFAULT_FORM, { text: '[ "pen" ]' });
    for (const form of [DEFAULT_FORM, typed, formAfterPut(typed, ['pen'], responseWith(['pen']))]) {
      expect(withResponse(form, responseWith('theirs')).text).toBe(form.text);
      expect(withResponse(form, responseWith(['pen'], ['ink']), ['pen', 'ink']).text).toBe(form.text);
    }
  });

  it('takes the value read on request, formatted as the user would type it', () => {
    const adopted = (value: PlainValue) => valueField(adoptLastValue(withResponse(DEFAULT_FORM, responseWith(value))));
    expect(adopted(['pen'])).toEqual(['["pen"]', 'auto']);
    expect(adopted('Alice')).toEqual(['Alice', 'auto']);
    expect(adopted('30')).toEqual(['30', 'string']);
    expect(adopted(new Uint8Array([222, 173]))).toEqual(['de ad', 'bytes']);
  });

  it('offers merged siblings, but nothing if a read returns unmerged siblings, no value or the field’s own', () => {
    const merged = withResponse(DEFAULT_FORM, responseWith(['pen'], ['cup']), ['pen', 'cup']);
    expect(adoptLastValue(merged).text).toBe('["pen","cup"]');
    for (const response of [responseWith('pen', 'ink'), responseWith(), responseWith(['pen', 'ink'])])
      expect(canAdoptLastValue(withResponse(DEFAULT_FORM, response))).toBe(false);
  });

  it('counts as unsaved until its own value has been written', () => {
    const typed = applyEdit(DEFAULT_FORM, { text: 'mine' });
    expect(formAfterPut(typed, 'other', responseWith('other')).typed).toBe(true);
    expect(formAfterPut(typed, 'mine', responseWith('mine')).typed).toBe(false);
  });
});
