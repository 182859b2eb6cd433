import { afterEach, beforeEach, expect, it } from 'vitest';
import type { ObservableLab, PlainValue } from '#simulator/lab/api/lab-api.ts';
import { create } from '#simulator/lab/node-lab.ts';
import { type ClientForm, DEFAULT_FORM, withDraft, withResponse, withSentValue } from './client-form';
import { changeForm, formOf } from './clients';
import { setKey } from './selected-key';
import { type KeyCause, useUiStore } from './ui-store';
import { valueBoxOf } from './value-box';

let lab: ObservableLab;
let form: ClientForm;

beforeEach(async () => {
  lab = await create({}, { seed: 1 });
  form = DEFAULT_FORM;
});
afterEach(() => lab.close());

const boxOf = (key: string, client = 'phone', showsUserText = true) =>
  valueBoxOf(form, { key, lab, view: lab.trace.latest(), client, clients: ['phone', 'laptop'], showsUserText });

const type = (key: string, text: string) => {
  changeKey(key, 'choice');
  form = withDraft(form, key, { text, type: 'auto', typed: true });
};

function changeKey(key: string, cause: KeyCause) {
  changeForm('phone', () => form);
  setKey(key, cause);
  form = formOf(useUiStore.getState(), 'phone');
}

async function put(key: string, written: PlainValue) {
  form = withSentValue(form, key, written);
  form = withResponse(form, await lab.client('phone').put(key, written, { via: 'n1' }), { key, written });
}

async function get(key: string) {
  form = withResponse(form, await lab.client('phone').get(key), { key });
}

it('starts each client with another cart, and offers none for a stored key', async () => {
  await lab.put('user:42', 'Ada');
  expect(['phone', 'laptop'].map((client) => boxOf('cart:alice', client).text)).toEqual([
    '["pen","ink"]',
    '["pen","cup"]',
  ]);
  expect(boxOf('user:42').lacks).toBe('value');
});

it('offers what the client last read or wrote for each key, and never the value of another', async () => {
  await lab.put('user:42', { name: 'Ada' });
  await put('stock:lamp', 7);
  expect([boxOf('user:42').text, boxOf('stock:desk').text]).toEqual(['', '']);

  await get('user:42');
  expect([boxOf('user:42').text, boxOf('stock:lamp').text]).toEqual(['{"name":"Ada"}', '7']);
});

it.each([
  ['30', '30', 'string'],
  ['Alice', 'Alice', 'auto'],
  [new Uint8Array([222, 173]), 'de ad', 'bytes'],
  [{ note: 'aisle '.repeat(400) }, JSON.stringify({ note: 'aisle '.repeat(400) }), 'auto'],
])('offers value %# whole and with its type, also if only a program has read it', async (value, text, type) => {
  await lab.put('k', value);
  await get('k');
  await get('other');
  await lab.client('laptop').get('k');

  for (const client of ['phone', 'laptop']) expect(boxOf('k', client)).toEqual({ text, type });
});

it('is empty after siblings and after a delete, and while student text is hidden', async () => {
  await lab.put('k', 'pen');
  await get('k');
  expect(boxOf('k', 'phone', false).text).toBe('');

  await lab.put('k', 'ink');
  await get('k');
  expect(boxOf('k')).toMatchObject({ text: '', lacks: 'siblings' });

  await lab.client('phone').delete('k');
  expect(boxOf('k')).toMatchObject({ text: '', lacks: 'value' });
});

it('keeps typed text with its key until it is sent, whatever is read', async () => {
  await put('a', 'old');
  type('a', 'mine');
  await get('a');
  changeKey('b', 'typing');
  expect([boxOf('a').text, boxOf('b').text]).toEqual(['mine', '']);

  await put('a', 'mine');
  await lab.client('laptop').get('a');
  await lab.client('laptop').put('a', 'theirs');
  await lab.runFor(100);
  await get('a');
  expect(boxOf('a').text).toBe('theirs');
});

it('keeps a value while the name of its new key is corrected, but not under a stored key', async () => {
  await put('user:4', 'Grace');
  type('usr:42', 'Ada');
  for (const key of ['user:4', 'user:42']) changeKey(key, 'typing');
  expect([boxOf('user:4').text, boxOf('user:42').text]).toEqual(['Grace', 'Ada']);

  await put('user:42', 'Ada');
  expect(boxOf('usr:42').text).toBe('');
});

it('leaves an unsent value with its key when a move changes the key', async () => {
  await put('lamp', 7);
  type('seat', 'ann');
  changeKey('desk', 'move');
  expect([boxOf('desk').text, boxOf('seat').text]).toEqual(['', 'ann']);
});

it('keeps the value of a put that failed, until the next read', async () => {
  await put('k', 'old');
  await lab.kill('n1');
  await put('k', 'new');
  expect(boxOf('k').text).toBe('new');

  await get('k');
  expect(boxOf('k').text).toBe('old');
});
