// Guesses the key column. Prefers a column named "key", then one with an id-like name and unique values.

interface NamedColumn {
  readonly name: string;
  readonly cells: readonly string[];
}

/** Likely key names, best first. They match a whole column name or its last word, as in customer_id. */
const NAMES = [
  'id',
  'uuid',
  'guid',
  'code',
  'sku',
  'slug',
  'email',
  'e-mail',
  'username',
  'login',
  'number',
  'nr',
  'no',
  'name',
];

/** Returns the index of the key column. */
export function findKeyColumn(columns: readonly NamedColumn[]): number {
  const explicit = columns.findIndex(({ name }) => name.trim().toLowerCase() === 'key');
  if (explicit !== -1) return explicit;
  const ranks = columns.map(({ name }) => keyNameRank(name));
  const distinct = columns.map(({ cells }) => areFilledAndUnique(cells));
  const bestNamedColumn = (allowed: readonly boolean[]): number =>
    ranks.reduce((found, rank, i) => (allowed[i] === true && rank < (ranks[found] ?? NAMES.length) ? i : found), -1);
  const filled = columns.map(({ cells }) => cells.some((cell) => cell !== ''));
  return (
    [bestNamedColumn(distinct), distinct.indexOf(true), bestNamedColumn(filled), filled.indexOf(true)].find(
      (index) => index >= 0,
    ) ?? 0
  );
}

export const isKeyName = (name: string): boolean => /^key$/i.test(name) || keyNameRank(name) < NAMES.length;

function keyNameRank(name: string): number {
  const whole = name.trim().toLowerCase();
  const last = /[^\s_.-]+$/.exec(name.trim().replace(/([a-z])([A-Z])/g, '$1 $2'))?.[0].toLowerCase() ?? '';
  const rank = NAMES.findIndex((one) => one === whole || one === last);
  return rank === -1 ? NAMES.length : rank;
}

const areFilledAndUnique = (cells: readonly string[]): boolean =>
  !cells.includes('') && new Set(cells).size === cells.length;
