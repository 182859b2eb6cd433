// The `assign` subcommand: verifies an assignment file, prints its link and can write a Gradescope autograder.
import { readdir, readFile } from 'node:fs/promises';
import { type Zippable, zipSync } from 'fflate';
import { utf8 } from '#base/bytes.ts';
import { loopbackWarning } from '#base/loopback-warning.ts';
import { readText } from '#simulator/cli/files.ts';
import { filesMatching, OutputFiles } from '#simulator/cli/output-files.ts';
import type { OptionsOf } from '#simulator/cli/shared-options.ts';
import { type Assignment, sumPoints } from '../assignments/assignment';
import { assignmentLink, assignmentText, parseAssignment } from '../assignments/assignment-file';
import { verifyAssignment } from '../assignments/verify-assignment';
import { type assignCommand, DEFAULT_DEADLINE_SECONDS } from './command-options';

/**
 * The autograder's setup script. It installs Node.js if the Docker image lacks a recent version, as the default one
 * does.
 */
const SETUP = `#!/usr/bin/env bash
set -euo pipefail
if node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null; then exit 0; fi
apt-get update
apt-get install -y ca-certificates curl libatomic1
version=v26.15.1
archive="node-$version-linux-$(uname -m | sed 's/x86_64/x64/; s/aarch64/arm64/').tar.gz"
cd "$(mktemp -d)"
curl -fsSL -O "https://nodejs.org/dist/$version/$archive" -O "https://nodejs.org/dist/$version/SHASUMS256.txt"
sha256sum --check --ignore-missing SHASUMS256.txt
tar -xzf "$archive" -C /usr/local --strip-components=1
`;

/** The autograder's entry script. Gradescope runs it in /autograder, with half a CPU. */
const RUN = `#!/usr/bin/env bash
exec node source/lib/ringside-lab.js grade --assignment source/assignment.json --gradescope . --jobs 1 --timeout 240 --deadline ${DEFAULT_DEADLINE_SECONDS}
`;

/** Unix file mode 755 in a zip entry. */
const EXECUTABLE = { os: 3, attrs: 0o100755 * 2 ** 16 };

/** The name of a zip's first file begins at byte 30. */
const AUTOGRADERS = filesMatching('an autograder', /^PK.{28}setup\.sh/s);

export async function run(file: string, values: OptionsOf<typeof assignCommand>): Promise<void> {
  const assignment = parseAssignment(await readText(file));
  const output = await new OutputFiles([file]).reserveIfGiven(values.gradescope, AUTOGRADERS);
  await verifyAssignment(assignment);
  console.log(`${values.url.replace(/#.*/, '')}#${assignmentLink(assignment)}`);
  const warning = URL.canParse(values.url) ? loopbackWarning(new URL(values.url).hostname) : undefined;
  if (warning !== undefined)
    console.error(`Students cannot open this link. ${warning} Give the address of your hosted page with --url.`);

  if (output === undefined) return;
  await output.write(await autograderZip(assignment));
  console.error(
    `Wrote ${values.gradescope}. In Gradescope, set the autograder points to ${sumPoints(assignment.items)}.`,
  );
}

/** Builds the autograder zip. It includes this installation's lib/, so that grading downloads nothing. */
async function autograderZip(assignment: Assignment): Promise<Uint8Array> {
  const lib = new URL('lib/', import.meta.resolve('ringside-lab/package.json'));
  const files: Zippable = {
    'setup.sh': [utf8(SETUP), EXECUTABLE],
    run_autograder: [utf8(RUN), EXECUTABLE],
    'assignment.json': utf8(assignmentText(assignment)),
    'package.json': utf8('{ "type": "module" }\n'),
  };
  for (const name of await readdir(lib))
    if (/\.(js|md)$/.test(name)) files[`lib/${name}`] = await readFile(new URL(name, lib));
  return zipSync(files);
}
