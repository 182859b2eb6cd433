// Tests option parsing for `npm start` and the installed command. End-to-end tests cover serving the page.
import { expect, test } from 'vitest';
import { pageOptions } from './page.mjs';

test('pageOptions parses --port and --open, and falls back to the default port', () => {
  expect(pageOptions([])).toEqual({ port: 4173, open: false });
  expect(pageOptions(['--port', '0', '--open'])).toEqual({ port: 0, open: true });
  expect(pageOptions(['--port=65535'])).toEqual({ port: 65535, open: false });
});

test.each([
  ['--port', '65536'],
  ['--port', '-1'],
  ['--port', ''],
  ['--port', '1e3'],
  ['--port'],
  ['--prot', '8080'],
  ['8080'],
])('pageOptions rejects %s %s', (...args) => {
  expect(pageOptions(args.filter((word) => word !== undefined))).toBeUndefined();
});
