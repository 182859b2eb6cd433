// A question with its answers, shown as a notification so that the page behind it stays in view.

import { announce } from '../announcer/announcer';
import { toast } from './toast';

export interface Choice {
  readonly label: string;
  readonly choose?: () => void;
}

/** The first choice gets the focus, so it must be harmless. Asking again with the same `id` replaces the question. */
export function ask(id: string, title: string, text: string, choices: readonly Choice[]): void {
  const description = (
    <>
      <p className="text-ink wrap-anywhere">{text}</p>
      <p className="mt-2 flex flex-wrap gap-1.5">
        {choices.map(({ label, choose }, i) => (
          <button
            key={label}
            type="button"
            className={`h-7 rounded-md border px-2 ${i === 0 ? 'border-transparent bg-accent font-medium text-accent-ink' : 'border-line text-ink hover:bg-raised'}`}
            // biome-ignore lint/a11y/noAutofocus: a keyboard shortcut can ask the question
            autoFocus={i === 0}
            onClick={() => {
              toast.dismiss(id);
              choose?.();
            }}
          >
            {label}
          </button>
        ))}
      </p>
    </>
  );
  toast(title, { id, description, duration: Number.POSITIVE_INFINITY });
  announce(text, 'notice');
}
