// The Call line. It shows the best guess until the user edits it or picks another function.

import { useId } from 'react';
import { Button } from '#laboratory/components/button.tsx';
import { Select } from '#laboratory/components/fields.tsx';
import type { DebugRun } from '../conflicts/calls/debug-run';
import { CodeField } from './code-field';
import { editForm, useConflictForm } from './conflict-form';

const setCall = (call: string | undefined): void => editForm({ call });

export function CallField({ run }: { readonly run: DebugRun }) {
  const typed = useConflictForm((form) => form.call);
  const id = useId();
  const { offers = [], targetCall } = run;
  const text = typed ?? run.call ?? '';
  const others = offers.filter((offer) => offer !== text);

  return (
    <div className="space-y-1 text-xs">
      <div className="flex min-h-7 items-center gap-2">
        <label htmlFor={id} className="text-sm font-semibold">
          Call
        </label>
        <span className="min-w-0 flex-1 text-ink-2">
          {typed === undefined ? (
            'Edit it to match your program.'
          ) : (
            <Button look="link" onClick={() => setCall(undefined)}>
              Guess again
            </Button>
          )}
        </span>
        {others.length > 0 && (
          <div className="w-40">
            <Select
              aria-label="Other calls"
              value=""
              options={[['', `Other calls (${others.length})`], ...others]}
              onChange={setCall}
              className="h-7"
            />
          </div>
        )}
      </div>
      <CodeField
        id={id}
        value={text}
        placeholder={run.call ?? 'merge(base, local, remote)'}
        onChange={setCall}
        className="block max-h-20 resize-none py-1.5"
      />
      {targetCall !== undefined && (
        <p>
          <span role="status">The function changes its argument and returns nothing.</span>{' '}
          <Button look="link" title={targetCall} onClick={() => setCall(targetCall)}>
            Use that argument as the result
          </Button>
        </p>
      )}
    </div>
  );
}
