// The options and parsers that the subcommands of several homes have in common.
import { availableParallelism } from 'node:os';
import { InvalidArgumentError, Option } from '@commander-js/extra-typings';
import { DEFAULT_PORT, isPort } from './page.mjs';

/** The parsed options of a subcommand, as in `OptionsOf<typeof labCommand>`. */
export type OptionsOf<Declare extends () => { opts(): unknown }> = ReturnType<ReturnType<Declare>['opts']>;

/** Returns the parser of an option whose value is a number. */
export const numberParser = (expected: string, isValid: (text: string) => boolean) => (text: string) => {
  if (!isValid(text)) throw new InvalidArgumentError(`It takes ${expected}.`);
  return Number(text);
};

export const wholeNumber = (min: number, max: number) =>
  numberParser(
    `a whole number from ${min} to ${max}`,
    (text) => /^-?\d+$/.test(text) && Number(text) >= min && Number(text) <= max,
  );

export const port = numberParser('a number from 0 (any free port) to 65535', isPort);

export const portOption = () =>
  new Option('--port <n>', 'the first port to try; 0: any free port').argParser(port).default(DEFAULT_PORT);

export const jobsOption = (max: number) =>
  new Option('--jobs <n>', 'worker threads')
    .argParser(wholeNumber(1, max))
    .default(Math.min(max, availableParallelism()), 'one per processor');

export const ENCODING = 'the encoding of a file that is not UTF-8, such as windows-1252';
