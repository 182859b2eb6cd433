// Runs the `class` subcommand as its own process and reads the teacher link that it prints.
import { execa, type Options } from 'execa';

/** `command` is the program and its arguments up to and including the `class` subcommand. */
export async function startClassProcess(
  command: readonly string[],
  args: readonly string[] = [],
  options: Options = {},
  port = 0,
) {
  const [program = '', ...words] = command;
  const child = execa(program, [...words, '--port', `${port}`, ...args], { ...options, reject: false });
  let output = '';
  child.stderr?.on('data', (text) => {
    output += text;
  });
  await new Promise<void>((resolve, reject) => {
    child.stdout?.on('data', (text) => {
      output += text;
      if (output.includes('Ctrl-C')) resolve();
    });
    void child.then(() => reject(new Error(`The class server exited: ${output}`)));
  });
  const link = new URL(/http\S+#teach=\w+/.exec(output)?.[0] ?? '');
  return {
    get output() {
      return output;
    },
    link: link.href,
    url: new URL('./', link).href,
    port: Number(link.port),
    key: link.hash.slice('#teach='.length),
    pid: child.pid,
    async kill(): Promise<void> {
      child.kill('SIGKILL');
      await child;
    },
  };
}

/** The command line that runs the `class` subcommand from source. The working directory must be the project's root. */
export const CLASS_FROM_SOURCE = [process.execPath, '--import', 'tsx', 'src/app/cli/npm-run.ts', 'class'];
