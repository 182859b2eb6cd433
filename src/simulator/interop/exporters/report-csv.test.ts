// Every report escapes the same cells, and leaves numbers as numbers.
import { expect, it } from 'vitest';
import { reportCsv } from './report-csv';

it.each(['=1+1', '+1', '-1+1', '@SUM(A1)', '\tx', '  =1+1', '＝1', '-5 apples'])('escapes %j', (text) => {
  expect(reportCsv([[text]], {})).toBe(`'${text}\n`);
});

it.each(['-5', '-1.5e-7', 'a=b', ' x'])('leaves %j as it is', (text) => {
  expect(reportCsv([[text]], {})).toBe(`${text}\n`);
});

it('escapes a heading', () => {
  expect(reportCsv([[1]], { columns: ['=1+1'] })).toBe("'=1+1\n1\n");
});

it('quotes text but not a number with a decimal comma', () => {
  const options = { delimiter: ';', decimalMark: ',', quotesText: true };
  expect(reportCsv([['a,=1', -2.5, undefined]], options)).toBe('"a,=1";-2,5;\n');
});
