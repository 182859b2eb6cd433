// Shows the data model (how each field should merge) and lets the user correct it, per field or as JSON.

import { useMemo } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { parseJsonFile } from '#base/text/json-text.ts';
import { Button } from '#laboratory/components/button.tsx';
import { Checkbox, Select } from '#laboratory/components/fields.tsx';
import { parseModel } from '../conflicts/checker/check-input';
import { modelFor } from '../conflicts/model/declarations';
import { locationText } from '../conflicts/model/diff';
import { allFields, type Conflict, type Field, isArray, isObject } from '../conflicts/model/field';
import { SIDES } from '../conflicts/model/intended';
import { findJsonStrings, mapConflict } from '../conflicts/model/json-strings';
import { type FieldSpec, isModelGiven, type ModelSpec, specText } from '../conflicts/model/model-spec';
import { normalisePath, resolveModel } from '../conflicts/model/resolve-model';
import { CodeField } from './code-field';
import { editForm } from './conflict-form';

const JSON_PLACEHOLDER = `{
  "waive": ["associativity"],
  "edits": { "book": "(seats, { client, pick }) => …" },
  "invariant": "(merged, base, siblings) => …"
}`;

const setText = (model: string): void => editForm({ model });

export function ModelEditor({ state }: { readonly state: ModelState }) {
  const { text, model, root, error, conflict } = state;
  const updateModel = (change: ModelSpec) => setText(JSON.stringify({ ...model, ...change }, undefined, 2));

  const setType = (field: Field, spec: FieldSpec) => {
    // When a container's type changes, drop the types set on its inner fields, which may no longer apply.
    const keepsInner = field.spec.type === spec.type;
    const own = normalisePath(field.path);
    const kept = Object.entries(model.fields ?? {}).filter(([given]) => {
      const path = normalisePath(given);
      return path !== own && (keepsInner || (own !== '' && !path.startsWith(`${own}.`)));
    });
    updateModel({ fields: { ...Object.fromEntries(kept), [field.path]: spec } });
  };

  const flags = [
    ['deletes', 'Clients delete the key', conflict.siblings.includes(undefined)],
    ['missingBase', 'Siblings may have no base', conflict.base === undefined && model.edits === undefined],
  ] as const;

  return (
    <section aria-label="Data model" className="space-y-2">
      <details className="space-y-2">
        <summary className="cursor-pointer py-1 font-semibold">
          Data model{' '}
          <span className="text-xs font-normal text-ink-2">{isModelGiven(model) ? 'in use' : 'optional'}</span>
        </summary>
        <p className="text-xs text-ink-2">Confirm how each field should merge to turn the check into a test.</p>
        <ul className="max-h-56 space-y-1 overflow-auto">
          {allFields(root).map((field) => (
            <FieldRow key={field.path} field={field} onChange={(spec) => setType(field, spec)} />
          ))}
        </ul>
        <div className="flex flex-wrap gap-x-4 gap-y-1 text-xs">
          {flags.map(([name, label, inferred]) => (
            <Checkbox
              key={name}
              className="min-h-6 gap-1.5"
              checked={Boolean(model[name] ?? inferred)}
              onChange={(isOn) => updateModel({ [name]: isOn })}
            >
              {label}
            </Checkbox>
          ))}
          <label className="flex min-h-6 flex-wrap items-center gap-1.5 whitespace-nowrap">
            Conflicts are won by
            <Select
              value={model.winner ?? ''}
              options={[['', 'no fixed side'], ...SIDES]}
              onChange={(side) => updateModel({ winner: SIDES.find((one) => one === side) })}
              className="h-7 w-auto"
            />
          </label>
        </div>
        <details className="text-xs">
          <summary className="cursor-pointer py-1 text-ink-2">
            Edit as JSON: options, custom edits and an invariant
          </summary>
          <CodeField
            aria-label="Data model as JSON"
            rows={5}
            value={text}
            placeholder={JSON_PLACEHOLDER}
            aria-invalid={error !== undefined}
            onChange={setText}
          />
        </details>
      </details>
      {error !== undefined && (
        <p className="text-xs break-words text-bad">
          <span role="alert">{error}</span>{' '}
          <Button look="link" onClick={() => setText('')}>
            Reset the model
          </Button>
        </p>
      )}
    </section>
  );
}

function FieldRow({ field, onChange }: { readonly field: Field; readonly onChange: (spec: FieldSpec) => void }) {
  const { path, spec, source, candidates } = field;
  const choices = new Map([...candidates, ...mergeTypeChoicesFor(field)].map((one) => [specText(one), one]));
  const name = locationText(path);
  return (
    <li className="grid grid-cols-[minmax(0,1fr)_4.25rem] items-center gap-x-2 text-xs">
      <span className="col-span-2 font-mono break-words">
        {name} {source === 'ambiguous' && <span className="font-sans text-warn">ambiguous</span>}
      </span>
      <Select
        aria-label={`Type of ${name}`}
        value={specText(spec)}
        options={[...choices.keys()]}
        onChange={(label) => onChange(choices.get(label) ?? spec)}
        className="h-7"
      />
      {source !== 'given' && candidates.length > 1 ? (
        <Button size="tiny" aria-label={`Confirm the type of ${name}`} onClick={() => onChange(spec)}>
          Confirm
        </Button>
      ) : (
        <span className="text-center text-ink-2">{source}</span>
      )}
    </li>
  );
}

/** Returns the merge types to offer for a field, judging by its first sample value. */
function mergeTypeChoicesFor({ samples: [sample], samples }: Field): readonly FieldSpec[] {
  const withBasicTypes = (...types: readonly FieldSpec['type'][]) =>
    [...types, 'register', 'constant', 'ignore'].map((type) => ({ type }) as FieldSpec);
  if (isArray(sample)) {
    const keys = Object.keys(samples.filter(isArray).flat().find(isObject) ?? {});
    const keyed = (['keyed-list', 'ordered-list'] as const).flatMap((type) => keys.map((key) => ({ type, key })));
    return [...keyed, ...withBasicTypes('set', 'ordered-list', 'record')];
  }
  if (isObject(sample))
    return [
      ...withBasicTypes('record', 'map', 'per-client-counter'),
      ...Object.keys(sample).map((by) => ({ type: 'lww' as const, by })),
    ];
  return withBasicTypes(
    typeof sample === 'number' ? 'counter' : 'text',
    'max',
    'min',
    'timestamp',
    'version',
    'writer',
  );
}

export interface ModelState {
  readonly conflict: Conflict;
  /** The model as JSON; empty if everything is inferred. */
  readonly text: string;
  readonly model: ModelSpec;
  /** The tree of fields with their types. If `error` is set, the user's model is ignored and all types are inferred. */
  readonly root: Field;
  readonly error: string | undefined;
}

/**
 * Resolves the field types of a conflict from the data model that the user is editing. If the model `isShared` with
 * other documents, it may name fields that this one lacks.
 */
export function useDataModel(conflict: Conflict, text: string, isShared = false): ModelState {
  const resolved = useMemo(() => {
    let model: ModelSpec = {};
    try {
      if (text.trim() !== '') model = parseModel(parseJsonFile(text, 'bad-config', 'Cannot read the model').value);
      // The checker looks inside JSON text, so its suggestions may name paths that the text itself lacks.
      const json = model.fields && findJsonStrings(conflict, model);
      return {
        model,
        root: resolveModel(
          json ? mapConflict(conflict, json.parse) : conflict,
          isShared ? modelFor(conflict, model) : model,
        ),
        error: undefined,
      };
    } catch (thrown) {
      return { model, root: resolveModel(conflict, {}), error: thrownMessage(thrown) };
    }
  }, [conflict, text, isShared]);
  return { conflict, text, ...resolved };
}
