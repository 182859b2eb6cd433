// The form in which a teacher adapts a problem: its numbers, its parts and its wording.
import { type FormEvent, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { pageUrl } from '#laboratory/browser/address.ts';
import { Button } from '#laboratory/components/button.tsx';
import { DialogFrame } from '#laboratory/components/dialog-frame.tsx';
import { Checkbox, CheckboxGroup, Input, Labelled, TextArea } from '#laboratory/components/fields.tsx';
import { LinkField } from '#laboratory/sharing/link-field.tsx';
import { ConfigError, problemsText } from '#simulator/lab/settings/validate-settings.ts';
import { askedTopics, type FormTexts, type ProblemKind } from '../../problems/problem';
import { addressFields, type ProblemSource, problemFrom } from '../../problems/problem-address';
import { MAX_WORDING_CHARACTERS } from '../../problems/problem-options';
import { problemRoute } from '../state/routes';

const MAX_CHARACTERS = 2000;

interface ProblemDialogProps {
  readonly kind: ProblemKind;
  /** The form has fields for numbers only if this has some. */
  readonly initial: ProblemSource;
  /** The label of the submit button. */
  readonly action: string;
  /** Called only with a valid problem. Options that have their default are undefined. */
  readonly onSubmit: (source: ProblemSource) => void;
  readonly onClose: () => void;
}

function preview(kind: ProblemKind, source: ProblemSource): { question?: string; error?: string } {
  try {
    return problemFrom(kind, source);
  } catch (thrown) {
    return { error: thrown instanceof ConfigError ? problemsText(thrown.problems) : thrownMessage(thrown) };
  }
}

export function ProblemDialog({ kind, initial, action, onSubmit, onClose }: ProblemDialogProps) {
  const [source, setSource] = useState(initial);
  const { question, error } = preview(kind, source);

  const change = (fields: Partial<ProblemSource>): void => setSource({ ...source, ...fields });
  const chooseParts = (parts: readonly string[]): void =>
    change({ parts: parts.join() === askedTopics(kind, {}).join() ? undefined : [...parts] });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (error !== undefined) return;
    onClose();
    onSubmit(source);
  };

  return (
    <DialogFrame
      title={`${kind.title}: ${source.numbers === undefined ? 'parts and wording' : 'your own numbers'}`}
      onClose={onClose}
      footer={
        <>
          <p role="status" className="basis-full text-bad empty:hidden">
            {error}
          </p>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" form="own-problem" disabled={error !== undefined}>
            {action}
          </Button>
        </>
      }
    >
      <form id="own-problem" onSubmit={submit} className="space-y-3">
        {source.numbers !== undefined && (
          <NumberFields kind={kind} texts={source.numbers} onChange={(numbers) => change({ numbers })} />
        )}
        {kind.topics.length > 1 && (
          <CheckboxGroup
            title="Parts to ask"
            all={kind.topics.map(({ name }) => name)}
            labels={Object.fromEntries(kind.topics.map(({ name, title }) => [name, title]))}
            chosen={askedTopics(kind, source)}
            onChange={chooseParts}
          />
        )}
        {kind.allowsAnyOrder && (
          <Checkbox checked={source.anyOrder === true} onChange={(isOn) => change({ anyOrder: isOn || undefined })}>
            Accept replicas in any order
          </Checkbox>
        )}
        <Labelled label="Your wording, shown above the question">
          <TextArea
            rows={3}
            maxLength={MAX_WORDING_CHARACTERS}
            value={source.wording ?? ''}
            onChange={(typed) => change({ wording: typed || undefined })}
          />
        </Labelled>
        <p className="font-semibold empty:hidden">{question}</p>
        {error === undefined && (
          <LinkField
            address={pageUrl(problemRoute(kind.name, addressFields(kind, source)))}
            note="This link opens the practice page, which shows the answers."
          />
        )}
      </form>
    </DialogFrame>
  );
}

interface NumberFieldsProps {
  readonly kind: ProblemKind;
  readonly texts: FormTexts;
  readonly onChange: (texts: FormTexts) => void;
}

function NumberFields({ kind, texts, onChange }: NumberFieldsProps) {
  return (
    <>
      {kind.fields.map(({ name, label, isList }) => {
        const props = {
          value: texts[name] ?? '',
          maxLength: MAX_CHARACTERS,
          spellCheck: false,
          autoCapitalize: 'none',
          onChange: (typed: string) => onChange({ ...texts, [name]: typed }),
        };
        return (
          <Labelled key={name} label={label}>
            {isList ? <TextArea {...props} rows={6} /> : <Input {...props} />}
          </Labelled>
        );
      })}
      <p className="flex flex-wrap gap-2 empty:hidden">
        {Object.entries(kind.examples).map(([title, example]) => (
          <Button key={title} size="small" onClick={() => onChange(example)}>
            {title}
          </Button>
        ))}
      </p>
    </>
  );
}
