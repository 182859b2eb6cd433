// Describes a type of file that a product adds to those that `detectFile` knows. Workers and Node load these too.

export interface FileType {
  /** A noun that follows “a” in messages. */
  readonly name: string;
  /** Recognises a file that states its type. `format` is its field of that name, without `ringside-`. */
  readonly isMarked?: (format: string | undefined, text: string) => boolean;
  /** Recognises a file by its fields. Such a file may also be data, so a format that the user chooses comes first. */
  readonly hasShape?: (text: string) => boolean;
  /** Why such a file cannot be opened, as a clause such as “it is empty”. */
  readonly rejection?: string;
  /** Makes the `lab` subcommand refuse such a file, and says what to do with it instead. */
  readonly labAdvice?: string;
}
