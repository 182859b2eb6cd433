// Dispatches the command line to a subcommand, whose code is loaded only then, and turns errors into exit codes.
import { Command, CommanderError, type CommandUnknownOpts } from '@commander-js/extra-typings';
import { LabError } from '#base/lab-error.ts';
import { assignCommand, classCommand, gradeCommand } from '#course/cli/command-options.ts';
import { LESSON_FORMAT } from '#course/cli/lesson-format.ts';
import { checkMergeCommand, debugCommand } from '#debugger/cli/command-options.ts';
import { labCommand, pageCommand, swarmCommand } from '#simulator/cli/command-options.ts';
import type { PlayableFormat } from '#simulator/cli/playable-format.ts';
import { withProgress } from '#simulator/cli/terminal.ts';
import { rejectSwallowedOptions } from './swallowed-options.mjs';

/** Returns a subcommand as the user types it, such as `ringside-lab swarm` or `npm run swarm --`. */
type Spelling = (name: string) => string;

const installedSpelling: Spelling = (name) => `ringside-lab ${name}`;

/** What `lab` plays besides scripts and runs. */
const LAB_FORMATS: readonly PlayableFormat[] = [LESSON_FORMAT];

/** These keep the exit code 1 for a counterexample. */
const EXITS_WITH_2_ON_ERROR = ['check-merge', 'debug'];

/** The program's `parseAsync` rejects on any error, and with a CommanderError after it has printed help. */
export function createProgram(spell = installedSpelling) {
  const subcommands: readonly CommandUnknownOpts[] = [
    pageCommand().action(async (options) => (await import('#simulator/cli/installed-page.ts')).run(options)),
    labCommand(LAB_FORMATS).action((input, options) =>
      withProgress(async () => {
        const [{ run }, { FILE_TYPES }] = await Promise.all([
          import('#simulator/cli/lab.ts'),
          import('../files/file-types'),
        ]);
        await run(input, options, { fileTypes: FILE_TYPES, formats: LAB_FORMATS });
      }),
    ),
    gradeCommand().action(async (files, options) => (await import('#course/cli/grade.ts')).run(files, options)),
    checkMergeCommand().action((file, options) =>
      withProgress(async () => (await import('#debugger/cli/check-merge.ts')).run(file, options)),
    ),
    debugCommand().action(async (module, conflict, options) =>
      (await import('#debugger/cli/debug.ts')).run(module, conflict, options),
    ),
    swarmCommand().action(async (options) => (await import('#simulator/cli/swarm.ts')).run(options, spell('swarm'))),
    assignCommand().action((file, options) =>
      withProgress(async () => (await import('#course/cli/assign.ts')).run(file, options)),
    ),
    classCommand().action(async (options) => (await import('#course/cli/live-class.ts')).run(options, spell('class'))),
  ];

  const program = new Command('ringside-lab')
    .exitOverride()
    .configureOutput({
      // `console` filters control characters.
      writeOut: (text) => console.log(text.trimEnd()),
      writeErr: (text) => console.error(text.trimEnd()),
      // The value of a misspelt option may be an address with a password.
      outputError: (text, write) => write(text.replace(/^(error: unknown option '[^=']*)=.*/s, "$1'")),
    })
    .configureHelp({
      commandUsage: (command) => `${command.parent ? spell(command.name()) : command.name()} ${command.usage()}`,
      subcommandTerm: (command) => command.name(),
    })
    .showHelpAfterError('Add --help to see the usage.')
    .hook('preAction', (_, command) => rejectMissingValues(command));

  for (const subcommand of subcommands) program.addCommand(subcommand.copyInheritedSettings(program));
  return program;
}

/** Commander would take `--check` in `--save --check` for a file's name, and nothing would be checked. */
function rejectMissingValues(command: CommandUnknownOpts): void {
  for (const option of command.options) {
    const values = [command.getOptionValue(option.attributeName())].flat();
    if (values.some((value) => typeof value === 'string' && value.startsWith('--')))
      command.error(`error: option '${option.flags}' argument missing`);
  }
}

/** Returns names such as `--check`. An unknown subcommand has none. */
export const optionNames = (program: CommandUnknownOpts, name: string): string[] =>
  program.commands.find((command) => command.name() === name)?.options.flatMap(({ long }) => long ?? []) ?? [];

/** Runs the subcommand that `argv` begins with. On error it prints the message and exits. */
export async function runSubcommand(argv: readonly string[], spell?: Spelling): Promise<void> {
  const [name = '', ...args] = argv;
  const program = createProgram(spell);
  const errorExitCode = EXITS_WITH_2_ON_ERROR.includes(name) ? 2 : 1;
  rejectSwallowedOptions(name, optionNames(program, name), errorExitCode, args);
  exitOnBrokenPipe();

  try {
    await program.parseAsync(argv, { from: 'user' });
  } catch (thrown) {
    const isPrinted = thrown instanceof CommanderError;
    if (isPrinted && thrown.exitCode === 0) return;

    if (!isPrinted) console.error(thrown instanceof LabError ? thrown.message : thrown);
    process.exit(errorExitCode); // exit explicitly, because worker threads may still be running
  }
}

/** Exits silently with the current exit code when stdout or stderr is closed. */
function exitOnBrokenPipe(): void {
  for (const stream of [process.stdout, process.stderr]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
      process.exit();
    });
  }
}
