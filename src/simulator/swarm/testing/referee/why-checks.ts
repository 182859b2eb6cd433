import type { NodeId } from '#base/ids.ts';
import type { Answer, Lag, Load, RequestSummary, Write } from '#simulator/trace/why/answer.ts';
import type { Diagnosis } from '#simulator/trace/why/diagnosis.ts';
import type { Repeat } from '#simulator/trace/why/repeat.ts';
import { hasSeen, outcomeOf, type Version } from './client-history';
import { diagnosisClaims, hadSeen, omissionClaims, readsFirst, wasRepeated } from './diagnosis-checks';
import { contactClaims } from './hindrance-checks';
import { areDistinct, areEqual, areSame, type Claims, idsIn, idsOf, type Moment, ofAll } from './moment';
import { isQuorumRight } from './request-checks';
import { ancestorIds, gapClaims, goesBackwards, isStale, resurrectionClaims } from './response-checks';
import { entryOf, possibleHomes, possibleNewHomes, REQUESTS, rowClaims, startOf, wasMissed } from './why-row-checks';

function hasSkew(node: NodeId, m: Moment): boolean {
  const changes = m.commands('SetClock', 0).filter((change) => change.node === node);
  const { driftPpm } = changes.findLast((change) => change.driftPpm !== undefined) ?? {};
  return (
    Boolean(driftPpm) ||
    (changes.length > 0 && changes.findLast(({ offsetMs }) => offsetMs !== undefined)?.offsetMs !== 0)
  );
}

function lagClaims({ node, because, hint, holder }: Lag, missed: RequestSummary['missed'], m: Moment): Claims {
  const write = m.version(missed?.version);
  if (write === undefined) return { lagsBehindAWrite: false };

  const hints = m.records.filter(
    ({ owner, contents }) =>
      owner === node && contents.during(write.created.at, m.at).some((set) => idsIn(set).includes(write.id)),
  );
  const own = hints.find((record) => record.node === holder);
  const isThatHint = {
    pending: () => own?.contents.during(m.at).some((set) => idsIn(set).includes(write.id)),
    expired: () =>
      own &&
      m
        .events('HintExpired', write.created.at)
        .some((each) => each.node === holder && each.owner === node && each.key === m.key),
    'never-made': () => hints.every(({ contents }) => contents.changeTimes[0] === m.at),
  };
  return {
    servedTheRead: m.ownEvents('ReplicaAnswered').some(({ replica }) => replica === node),
    missedTheWrite: wasMissed(node, write, because, m),
    wasNotRepaired: m
      .with({ at: m.at - 1 })
      .replica(node, write.created.at)
      .every((set) => !idsIn(set).includes(write.id)),
    [`hint: ${hint}`]: hint === undefined || isThatHint[hint](),
  };
}

function isMergeAsSaid({ outcome, paths, removed }: NonNullable<Answer['unmerged']>, m: Moment): boolean {
  const merge = m.ownEvents('SiblingsMerged').at(-1);
  const removals = merge?.conflicts.filter(({ ours, theirs }) => ours === undefined || theirs === undefined) ?? [];
  return (
    merge?.outcome === outcome &&
    removed === removals[0]?.path &&
    areEqual(
      paths,
      merge.conflicts.map(({ path }) => path),
    )
  );
}

/** `m` is the moment up to which fates are followed. */
function writeClaims(write: Write, m: Moment): Claims {
  const version = m.version(write.version);
  if (version === undefined) return { exists: false };

  const { created, attempt, operation } = version;
  const { quorum, reported, acknowledgedBy, unseen, stamp, fate } = write;
  const context = m.settings.consistency === 'cp' ? (attempt.received?.context ?? []) : created.context;
  const own = m.with({ request: attempt.id });
  const isAcknowledged =
    m.acknowledged.includes(version) &&
    attempt.operation.versions.findLast((each) => each.attempt === attempt && each.created.at <= operation.endedAt) ===
      version;
  const responses = own.ownEvents('ReplicaAnswered').filter(({ at }) => at <= operation.endedAt);
  // An acknowledgement that comes after the quorum is met does not count, although the client may still be waiting.
  const responders = responses.flatMap(({ node, replica, answered, needed, found }, i) => {
    const before = responses.slice(0, i).findLast((each) => each.node === node && each.found === undefined);
    const isLate = found === undefined && before !== undefined && before.answered >= needed && answered >= needed;
    return isLate ? [] : replica;
  });
  const lastRead = m.operations.findLast(
    ({ op, key, attempts, endedAt }) =>
      op === 'get' &&
      key === created.key &&
      endedAt < created.at &&
      attempts.some(({ received }) => received?.client === attempt.received?.client),
  );
  const clock = m
    .with({ at: created.at })
    .commands('SetClock', 0)
    .findLast(({ node }) => node === created.node);
  const fates = {
    lost: () => m.holders(version).length === 0,
    discarded: () =>
      m.versions.some(
        (other) =>
          other !== version && (other.created.writtenMs >= created.writtenMs || m.settings.consistency === 'cp'),
      ) &&
      (m.settings.consistency === 'cp' || m.settings.conflicts === 'last-write-wins'),
    resurrected: () =>
      resurrectionClaims(write.version, 'lost', m).wasDeleted === true &&
      m.nodes.some((node) => m.holds(node, version)),
  };

  return {
    isThatWrite: created.request === write.request && created.node === write.coordinator && created.at === write.at,
    hadSeenItsBase: write.base === undefined || hadSeen(write, write.base, m),
    neededThatQuorum: quorum === undefined || isQuorumRight(quorum, own),
    failedForThatReason:
      reported === undefined ||
      own
        .ownEvents('RequestAnswered')
        .some(({ node, reason }) => reason === reported.reason && [attempt.via, 'lab'].includes(node)),
    wasAcknowledged:
      acknowledgedBy === undefined ? !isAcknowledged || operation.endedAt === m.at : m.acknowledged.includes(version),
    theyAcknowledgedIt:
      acknowledgedBy?.every((node, i) => responders.includes(node) && acknowledgedBy.indexOf(node) === i) ?? true,
    isStoredThere: areDistinct(write.storedOn) && write.storedOn.every((node) => m.holds(node, version)),
    hadNotSeenThem: unseen.every((other) => {
      const dot = m.version(other)?.created.dot;
      return other.id !== version.id && (dot === undefined || !hasSeen(context, dot));
    }),
    omitsAnAncestor: !write.omitsAncestor || unseen.some(({ id }) => ancestorIds(context, m).has(id ?? '')),
    isItsWriters: write.client === undefined || write.client === attempt.received?.client,
    hadNoContext: write.isBlind === (context.length === 0),
    hadReadNothing:
      !write.hadReadNothing || (context.length === 0 && (readsFirst(own) || lastRead?.response?.context.length === 0)),
    wasLate:
      write.isLate === (outcomeOf(attempt) === 'unknown' && (attempt.end?.at ?? created.at) < created.at) ||
      attempt.end?.at === created.at,
    hasATwin: !write.isDuplicate || (acknowledgedBy === undefined && operation.versions.length > 1),
    wasSentAgain: !write.isRepeated || wasRepeated(write, m),
    hasThatStamp:
      stamp === undefined || (stamp.ms === created.writtenMs && Math.abs(stamp.skewMs - (clock?.offsetMs ?? 0)) < 1),
    isCorrectedSo:
      stamp === undefined || stamp.isCorrected === (stamp.skewMs !== 0 && !hasSkew(created.node as NodeId, m)),
    isStrandedThere:
      areDistinct(write.strandedOn) && write.strandedOn.every((node) => m.isRemoved(node) && m.holds(node, version)),
    hasThatFate: fate === undefined || fates[fate](),
  };
}

function summaryClaims(summary: RequestSummary, m: Moment): Claims {
  const { request, op, client, via, quorum, outcome, tookUs, reported, missed, survivors, undeleted } = summary;
  const { attempt, operation } = m;
  const end = attempt?.end !== undefined && attempt.end.at <= m.at ? attempt.end : undefined;
  const real = end === undefined ? 'unanswered' : end.kind === 'ClientTimedOut' ? 'abandoned' : end.outcome;
  const earlier = m.with({ request: missed?.earlier?.request }).operation?.response;
  const isUnmerged = end?.kind === 'RequestAnswered' && (op !== 'get' || end.merged === undefined);
  const siblings = isUnmerged ? (end.siblings ?? []) : [];

  return {
    isThatRequest: request === attempt?.id && op === operation?.op,
    isThatClients: client === undefined || client === attempt?.received?.client,
    wentViaThatNode: (via ?? 'lab') === entryOf(m),
    endedSo: outcome === real && (end?.at ?? m.at) === m.at && tookUs === m.at - startOf(m),
    isItsReason: reported?.reason === (end?.kind === 'RequestAnswered' && real !== 'ok' ? end.reason : undefined),
    hasSiblings: summary.hasSiblings === (siblings.length > 1 && siblings.some(({ value }) => value !== undefined)),
    leftThem:
      areDistinct(idsOf(survivors)) &&
      survivors.every(
        (each) => idsIn(operation?.response).includes(each.id ?? '') && m.version(each)?.attempt !== attempt,
      ),
    areSiblingsOfADelete:
      areDistinct(idsOf(undeleted)) &&
      undeleted.every(
        (each) =>
          m.version(each)?.created.value !== undefined &&
          idsIn(operation?.response).includes(each.id ?? '') &&
          operation?.response?.siblings?.some(({ value }) => value === undefined),
      ),
    areTheNewReplicas:
      summary.newReplicas.length === 0 || possibleNewHomes(m).some((home) => areSame(home, summary.newReplicas)),
    isThatQuorum: quorum === undefined || isQuorumRight(quorum, m),
    missedIt: missed === undefined || (missed.earlier ? goesBackwards(m, missed.version) : isStale(m, missed.version)),
    missedOnlyADelete:
      !missed?.isRight ||
      (missed.version.digest === undefined && !operation?.response?.siblings?.some(({ value }) => value)),
    wasReturnedEarlier:
      missed?.earlier === undefined ||
      (idsIn(earlier).includes(missed.version.id ?? '') &&
        earlier?.at === missed.earlier.at &&
        (missed.earlier.via ?? earlier.node) === earlier.node),
  };
}

function loadClaims({ at, ...fields }: Load, m: Moment): Claims {
  const started = m.events('LoadStarted', at).find((each) => each.load === fields.load && each.at === at);
  return {
    isThatLoad: Object.entries(fields).every(([name, value]) => started?.[name as keyof typeof fields] === value),
    wasRunning: m.events('LoadEnded', at).every((ended) => ended.load !== fields.load || ended.at >= startOf(m)),
  };
}

function rulesClaims({ members, ...settings }: Answer['rules'], m: Moment): Claims {
  return {
    hasThoseSettings: areEqual({ ...m.settings, ...settings }, m.settings),
    hasThatManyMembers: m.nodes.some((node) => m.knowledge(node).some(({ ring }) => ring.nodes.length === members)),
  };
}

/** `m` is the end of the run, when the advice is followed. */
function repeatClaims({ write, isSafe, endangered, deleted }: Repeat, m: Moment): Claims {
  const own = m.version(write.version);
  const hasOneWinner = m.settings.conflicts === 'last-write-wins' || m.settings.consistency === 'cp';
  const replaces = ({ created }: Version, old: Version) =>
    hasOneWinner
      ? created.at >= old.created.at || created.writtenMs >= old.created.writtenMs
      : hasSeen(created.context, old.created.dot);
  const writtenSince = m.acknowledged
    .filter(({ created, operation }) => created.value && created.at > write.at && operation !== own?.operation)
    .filter(
      (each) => m.holders(each).length > 0 && !m.versions.some((other) => other !== each && replaces(other, each)),
    );

  return {
    adviceDestroysNothing: !isSafe || writtenSince.length === 0,
    adviceKeepsEveryValue: endangered.length === 0 || writtenSince.every(({ id }) => idsOf(endangered).includes(id)),
    adviceKeepsStoredValues: endangered.every((value) => m.nodes.some((node) => m.holds(node, value))),
    adviceRemovesDeletedValues: deleted.every((value) => resurrectionClaims(value, 'lost', m).wasDeleted === true),
  };
}

/** `repeat` decides whether a remedy may repeat a put or delete. */
export type DiagnosedAnswer = Answer & {
  readonly diagnosis: Diagnosis | undefined;
  readonly repeat?: Repeat | undefined;
};

/** `end` is the end of the run, until which a write is followed if it did not succeed or is lost. */
export function answerClaims(answer: DiagnosedAnswer, end: Moment): Claims {
  const { key, at, request, values, writes, loads, rows, allowedBy } = answer;
  const m = end.with({ at, key, request: request?.request });
  const ownWrite = writes.find((write) => write.request === request?.request);
  const isUndone = request?.op === 'delete' && writes.some(({ fate }) => fate === 'resurrected');
  const isFollowed =
    ownWrite !== undefined &&
    (request?.outcome !== 'ok' || ownWrite.fate === 'lost' || ownWrite.fate === 'discarded' || isUndone);
  const countUnlisted = (ids: readonly unknown[]) =>
    ids.filter((id) => !writes.some(({ version }) => version.id === id)).length;
  const named = rows.map(({ node }) => node);

  const { siblings = [], merged } =
    (request?.op === 'get' && m.operation?.response?.request === request.request && m.operation.response) || {};
  const returned = (merged ? [merged] : siblings).flatMap(({ value }) => value?.digest ?? []);
  const ofStaleRead = answer.staleRead && answerClaims({ ...answer.staleRead, diagnosis: undefined }, end);
  return {
    ...(request && summaryClaims(request, m)),
    explainsTheStaleRead: Object.values(ofStaleRead ?? {}).every((claim) => claim === true),
    ...(answer.repeat && repeatClaims(answer.repeat, end.with({ key, at: m.truth.events.at(-1)?.at ?? end.at }))),
    ...omissionClaims(answer.diagnosis, rows, m),
    isItsKey: request === undefined || m.operation?.key === key,
    hasThoseValues: request
      ? areSame(
          returned,
          values.map(({ digest }) => digest),
        )
      : values.every((value) => m.nodes.some((node) => m.holds(node, value))),
    mergeRestoredThem:
      answer.restored?.items.every((item) => {
        const has = (value: { preview: string } | undefined) =>
          item.split('.').every((part) => value?.preview.includes(part));
        return has(merged?.value) && idsIn(m.operation?.response).includes(answer.restored?.removedBy.id ?? '');
      }) ?? true,
    countsTheUnlisted: request
      ? answer.unlisted === countUnlisted(idsIn(request.outcome === 'ok' ? m.operation?.response : undefined))
      : answer.unlisted >= countUnlisted(idsOf(values)) &&
        answer.unlisted <=
          countUnlisted(idsOf(m.versions.filter((each) => m.nodes.some((node) => m.holds(node, each))))),
    wereRejected: answer.rejected.every((id) => {
      const { operation } = m.with({ request: id });
      return operation?.key === key && operation.op !== 'get' && operation.response === undefined;
    }),
    isTheEnd: request !== undefined || at === m.truth.events.at(-1)?.at,
    namesEachSettingOnce: new Set(allowedBy.map((each) => JSON.stringify(each))).size === allowedBy.length,
    listsEachNodeOnce: new Set(named).size === named.length,
    listsTheHomeReplicas: possibleHomes(m).some((home) =>
      areSame(
        home,
        rows.flatMap(({ node, isHome }) => (isHome ? node : [])),
      ),
    ),
    listsEveryNodeAsked:
      request === undefined ||
      REQUESTS.every((kind) =>
        m
          .with({ at: at - 1 })
          .sent(kind)
          .every(({ to }) => named.includes(to)),
      ),
    mergeGaveUp: answer.unmerged === undefined || isMergeAsSaid(answer.unmerged, m),
    listsEachLagOnce: areDistinct(answer.lags.map(({ node }) => node)),
    ...ofAll(answer.lags, (lag) => lagClaims(lag, request?.missed, m)),
    ...ofAll(rows, (row) => ({ ...rowClaims(row, m), ...contactClaims(row, m) })),
    ...ofAll(writes, (write) => writeClaims(write, isFollowed ? m.with({ at: end.at }) : m)),
    ...ofAll(loads, (load) => loadClaims(load, m)),
    ...ofAll(allowedBy, (gap) => gapClaims(gap, m.version(request?.missed?.version), m)),
    ...diagnosisClaims(answer.diagnosis, isFollowed && request?.outcome === 'ok' ? m.with({ at: end.at }) : m),
    ...rulesClaims(answer.rules, m),
  };
}
