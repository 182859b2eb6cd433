// Describes a file format that a product adds to the `lab` subcommand, which then plays such files and drafts them.
import type { ObservableLab } from '../lab/api/lab-api';
import type { Run } from '../lab/runs/run-file';
import type { EventRecorder } from './event-recorder';

/** The lab after running a script, a saved run or a file of another format, with the output to print. */
export interface PlayResult {
  readonly lab: ObservableLab;
  /** The saved run, if it was replayed with its original seed. */
  readonly saved?: Run | undefined;
  readonly data: object;
  readonly lines: readonly string[];
  /** True if the process should exit non-zero. */
  readonly hasFailed?: boolean;
}

/** The command line loads this at its start, so each method should import its own code. */
export interface PlayableFormat {
  /** One lower-case word. It names the `FileType` and the option that saves a draft, and follows `ringside-` in a file. */
  readonly name: string;
  /** Returns the text of the file in a link; undefined if it has none. */
  decodeLink(address: string): Promise<string | undefined>;
  play(text: string, givenSeed: number | undefined, recorder: EventRecorder): Promise<PlayResult>;
  /** Returns the JSON of a file that plays this lab's run. */
  draft(lab: ObservableLab): Promise<object>;
}
