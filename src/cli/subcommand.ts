// The interface that each subcommand implements.

/** How the subcommand was invoked, for messages that suggest a command to run. */
export interface Invocation {
  /** The command as the user typed it, such as `ringside-lab swarm`. */
  readonly as: string;
  readonly usage: string;
}

export type SubcommandMain = (args: readonly string[], invocation: Invocation) => Promise<void>;
