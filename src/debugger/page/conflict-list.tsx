// The conflicts of a database or its export, grouped by what went wrong. Choosing one puts it into the form.
import { useEffect, useLayoutEffect, useMemo, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { countOf } from '#base/text/count-of.ts';
import { tryParseJson } from '#base/text/json-text.ts';
import { Alert } from '#laboratory/components/alert.tsx';
import { Button } from '#laboratory/components/button.tsx';
import type { StoredConflict } from '#simulator/interop/data/data-file.ts';
import { type ConflictExport, deletesText } from '#simulator/interop/data/database-export.ts';
import {
  findOffers,
  groupVerdicts,
  type ListedVerdict,
  listSummary,
  listWarning,
} from '../conflicts/checker/conflict-list';
import { listInWorker } from '../conflicts/checker-client';
import type { ModelSpec } from '../conflicts/model/model-spec';
import { isOwnCode, useConflictForm } from './conflict-form';
import { DocumentRows, GroupRow } from './conflict-group';
import { chooseConflict, hasList, useOpenExport } from './conflict-import';
import { DeclareButton } from './declare-button';
import { listInNode, type NodeModule } from './node-module';
import { TYPING_PAUSE_MS } from './use-merge-check';

const GROUPS_PER_PAGE = 50;

interface Judged {
  readonly exported?: ConflictExport;
  readonly verdicts?: readonly ListedVerdict[];
  /** The model under which they were given. */
  readonly model?: ModelSpec;
  readonly error?: string;
}

/** Judges all conflicts again after each change to the function. The last verdicts stay until then. */
function useVerdicts(exported: ConflictExport, node: NodeModule | undefined) {
  const { code, call, imports, model: typedModel } = useConflictForm();
  const mergeFunction = isOwnCode(code) ? code : undefined;
  const hasFunction = node !== undefined || mergeFunction !== undefined;
  const [judged, setJudged] = useState<Judged>({});
  const [isBusy, setBusy] = useState(false);

  useEffect(() => {
    setBusy(hasFunction);
    if (!hasFunction) return;

    const running = new AbortController();
    const { signal } = running;
    const { conflicts } = exported;
    // Only the search makes edits.
    const { edits, ...model } = Object(tryParseJson(typedModel));
    const finish = (outcome: Judged) => {
      if (signal.aborted) return;
      setJudged({ exported, ...outcome });
      setBusy(false);
    };
    const judge = () =>
      (node
        ? listInNode(node, { conflicts, model }, signal)
        : listInWorker({ conflicts, model, mergeFunction, imports, call: call?.trim() || undefined }, signal)
      ).then(
        (verdicts) => finish({ verdicts, model }),
        (thrown: unknown) => finish({ error: thrownMessage(thrown) }),
      );

    const timer = setTimeout(judge, node ? 0 : TYPING_PAUSE_MS);
    return () => {
      clearTimeout(timer);
      running.abort();
    };
  }, [exported, node, hasFunction, mergeFunction, call, imports, typedModel]);

  return { ...(hasFunction && judged.exported === exported && judged), isBusy, hasFunction };
}

interface ListProps {
  readonly exported: ConflictExport;
  readonly chosen: StoredConflict | undefined;
  readonly node: NodeModule | undefined;
}

function VerdictList({ exported, chosen, node }: ListProps) {
  const { conflicts, unfinished, deletes } = exported;
  const { verdicts, model, error, isBusy, hasFunction } = useVerdicts(exported, node);
  const groups = useMemo(() => groupVerdicts(verdicts ?? []), [verdicts]);
  const offers = useMemo(() => findOffers(verdicts ?? [], groups), [verdicts, groups]);
  const [groupCount, setGroupCount] = useState(GROUPS_PER_PAGE);

  const byKey = useMemo(
    () => new Map([...conflicts, ...(deletes?.documents ?? [])].map((one) => [one.key, one])),
    [conflicts, deletes],
  );
  const choice = { byKey, chosen, onChoose: (conflict: StoredConflict) => chooseConflict(exported, conflict) };
  const isEmpty = useConflictForm(({ siblings }) => siblings.every((text) => text === ''));
  const example = groups[0]?.documents[0];
  const worst = chosen === undefined && isEmpty && example ? byKey.get(example.key) : undefined;
  // A passive effect could run after another export has been opened, and bring this one back.
  useLayoutEffect(() => worst && chooseConflict(exported, worst), [exported, worst]);

  const unjudged = `${countOf(conflicts.length, 'conflict')}.${hasFunction ? '' : ' Add your merge function to judge them.'}`;
  return (
    <section aria-label="Conflicts" className="flex grow flex-col gap-1 text-xs wrap-anywhere">
      <Alert text={unfinished} className="font-semibold text-bad" />
      <p
        role="status"
        aria-label="All conflicts"
        aria-busy={isBusy}
        className={`font-semibold ${isBusy ? 'text-ink-2' : ''}`}
      >
        {verdicts ? listSummary(verdicts, model) : unjudged}
        {isBusy && ' Judging…'}
      </p>
      <Alert text={error} className="line-clamp-3 text-bad" />
      <Alert text={listWarning(verdicts ?? []) || undefined} className="text-warn" />
      {deletes?.keys.length ? <p className="text-ink-2">{deletesText(exported)}</p> : null}
      <ul
        className={`relative divide-y divide-line rounded-md border border-line empty:hidden lg:grow lg:basis-36 lg:overflow-y-auto lg:contain-size ${isBusy ? 'grayscale' : ''}`}
      >
        {verdicts === undefined && (
          <DocumentRows
            documents={conflicts.map(({ key, incomplete = '' }) => ({ key, text: incomplete }))}
            {...choice}
          />
        )}
        {groups.slice(0, groupCount).map((group) => (
          <GroupRow key={group.title} group={group} {...choice}>
            {offers
              .filter(({ kind, path }) => kind === group.kind && path === group.path)
              .map(({ path, question, types }) => (
                <p key={path} className="space-x-1 pr-2 pb-1 pl-6">
                  <span>{question}</span>{' '}
                  {types.map((type) => (
                    <DeclareButton key={type} path={path} type={type} disabled={isBusy} />
                  ))}
                </p>
              ))}
          </GroupRow>
        ))}
        {groups.length > groupCount && (
          <li className="px-6 py-1">
            <Button look="link" onClick={() => setGroupCount(2 * groupCount)}>
              Show more groups
            </Button>
          </li>
        )}
        {deletes?.keys.length ? (
          <GroupRow
            group={{
              tone: 'neutral',
              title: 'Not judged: a delete may compete with an edit',
              documents: deletes.keys.map((key) => ({
                key,
                text: byKey.has(key) ? '' : 'To open this document, export it.',
              })),
            }}
            {...choice}
          />
        ) : null}
      </ul>
    </section>
  );
}

export function ConflictList({ node }: Pick<ListProps, 'node'>) {
  const open = useOpenExport();
  return open && hasList(open.exported) && <VerdictList exported={open.exported} chosen={open.chosen} node={node} />;
}
