// The live class that this tab teaches.
import { create } from 'zustand';
import { thrownMessage } from '#base/lab-error.ts';
import { toast } from '#laboratory/browser/toast.ts';
import type { RequestQueue } from '../../classroom/client/request-queue';
import type { CartMerge } from '../../classroom/client/shared-cart';
import type { TeacherClient } from '../../classroom/client/teacher-client';

export interface LiveClass {
  readonly teacher: TeacherClient;
  readonly requests: RequestQueue;
}

interface ClassStore {
  /** `teacher` and `requests` change in place, so this object is replaced to trigger a re-render. */
  readonly live: LiveClass | undefined;
  readonly dialog: 'join' | 'students' | 'end' | undefined;
  /** The latest edit of the shared cart that brought back a removed item. */
  readonly lastMerge?: CartMerge | undefined;
}

export const useClass = create<ClassStore>()(() => ({ live: undefined, dialog: undefined }));

export const showClassDialog = (dialog: ClassStore['dialog']): void => useClass.setState({ dialog });

export const showErrorOnFailure = (action: Promise<unknown>): void =>
  void action.catch((thrown: unknown) => toast.error(thrownMessage(thrown), { id: 'live-class' }));
