// Verifies an assignment in a worker. Unmounting the component stops the worker.
import { useEffect, useRef, useState } from 'react';
import { thrownMessage } from '#base/lab-error.ts';
import { withChunkRetry } from '#laboratory/browser/chunk-retry.ts';
import type { Assignment } from '../../assignments/assignment';
import { assignmentText, parseAssignment } from '../../assignments/assignment-file';
import { verifyInWorker } from '../../gradebook/gradebook-client';

export function useVerification() {
  const [status, setStatus] = useState({ isBusy: false, error: '' });
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const verify = async (draft: Assignment, onVerified: (assignment: Assignment) => void): Promise<void> => {
    running.current = new AbortController();
    const { signal } = running.current;
    setStatus({ isBusy: true, error: '' });
    try {
      const assignment = parseAssignment(assignmentText(draft));
      await withChunkRetry(() => verifyInWorker(assignment, signal), { signal });
      onVerified(assignment);
      setStatus({ isBusy: false, error: '' });
    } catch (thrown) {
      setStatus({ isBusy: false, error: thrownMessage(thrown) });
    }
  };
  return { ...status, verify };
}
