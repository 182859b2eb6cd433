// Persists the main cluster's key, client forms and workload across reloads, and passes them to a tab that takes it over.

import { z } from 'zod';
import { omitUndefined } from '#base/collections.ts';
import { nodeId } from '#base/ids.ts';
import { loadPlanSchema } from '#simulator/lab/api/load-options.ts';
import { loadQuorumFields } from '#simulator/lab/api/quorum-schema.ts';
import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import { readStored, writeStored } from '../browser/local-storage';
import { type ClientForm, DEFAULT_FORM, withDraft } from './client-form';
import { changeForm, formOf } from './clients';
import { MAIN_RUN, mainRunState, type Runs, rootRunId, useRuns } from './runs';
import { setKey } from './selected-key';
import { DEFAULT_KEY, type UiState, useUiStore } from './ui-store';
import { useWorkload } from './workload';

const STORAGE_KEY = 'ringside.fields';
/** A draft that is longer than this is not saved. */
const MAX_VALUE_LENGTH = 10_000;
/** A window beside another one is never hidden, so changes are also saved after this long. */
const SAVE_DELAY_MS = 200;

const draftSchema = z.object({
  text: z.string(),
  type: z.enum(['auto', 'string', 'json', 'bytes']),
  typed: z.boolean(),
});

const fieldsSchema = z.object({
  key: z.string().optional(),
  client: z.string(),
  workload: z
    .object({ ...loadPlanSchema.shape, via: z.array(z.string().transform(nodeId)) })
    .partial()
    .catch({}),
  forms: z.record(
    z.string(),
    z.object({
      /** In earlier releases, each form had a key. */
      key: z.string().optional(),
      drafts: z.array(z.tuple([z.string(), draftSchema])).default([]),
      retypedKey: z.string().optional(),
      /** Earlier releases had one draft, which belongs to `key`. */
      value: draftSchema.optional(),
      via: z.string(),
      /** Without this, a `via` of `auto` means that the user has chosen nothing. */
      choseAuto: z.boolean().optional(),
      blind: z.boolean(),
      quorum: z.object(loadQuorumFields).default({}),
    }),
  ),
});

/** False in a tab that waits for the cluster of another, watches it, or has lost its own to another. */
const ownsCluster = ({ mainLab }: Runs): boolean =>
  mainLab?.narrate !== undefined && mainLab.status().phase !== 'closed';

/** What is stored, and the page's state, when this tab last read or wrote the forms. */
const synchronised = () => ({
  stored: JSON.stringify(readStored(STORAGE_KEY, fieldsSchema)),
  ui: useUiStore.getState(),
});

const showsMainCluster = (): boolean => rootRunId(useRuns.getState().shown) === MAIN_RUN;

/** Restores the saved forms, and saves them from then on. */
export function persistForms(): void {
  restore();
  let last = synchronised();

  // Another run's workload may not suit the main cluster.
  let workload = useWorkload.getState();
  const save = (): void => {
    if (!ownsCluster(useRuns.getState())) return;

    if (showsMainCluster()) workload = useWorkload.getState();
    const { selectedKey: key, forms } = mainRunState();
    const stored = Object.fromEntries([...forms].map(([name, form]) => [name, toStoredForm(form)]));
    writeStored(STORAGE_KEY, { key, client: useUiStore.getState().client, workload, forms: stored });
    last = synchronised();
  };
  onPageHidden(save);

  let timer: ReturnType<typeof setTimeout> | undefined;
  useUiStore.subscribe((now, before) => {
    if (now.forms === before.forms && now.selectedKey === before.selectedKey && now.client === before.client) return;
    clearTimeout(timer);
    timer = setTimeout(save, SAVE_DELAY_MS);
  });

  useRuns.subscribe((now, before) => {
    if (now.mainLab === before.mainLab || !ownsCluster(now) || !showsMainCluster()) return;
    if (synchronised().stored !== last.stored) takeOverForms(last.ui);
  });
}

function restore(): void {
  const { clients, choose } = useUiStore.getState();
  const saved = readStored(STORAGE_KEY, fieldsSchema);
  if (saved === undefined) return;

  const key = saved.key ?? saved.forms[saved.client]?.key ?? DEFAULT_KEY.selectedKey;
  if (key !== useUiStore.getState().selectedKey) setKey(key);

  const known = Object.entries(saved.forms).filter(([name]) => clients.includes(name));
  choose({
    forms: new Map(known.map(([name, stored]) => [name, fromStoredForm(stored)])),
    ...(clients.includes(saved.client) ? { client: saved.client } : {}),
  });
  useWorkload.setState(omitUndefined(saved.workload));
}

/** Takes the forms of the tab that had the cluster. What the user has typed here since `before` stays. */
function takeOverForms(before: UiState): void {
  const own = useUiStore.getState();
  restore();

  if (own.keyCause === 'typing' && own.selectedKey !== before.selectedKey) setKey(own.selectedKey);
  for (const [client, { drafts }] of own.forms)
    for (const [key, draft] of drafts)
      if (draft.typed && draft !== formOf(before, client).drafts.get(key))
        changeForm(client, (form) => withDraft(form, key, draft));
}

type StoredForm = z.output<typeof fieldsSchema>['forms'][string];

const fromStoredForm = ({ key, value, drafts, via, choseAuto, ...fields }: StoredForm): ClientForm => ({
  ...DEFAULT_FORM,
  ...fields,
  drafts: new Map(key === undefined || value === undefined ? drafts : [[key, value]]),
  via: via === 'auto' && !choseAuto ? undefined : via,
});

const toStoredForm = ({ drafts, retypedKey, via, blind, quorum }: ClientForm) => ({
  drafts: [...drafts].filter(([, { text }]) => text.length <= MAX_VALUE_LENGTH),
  retypedKey,
  via: via ?? 'auto',
  choseAuto: via === 'auto',
  blind,
  quorum,
});
