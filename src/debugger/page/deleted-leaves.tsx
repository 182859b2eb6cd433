// Offers to judge a database's document together with one of its deleted leaves.
import { shortRevisionId } from '#base/couchdb-revision.ts';
import { Button } from '#laboratory/components/button.tsx';
import { deletedLeavesText, mayHideDelete } from '#simulator/interop/data/database-export.ts';
import { fieldText, useConflictForm } from './conflict-form';
import { showLeaves, useOpenExport } from './conflict-import';

const MAX_OFFERED_LEAVES = 5;

export function DeletedLeaves() {
  const fields = useConflictForm((form) => form.siblings);
  const { chosen, isDeleteUnjudged } = useOpenExport() ?? {};
  const { siblings = [], deletedLeaves = [] } = chosen ?? {};
  if (chosen === undefined || deletedLeaves.length === 0 || siblings.length === 0) return null;

  const included = isDeleteUnjudged ? undefined : deletedLeaves.find(({ leaf }) => fields.includes(fieldText(leaf)));
  if (included !== undefined && !mayHideDelete(chosen))
    return (
      <Button look="link" className="block min-h-6" onClick={() => showLeaves(chosen)}>
        Leave the deleted leaf out
      </Button>
    );

  const offered = deletedLeaves.filter((one) => one !== included).slice(0, MAX_OFFERED_LEAVES);
  if (offered.length === 0) return null;
  return (
    <p className="text-ink-2">
      {mayHideDelete(chosen) ? 'To judge a delete against the edit:' : deletedLeavesText(chosen)}{' '}
      {offered.map((deleted) => (
        <Button
          key={deleted.rev}
          look="link"
          className="mr-2 min-h-6"
          title={deleted.rev}
          onClick={() => showLeaves(chosen, deleted)}
        >
          Include {shortRevisionId(deleted.rev)}
        </Button>
      ))}
    </p>
  );
}
