// Quotes the words of the commands that Ringside suggests.

/** bash, PowerShell or Command Prompt gives these a meaning between double quotes. */
const EXPANDED = /["“”„$`!%\n]|\\\\|\\$/;

/** Double quotes work in all three shells. A word that they would not protect is quoted for bash. */
export function shellWord(text: string): string {
  if (/^[\w./=-]+$/.test(text)) return text;
  return EXPANDED.test(text) ? `'${text.replaceAll("'", String.raw`'\''`)}'` : `"${text}"`;
}

/** Ends a command with a comment if it needs bash, because of a word from `shellWord` or a program's relative path. */
export function withShellNote(command: string): string {
  const needsBash = command.replace(/"[^"]*"/g, '').includes("'") || /^\S*\//.test(command);
  return needsBash ? `${command} # in bash` : command;
}
