// The states between which Undo and Redo move a lab.
import { type LabTime, labTime } from '#base/ids.ts';
import { LabError } from '#base/lab-error.ts';
import { toTagAndPayload } from '#store/protocol/value.ts';
import type { LoggedCommand } from '../../cluster/conductor/commands/command';
import type { RewindSource } from '../../cluster/conductor/conductor-api';
import { packDiskCopy } from '../../cluster/conductor/journal/initial-disks';
import type { ReplaySession } from '../../cluster/conductor/replay/replay-sessions';
import type { ObservableLab } from '../api/lab-api';
import { ClusterLab } from '../facade/cluster-lab';
import { checkJournal } from '../runs/command-schema';
import { workOf, workOfRun } from '../runs/replay-work';
import { captureStoppedRun, PROTOCOL_REVISION, type Run, withoutLastCommands } from '../runs/run-file';

export interface LabState {
  readonly run: Run;
  /** Set for the stored cluster. Its last session has the commands of `run`. */
  readonly source?: RewindSource;
}

/** The commands from `from` up to, but not including, `to`, in the log of one session. The first has the time `at`. */
export interface CommandRange {
  readonly session: number;
  readonly from: number;
  readonly to: number;
  readonly at: LabTime;
}

/** Rejects with a LabError if the cluster's earlier states cannot be rebuilt. */
export async function rewindSourceOf(lab: ObservableLab): Promise<RewindSource> {
  const { unsaved } = lab.status();
  if (unsaved !== undefined) throw new LabError('no-room', `The cluster’s journal cannot be written. ${unsaved}`);

  const source = lab instanceof ClusterLab ? await lab.rewindSource() : undefined;
  if (source !== undefined) return source;
  throw new LabError(
    'run-goes-on',
    'The cluster’s journal is incomplete, because it is full or storage has failed. After a reload, you can undo new actions.',
  );
}

/** REQUIRES: the lab is not playing. Rejects like `rewindSourceOf`. */
export async function captureLabState(lab: ObservableLab, isStored: boolean): Promise<LabState> {
  if (!isStored) return { run: await captureStoppedRun(lab) };

  await lab.runFor(0.001); // a run ends before its last instant, which can have commands
  const [journal, trace] = await Promise.all([rewindSourceOf(lab), lab.traceHash()]);
  checkJournal(journal.sessions.slice(0, -1));

  const commands = [...lab.commandLog()];
  const sessions = journal.sessions.map((each, i, all) => (i === all.length - 1 ? { ...each, commands } : each));
  const source = { ...journal, sessions };
  const { config: settings, seed } = lab;
  const run = { name: undefined, settings, seed, commands, until: lab.now(), trace, shown: undefined };
  const earlier = lab.view('cluster').session > 1 && { sessions: replayableSessions(lab, source) };
  return { run: { ...run, protocol: PROTOCOL_REVISION, ...earlier }, source };
}

/** If the earlier sessions are not known to replay correctly, the run begins with this session's disks instead. */
function replayableSessions(lab: ObservableLab, { sessions, startDisks }: RewindSource): readonly ReplaySession[] {
  const last = sessions.at(-1);
  if (lab.trace.hasEarlierSessions || startDisks === undefined || last === undefined)
    return sessions.map(withoutLastCommands);

  const disks = startDisks.disks
    .filter(({ isQuarantined }) => !isQuarantined)
    .map(({ node, copy }) => ({ node, reach: undefined, copy: packDiskCopy(copy) }));
  return [{ ...last, disks, commands: [] }];
}

/** Returns the state just before the commands. Throws a LabError unless they are the last ones of the run. */
export function stateBefore({ run, source }: LabState, { session, from, to, at }: CommandRange): LabState {
  const shortened = { ...run, trace: undefined };
  if (source === undefined) {
    const commands = run.commands.slice(0, from);
    // In a paused lab, earlier commands can have the same time, and a run ends before its last instant.
    return { run: { ...shortened, commands, until: labTime(Math.max(at, (commands.at(-1)?.at ?? 0) + 1)) } };
  }

  const last = source.sessions.findLast(({ commands }) => commands.length > 0);
  if (last?.session !== session || last.commands.length !== to || last.commands[from]?.at !== at)
    throw new LabError('run-goes-on', 'It is no longer the last action in the cluster’s journal.');

  const commands = last.commands.slice(0, from);
  const sessions = [...source.sessions.filter((each) => each.session < session), { ...last, commands }];
  const trace = last === source.sessions.at(-1) ? source.hashes[from] : undefined;
  return { run: { ...shortened, commands, until: at, trace }, source: { ...source, sessions } };
}

/** This many rounds of gossip take about ten seconds to replay and to hand over, on two 2 GHz cores. */
const SLOW_ROUNDS = 30_000;
/** A request costs more than a round, because it reaches several replicas and their disks, and the story. */
const ROUNDS_PER_REQUEST = 8;
const VALUE_BYTES_PER_ROUND = 700;

/** Whether rebuilding the state is likely to take over ten seconds. */
export function isSlowToRebuild({ run, source }: LabState): boolean {
  const sessions = source?.sessions ?? run.sessions ?? [];
  const last = sessions.at(-1);
  const startsFromCopies = last !== undefined && last.session === source?.startDisks?.session;
  const earlier = startsFromCopies ? [] : sessions.slice(0, -1);
  const commands = [...earlier.flatMap((session) => session.commands), ...run.commands];

  const { exchanges, requests } = workOfRun({ ...run, commands });
  const skippedUs = startsFromCopies ? (last.standing?.at ?? 0) : 0;
  const rounds = exchanges - requests - workOf(run.settings, skippedUs / 1000, 0).exchanges;
  const valueBytes = commands.reduce((sum, logged) => sum + valueBytesOf(logged), 0);
  return rounds + requests * ROUNDS_PER_REQUEST + valueBytes / VALUE_BYTES_PER_ROUND > SLOW_ROUNDS;
}

const valueBytesOf = ({ command }: LoggedCommand): number =>
  command.kind === 'Request' && command.request.op === 'put' ? toTagAndPayload(command.request.value).payloadBytes : 0;

/** Rejects the lab's commands, a program's too, with this message. Returns a function that allows them again. */
export const refuseCommands = (lab: ObservableLab, message: string): (() => void) =>
  lab instanceof ClusterLab ? lab.restrictCommands(() => message) : () => undefined;
