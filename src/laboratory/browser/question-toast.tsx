// A question with its answers, shown as a notification so that the page behind it stays in view.

import type { KeyboardEvent } from 'react';
import { announce } from '../announcer/announcer';
import { toast } from './toast';

export interface Choice {
  readonly label: string;
  readonly choose?: () => void;
}

/** The first choice gets the focus, so it must be harmless. Asking again with the same `id` replaces the question. */
export function ask(id: string, title: string, text: string, choices: readonly Choice[]): void {
  const opener = document.activeElement;
  const answer = ({ choose }: Choice): void => {
    toast.dismiss(id);
    if (opener instanceof HTMLElement) opener.focus({ preventScroll: true });
    choose?.();
  };
  const cancelOnEscape = (event: KeyboardEvent): void => {
    const cancel = choices.find(({ choose }) => choose === undefined);
    if (event.key !== 'Escape' || cancel === undefined) return;
    event.preventDefault();
    answer(cancel);
  };

  const description = (
    <div className="flex flex-wrap items-center gap-x-3 gap-y-1">
      <p className="text-ink wrap-anywhere">{text}</p>
      <p className="flex flex-wrap gap-1.5">
        {choices.map((choice, i) => (
          <button
            key={choice.label}
            type="button"
            className={`h-7 rounded-md border px-2 ${i === 0 ? 'border-transparent bg-accent font-medium text-accent-ink' : 'border-line text-ink hover:bg-raised'}`}
            // biome-ignore lint/a11y/noAutofocus: a keyboard shortcut can ask the question
            autoFocus={i === 0}
            onKeyDown={cancelOnEscape}
            onClick={() => answer(choice)}
          >
            {choice.label}
          </button>
        ))}
      </p>
    </div>
  );
  toast(title, { id, description, duration: Number.POSITIVE_INFINITY });
  announce(text, 'notice');
}
