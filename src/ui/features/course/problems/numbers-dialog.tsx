// The form in which a teacher enters their own numbers for a kind of problem.
import { type FormEvent, useState } from 'react';
import { thrownMessage } from '../../../../base/lab-error';
import type { FormTexts, ProblemKind } from '../../../../course/problems/problem';
import { pageUrl } from '../../../browser/address';
import { Button } from '../../../components/button';
import { DialogFrame } from '../../../components/dialog-frame';
import { Input, Labelled, TextArea } from '../../../components/fields';
import { problemRoute } from '../../../state/routes';
import { LinkField } from '../../laboratory/sharing/link-field';

const MAX_CHARACTERS = 2000;

interface NumbersDialogProps {
  readonly kind: ProblemKind;
  readonly initial: FormTexts;
  /** The label of the submit button. */
  readonly action: string;
  /** Called only with valid numbers. */
  readonly onSubmit: (texts: FormTexts) => void;
  readonly onClose: () => void;
}

function errorOf(kind: ProblemKind, texts: FormTexts): string | undefined {
  try {
    kind.fromTexts(texts);
    return undefined;
  } catch (thrown) {
    return thrownMessage(thrown).replace('Invalid configuration: ', '');
  }
}

export function NumbersDialog({ kind, initial, action, onSubmit, onClose }: NumbersDialogProps) {
  const [texts, setTexts] = useState(initial);
  const error = errorOf(kind, texts);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    if (error !== undefined) return;
    onClose();
    onSubmit(texts);
  };
  return (
    <DialogFrame
      title={`${kind.title}: your own numbers`}
      onClose={onClose}
      footer={
        <>
          <p role="status" className="basis-full text-bad empty:hidden">
            {error}
          </p>
          <Button onClick={onClose}>Cancel</Button>
          <Button look="primary" type="submit" form="own-numbers" disabled={error !== undefined}>
            {action}
          </Button>
        </>
      }
    >
      <form id="own-numbers" onSubmit={submit} className="space-y-3">
        {kind.fields.map(({ name, label, isList }) => {
          const props = {
            value: texts[name] ?? '',
            maxLength: MAX_CHARACTERS,
            spellCheck: false,
            autoCapitalize: 'none',
            onChange: (typed: string) => setTexts({ ...texts, [name]: typed }),
          };
          return (
            <Labelled key={name} label={label}>
              {isList ? <TextArea {...props} rows={6} /> : <Input {...props} />}
            </Labelled>
          );
        })}
        <p className="flex flex-wrap gap-2 empty:hidden">
          {Object.entries(kind.examples).map(([title, example]) => (
            <Button key={title} size="small" onClick={() => setTexts(example)}>
              {title}
            </Button>
          ))}
        </p>
        {error === undefined && <LinkField address={pageUrl(problemRoute(kind.name, texts))} note={undefined} />}
      </form>
    </DialogFrame>
  );
}
