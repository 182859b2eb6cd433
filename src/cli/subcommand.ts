// The interface that each subcommand implements.

export interface Invocation {
  /** The command as the user typed it, such as `ringside-lab swarm`. */
  readonly as: string;
  readonly usage: string;
}

export type SubcommandMain = (args: readonly string[], invocation: Invocation) => Promise<void>;
