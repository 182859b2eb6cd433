// Compares and shows the ids that students type.

/** Normalises a student id, so that comparisons ignore case and white space. */
export const normalizeStudentId = (id: string): string =>
  id
    .normalize('NFKC')
    .replace(/[\s\p{Cf}]/gu, '')
    .toLowerCase();

export const isSameId = (one: string, other: string): boolean => normalizeStudentId(one) === normalizeStudentId(other);

export const studentText = ({ name, id }: Readonly<Record<'name' | 'id', string>>): string => `${name} (${id})`;
