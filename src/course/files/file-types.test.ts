import { expect, it } from 'vitest';
import { utf8 } from '#base/bytes.ts';
import { detectFile } from '#simulator/interop/files/detect-file.ts';
import { COURSE_FILE_TYPES } from './file-types';

const detect = (text: string) => detectFile('x.json', utf8(text), { types: COURSE_FILE_TYPES });

it.each([
  ['{"name":"x","format": "ringside-lesson"}', 'lesson'],
  ['{\n  "format": "ringside-result"}', 'result'],
  ['{"format":"ringside-progress","draft":{"format":"ringside-lesson"}}', 'progress'],
])('%j is detected as a %s', (text, type) => {
  expect(detect(text)).toEqual({ is: 'added', type, text });
});

it.each(['assignment', 'submission'])('the format %s is rejected, even if the file contains a lesson', (format) => {
  const text = `{"format":"ringside-${format}","items":[{"format":"ringside-lesson"}]}`;
  expect(() => detect(text)).toThrow('it belongs to an assignment');
});
