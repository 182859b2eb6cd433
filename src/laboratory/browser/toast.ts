// Toast notifications. Loads sonner lazily to keep it out of the first paint.
import type { ExternalToast, toast as sonnerToast } from 'sonner';
import { thrownMessage } from '#base/lab-error.ts';
import { announce } from '../announcer/announcer';

let connect: (show: typeof sonnerToast) => void;
const toaster = new Promise<typeof sonnerToast>((resolve) => {
  connect = resolve;
});

/** Called by the Toaster component when it mounts. Toasts raised before that are queued. */
export const connectToaster = (show: typeof sonnerToast): void => connect(show);

const withSonner = (callback: (toast: typeof sonnerToast) => unknown): void => void toaster.then(callback);

function notify(type: 'message' | 'error', text: string, options?: ExternalToast): void {
  const { description, action } = options ?? {};
  const detail = typeof description === 'string' ? ` ${description}` : '';
  announce(`${text}${detail}${action === undefined ? '' : ' Press Alt T for its button.'}`, 'notice');
  withSonner((show) => (type === 'error' ? show.error : show)(text, options));
}

export const toast = Object.assign((text: string, options?: ExternalToast): void => notify('message', text, options), {
  error: (text: string, options?: ExternalToast): void => notify('error', text, options),
  dismiss: (id: string): void => withSonner((show) => show.dismiss(id)),
});

export const showError = (thrown: unknown): void => toast.error(thrownMessage(thrown));

export async function withErrorToast(act: () => unknown): Promise<void> {
  try {
    await act();
  } catch (thrown) {
    showError(thrown);
  }
}
