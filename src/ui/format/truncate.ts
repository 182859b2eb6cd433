// Truncates long keys and values for display.

export { truncateMiddle } from '../../base/text/truncate';

export const truncateEnd = (text: string, characters: number): string =>
  text.length > characters ? `${text.slice(0, characters - 1)}…` : text;
