import { describe, expect, it } from 'vitest';
import { requestId } from '../../base/ids';
import type { OperationResult, PlainValue } from '../../lab/api/lab-api';
import { adoptLastValue, applyEdit, canAdoptLastValue, DEFAULT_FORM, formAfterPut, formAfterRead } from './client-form';

const responseWith = (...siblings: PlainValue[]): OperationResult =>
  ({ request: requestId('r1'), outcome: 'ok', siblings }) as unknown as OperationResult;
const KEY = DEFAULT_FORM.key;
const valueField = ({ text, type }: typeof DEFAULT_FORM) => [text, type];

describe('the client form’s value field', () => {
  it('shows the value read, formatted as the user would type it', () => {
    expect(valueField(formAfterRead(DEFAULT_FORM, KEY, responseWith(['pen'])))).toEqual(['["pen"]', 'auto']);
    expect(valueField(formAfterRead(DEFAULT_FORM, KEY, responseWith('Alice')))).toEqual(['Alice', 'auto']);
    expect(valueField(formAfterRead(DEFAULT_FORM, KEY, responseWith('30')))).toEqual(['30', 'string']);
    expect(valueField(formAfterRead(DEFAULT_FORM, KEY, responseWith(new Uint8Array([222, 173]))))).toEqual([
      'de ad',
      'bytes',
    ]);
  });

  it('shows merged siblings, but stays unchanged if a read returns unmerged siblings or nothing', () => {
    expect(formAfterRead(DEFAULT_FORM, KEY, responseWith(['pen'], ['ink']), ['pen', 'ink']).text).toBe('["pen","ink"]');
    expect(formAfterRead(DEFAULT_FORM, KEY, responseWith('pen', 'ink')).text).toBe(DEFAULT_FORM.text);
    expect(formAfterRead(DEFAULT_FORM, KEY, responseWith()).text).toBe(DEFAULT_FORM.text);
  });

  it('keeps unsaved input after a read, and offers to replace it with the value read', () => {
    const typed = applyEdit(DEFAULT_FORM, { text: 'mine' });
    const read = formAfterRead(typed, KEY, responseWith('theirs'));
    expect(read.text).toBe('mine');
    expect(canAdoptLastValue(read)).toBe(true);
    expect(adoptLastValue(read).text).toBe('theirs');
    const put = formAfterPut(read, KEY, 'mine', responseWith('mine'));
    expect(canAdoptLastValue(put)).toBe(false);
    expect(formAfterRead(put, KEY, responseWith('theirs')).text).toBe('theirs');
  });

  it('shows the value written to resolve siblings, unless the field has unsaved input', () => {
    expect(formAfterPut(DEFAULT_FORM, KEY, ['both'], responseWith(['both'])).text).toBe('["both"]');
    expect(formAfterPut(applyEdit(DEFAULT_FORM, { text: 'mine' }), KEY, ['both'], responseWith(['both'])).text).toBe(
      'mine',
    );
  });

  it('shows the merged value if a put was merged, and otherwise keeps the typed text', () => {
    const typed = applyEdit(DEFAULT_FORM, { text: '[ "pen" ]' });
    expect(formAfterPut(typed, KEY, ['pen'], responseWith(['pen'])).text).toBe('[ "pen" ]');
    expect(formAfterPut(typed, KEY, ['pen'], responseWith(['pen', 'ink'])).text).toBe('["pen","ink"]');
  });

  it('keeps the value of a blind put, and offers the merge of the siblings that it made', () => {
    const typed = applyEdit(DEFAULT_FORM, { text: '["pen"]' });
    const put = formAfterPut(typed, KEY, ['pen'], responseWith(['pen'], ['ink']), ['pen', 'ink'], true);
    expect(put.text).toBe('["pen"]');
    expect(adoptLastValue(put).text).toBe('["pen","ink"]');
  });

  it('ignores responses for other keys', () => {
    expect(formAfterRead(DEFAULT_FORM, 'other', responseWith('x')).text).toBe(DEFAULT_FORM.text);
    expect(formAfterPut(DEFAULT_FORM, 'other', 'x', responseWith('x')).text).toBe(DEFAULT_FORM.text);
  });
});
