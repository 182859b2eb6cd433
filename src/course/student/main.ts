// The student page of a live class. It runs no cluster and uses no framework, so it loads quickly in a large class.
import { thrownMessage } from '#base/lab-error.ts';
import { type CartOperation, type Credentials, StudentClient } from '../classroom/client/student-client';
import { MAX_ITEM_LENGTH, MAX_NAME_LENGTH } from '../classroom/wire/limits';
import { REJECTIONS } from '../classroom/wire/rejections';
import { renderCart } from './cart-view';
import { requireElement, setText } from './dom';
import { renderLesson } from './lesson-view';

const STORAGE_KEY = 'ringside.student-token';

/** Returns the token saved by an earlier visit, which lets a reloaded page rejoin the class. */
function savedToken(): string | undefined {
  try {
    return localStorage.getItem(STORAGE_KEY) ?? undefined;
  } catch {
    return undefined; // storage is blocked
  }
}

function saveToken(token: string | undefined): void {
  try {
    if (token === undefined) localStorage.removeItem(STORAGE_KEY);
    else localStorage.setItem(STORAGE_KEY, token);
  } catch {
    // Storage is blocked, so the token lasts only until the page closes.
  }
}

const inputById = (id: string): HTMLInputElement => requireElement(id);

/** The invitation code in the QR code's URL, if any. Student tokens for that class start with this code. */
let invitation = /^#([0-9a-f]{32})$/.exec(window.location.hash)?.[1];
let client: StudentClient | undefined;
let unacknowledged = 0;

function connect(credentials: Credentials): void {
  setText('error', '');
  client = new StudentClient(window.location.href, credentials, () => {
    const { status, view } = client ?? {};
    if (view !== undefined) saveToken(view.token);
    if (typeof status === 'object') {
      // Show no error if a token saved on an earlier visit belongs to a class that has ended.
      const isStale = status.closed === 'ended' && view === undefined && 'token' in credentials && !invitation;
      setText('error', isStale ? '' : REJECTIONS[status.closed]);
      if (status.closed === 'ended') invitation = undefined;
      if (status.closed !== 'removed') saveToken(undefined);
      client = undefined;
    }
    render();
  });
  render();
}

function trackPendingCall(action: Promise<void> | undefined): void {
  setText('error', '');
  unacknowledged += 1;
  render();
  void Promise.resolve(action)
    .catch((thrown: unknown) => setText('error', thrownMessage(thrown)))
    .then(() => {
      unacknowledged -= 1;
      render();
    });
}

const request = (operation: CartOperation): void => trackPendingCall(client?.request(operation));

let shownVersion = 0;

function render(): void {
  const view = client?.view;
  const activity = view?.state.activity;
  const isSending = unacknowledged > 0;
  const connecting = view === undefined ? 'Connecting to the class…' : 'Connection lost. Reconnecting…';
  const frozen = view?.state.isFrozen ? REJECTIONS.frozen : '';
  setText('status', client?.status === 'connecting' ? (client.problem ?? connecting) : frozen);
  setText('student-name', view?.name ?? '');
  requireElement('join').hidden = client !== undefined;
  requireElement('code-field').hidden = invitation !== undefined;
  inputById('code').required = invitation === undefined;
  for (const kind of ['waiting', 'lesson', 'cart']) requireElement(kind).hidden = activity?.kind !== kind;
  if (view === undefined || activity === undefined) return;
  if (view.state.version !== shownVersion) setText('error', ''); // an error about the old state no longer applies
  shownVersion = view.state.version;
  if (activity.kind === 'cart') renderCart({ sides: activity.sides, view, isSending, request });
  if (activity.kind === 'lesson')
    renderLesson({ activity, view, isSending, vote: (poll, choice) => trackPendingCall(client?.vote(poll, choice)) });
}

inputById('name').maxLength = MAX_NAME_LENGTH;
inputById('item').maxLength = MAX_ITEM_LENGTH;
requireElement('join').onsubmit = (event) => {
  event.preventDefault();
  connect({ code: invitation ?? inputById('code').value, name: inputById('name').value });
};
requireElement('add').onsubmit = (event) => {
  event.preventDefault();
  const item = inputById('item').value.trim();
  if (item !== '') request({ op: 'add', item });
  inputById('item').value = '';
};
requireElement('refresh').onclick = () => request({ op: 'read' });
document.addEventListener('visibilitychange', () => void client?.sync());
window.addEventListener('hashchange', () => window.location.reload()); // the user scanned another class's QR code

const token = savedToken();
if (token?.startsWith(invitation ?? '')) connect({ token });
else render();
