// Summarises a table for events and statistics.
import { userKeyOf } from '../format/internal-key';
import type { TableMeta } from '../format/version-edit';
import { printableKey, type TableSummary } from '../storage-event';

export const summariseTable = ({ table, level, bytes, smallest, largest }: TableMeta): TableSummary => ({
  table,
  level,
  bytes,
  smallest: printableKey(userKeyOf(smallest)),
  largest: printableKey(userKeyOf(largest)),
});
