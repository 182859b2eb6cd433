import type { NetworkInterfaceInfo } from 'node:os';
import { expect, it } from 'vitest';
import { isAllowedOrigin } from '#simulator/cli/origin.ts';
import { classAddresses, parsePublicUrl } from './live-class';

const ipv4 = (address: string, internal = false) => ({ address, internal, family: 'IPv4' }) as NetworkInterfaceInfo;
const interfaces = () => ({ lo: [ipv4('127.0.0.1', true)], usb: [ipv4('169.254.3.4')], wifi: [ipv4('192.0.2.7')] });
const LOCAL = 'http://localhost:4173/';

it.each([
  [undefined, undefined, LOCAL, []],
  ['localhost', undefined, LOCAL, []],
  ['0.0.0.0', undefined, LOCAL, ['http://192.0.2.7:4173/']],
  ['2001:db8::1', undefined, LOCAL, ['http://[2001:db8::1]:4173/']],
  ['0.0.0.0', 'http://hall.example:4173/', LOCAL, ['http://hall.example:4173/']],
  [undefined, 'https://example.edu/db/', 'https://example.edu/db/', ['https://example.edu/db/']],
])('classAddresses picks the teacher and student URLs for --host %s --url %s', (host, url, teacher, students) => {
  expect(classAddresses(host, url, 4173, interfaces)).toEqual({ teacher, students });
});

it.each(['vEthernet (WSL)', 'utun3', 'docker0'])('the address of the virtual adapter %s comes last', (name) => {
  const { students } = classAddresses('0.0.0.0', undefined, 4173, () => ({
    [name]: [ipv4('192.0.2.1')],
    ...interfaces(),
  }));
  expect(students).toEqual(['http://192.0.2.7:4173/', 'http://192.0.2.1:4173/']);
});

it('parsePublicUrl normalises a URL, or explains the expected format', () => {
  expect(parsePublicUrl('https://example.edu/db?x#y')).toBe('https://example.edu/db/');
  for (const text of ['example.edu', 'example.edu:4173']) expect(() => parsePublicUrl(text)).toThrow('http or https');
});

it('behind a proxy that rewrites the Host header, only the public origin is accepted', () => {
  const isAllowedFrom = (origin: string) =>
    isAllowedOrigin({ origin, host: '127.0.0.1:4173' }, 'https://example.edu/db/');
  expect(['https://example.edu', 'https://other.example.edu'].map(isAllowedFrom)).toEqual([true, false]);
});

it.each([
  ['localhost:4173', true],
  ['192.168.1.20:4173', true],
  ['[fd00::20]:4173', true],
  ['example.edu:4173', true],
  ['other.invalid:4173', false],
  ['192.168.1.20.other.invalid:4173', false],
])('with a public address, a page at the Host %s is accepted: %s', (host, isAccepted) => {
  expect(isAllowedOrigin({ origin: `http://${host}`, host }, 'https://example.edu/db/')).toBe(isAccepted);
});
