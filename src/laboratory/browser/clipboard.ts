// Copies text to the clipboard. Also works over plain http, where browsers provide no Clipboard API.

/** Must be called from a user gesture. Returns false if the browser does not allow copying. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyThroughSelection(text);
  }
}

/** Like `copyText`, but a rich-text editor pastes a link whose text is `title`. */
export async function copyLink(address: string, title: string): Promise<boolean> {
  const link = Object.assign(document.createElement('a'), { href: address, textContent: title });
  const fill = (event: ClipboardEvent): void => {
    event.clipboardData?.setData('text/plain', address);
    event.clipboardData?.setData('text/html', link.outerHTML);
    event.preventDefault();
  };

  document.addEventListener('copy', fill);
  const isCopied = copyThroughSelection(address);
  document.removeEventListener('copy', fill);
  return isCopied || copyText(address);
}

function copyThroughSelection(text: string): boolean {
  const focused = document.activeElement;
  const field = Object.assign(document.createElement('textarea'), {
    value: text,
    readOnly: true,
    className: 'sr-only',
  });
  // Elements outside an open modal dialog cannot take the focus.
  (focused?.closest('[role=dialog]') ?? document.body).append(field);
  field.focus({ preventScroll: true });
  field.select();
  const isCopied = document.execCommand('copy');
  if (focused instanceof HTMLElement) focused.focus();
  field.remove();
  return isCopied;
}
