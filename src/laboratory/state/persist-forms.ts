// Persists the main cluster's client forms and workload across reloads.

import { z } from 'zod';
import { omitUndefined } from '#base/collections.ts';
import { nodeId } from '#base/ids.ts';
import { loadPlanSchema } from '#simulator/lab/api/load-options.ts';
import { loadQuorumFields } from '#simulator/lab/api/quorum-schema.ts';
import { onPageHidden } from '#simulator/lab/browser-session/page-hidden.ts';
import { readStored, writeStored } from '../browser/local-storage';
import { type ClientForm, DEFAULT_FORM } from './client-form';
import { MAIN_RUN, mainRunForms, rootRunId, useRuns } from './runs';
import { useUiStore } from './ui-store';
import { useWorkload } from './workload';

const STORAGE_KEY = 'ringside.fields';
/** A draft that is longer than this is not saved. */
const MAX_VALUE_LENGTH = 10_000;

const draftSchema = z.object({
  text: z.string(),
  type: z.enum(['auto', 'string', 'json', 'bytes']),
  typed: z.boolean(),
});

const fieldsSchema = z.object({
  client: z.string(),
  workload: z
    .object({ ...loadPlanSchema.shape, via: z.array(z.string().transform(nodeId)) })
    .partial()
    .catch({}),
  forms: z.record(
    z.string(),
    z.object({
      key: z.string(),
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

/** Restores the saved forms and saves them again when the page is hidden or closed. */
export function persistForms(): void {
  const { clients, choose } = useUiStore.getState();
  const saved = readStored(STORAGE_KEY, fieldsSchema);
  if (saved !== undefined) {
    const known = Object.entries(saved.forms).filter(([name]) => clients.includes(name));
    choose({
      forms: new Map(known.map(([name, stored]) => [name, fromStoredForm(stored)])),
      ...(clients.includes(saved.client) ? { client: saved.client } : {}),
    });
    useWorkload.setState(omitUndefined(saved.workload));
  }

  onPageHidden(() => {
    const { client } = useUiStore.getState();
    const forms = [...mainRunForms()].map(([name, form]) => [name, toStoredForm(form)] as const);
    // Another run's workload may not suit the main cluster.
    const workload = rootRunId(useRuns.getState().shown) === MAIN_RUN ? useWorkload.getState() : saved?.workload;
    writeStored(STORAGE_KEY, { client, workload, forms: Object.fromEntries(forms) });
  });
}

type StoredForm = z.output<typeof fieldsSchema>['forms'][string];

const fromStoredForm = ({ value, drafts, via, choseAuto, ...fields }: StoredForm): ClientForm => ({
  ...DEFAULT_FORM,
  ...fields,
  drafts: new Map(value === undefined ? drafts : [[fields.key, value]]),
  via: via === 'auto' && !choseAuto ? undefined : via,
});

const toStoredForm = ({ key, drafts, retypedKey, via, blind, quorum }: ClientForm) => ({
  key,
  drafts: [...drafts].filter(([, { text }]) => text.length <= MAX_VALUE_LENGTH),
  retypedKey,
  via: via ?? 'auto',
  choseAuto: via === 'auto',
  blind,
  quorum,
});
