// The course's subcommands, for tests that run them in this process.
import { subcommand } from '#simulator/cli/testing/subcommand.ts';
import { run as runAssign } from '../assign';
import { assignCommand, gradeCommand } from '../command-options';
import { run as runGrade } from '../grade';

export const assign = subcommand(() => assignCommand().action((file, options) => runAssign(file, options)));
export const grade = subcommand(() => gradeCommand().action((files, options) => runGrade(files, options)));
