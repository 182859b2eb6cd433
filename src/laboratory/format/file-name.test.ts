import { expect, it } from 'vitest';
import { toFileName } from './file-name';

it.each([
  ['Lecture 3', 'Lecture 3'],
  ['Wer ist da? 👩‍🏫 Zoë', 'Wer ist da- 👩‍🏫 Zoë'],
  ['../../etc/passwd', 'etc-passwd'],
  ['a\n\tb', 'a b'],
  ['picture\u202egnp', 'picture gnp'],
  ['.hidden.', 'hidden'],
  ['NUL', 'NUL-'],
  ['con', 'con-'],
  ['', 'run'],
  [' … ', '…'],
  ['///', 'run'],
  ['x'.repeat(300), 'x'.repeat(80)],
])('the name %j becomes the file name %j', (name, file) => {
  expect(toFileName(name, 'run')).toBe(file);
});
