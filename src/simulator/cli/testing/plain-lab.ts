// The `lab` subcommand without what the other products add to it.
import { labCommand } from '../command-options';
import { run } from '../lab';
import { subcommand } from './subcommand';

export const lab = subcommand(() =>
  labCommand().action((input, options) => run(input, options, { fileTypes: [], formats: [] })),
);
