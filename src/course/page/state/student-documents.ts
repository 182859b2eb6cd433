// All of a student's work follows one rule: it is a WorkDocument whose name includes its owner.
import { create } from 'zustand';
import { getOrInsert } from '#base/collections.ts';
import { type DocumentKind, isEqual, WorkDocument } from '#laboratory/state/work-document.ts';
import { isHeir, loadStudents, NO_STUDENT, useOwner } from './enrolments';

/** By name. There is at most one for each item that this tab has shown to each student. */
const documents = new Map<string, unknown>();

/** Returns the owner's document. REQUIRES: kinds with the same name have the same type. */
export function ownedDocument<T>(owner: string, kind: DocumentKind<T>): WorkDocument<T> {
  const name = owner === NO_STUDENT ? kind.name : `${kind.name}@${owner}`;
  return getOrInsert(documents, name, () => new WorkDocument({ ...kind, name })) as WorkDocument<T>;
}

/** Like `ownedDocument`, for work that can be done without an enrolment. An heir's document follows that work. */
export function inheritedDocument<T>(owner: string, kind: DocumentKind<T>, inherits = isHeir): WorkDocument<T> {
  const unowned = ownedDocument(NO_STUDENT, kind);
  const readInherited = async (): Promise<T | undefined> =>
    inherits(owner) && !isEqual(await unowned.refresh(), kind.empty) ? unowned.value : undefined;

  return owner === NO_STUDENT ? unowned : ownedDocument(owner, { ...kind, readInherited });
}

/** Gives access to a document of whichever student is signed in. */
export function followOwner<T>(kind: DocumentKind<T>) {
  const of = (owner: string): WorkDocument<T> => inheritedDocument(owner, kind);
  const current = (): WorkDocument<T> => of(useOwner.getState());
  const useValue = create<T>()(() => kind.empty);
  const show = (value: T): void => useValue.setState(value, true);

  let unsubscribe = current().useValue.subscribe(show);
  useOwner.subscribe(() => {
    unsubscribe();
    unsubscribe = current().useValue.subscribe(show);
    show(current().value);
    void current().refresh();
  });
  of(NO_STUDENT).useValue.subscribe(() => isHeir(useOwner.getState()) && void current().refresh());

  return {
    of,
    useValue,
    get value(): T {
      return useValue.getState();
    },
    set: (value: T): void => current().set(value),
    load: (): Promise<void> => loadStudents().then(() => current().load()),
  };
}
