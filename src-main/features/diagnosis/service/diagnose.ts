import { isJetlabError, JetlabError } from '#basics/errors/errors.ts';
import type { InputOf } from '#features/contracts.ts';
import { readStream } from '#features/stream/service/read-stream.ts';
import { isTransient } from '#platform/nats/retry-during-election.ts';
import { cuttingOff, withFaults } from '../model/active-faults.ts';
import { judgeCase } from '../model/case-file.ts';
import { copyState, type CopyState } from '../model/copy-state.ts';
import type { DiagnosisCase } from '../model/diagnosis-case.ts';
import type { Verdict } from '../model/finding.ts';
import { requirePossibleStream } from '../model/possible-stream.ts';
import { isAway, noLeaderFor } from '../model/replicas.ts';
import { explainRetention } from '../model/retention/explain-retention.ts';
import type { Retention } from '../model/retention/retention.ts';
import { consumerCase } from './consumer-case.ts';
import { copyFacts } from './copy-facts.ts';
import { withDeletion } from './deleted-stream.ts';
import { fitToAccount } from './fit-to-account.ts';
import { fitToLogin } from './fit-to-login.ts';
import { publishCase } from './publish-case.ts';
import { retentionCase, uncheckedRetention, unreadRetention } from './retention-case.ts';
import { membersOfSilentStream } from './servers.ts';
import type { Sources } from './sources.ts';

type Question = Parameters<typeof consumerCase>[1] | Parameters<typeof publishCase>[1];

/** Reads the facts about a consumer or a publish. A consumer's counters are read twice, to see whether they change. */
export async function readCase(sources: Sources, question: Question): Promise<DiagnosisCase> {
  const found: DiagnosisCase = await ('consumer' in question
    ? consumerCase(sources, question)
    : publishCase(sources, question));
  const cutOffBy = cuttingOff(sources.past?.faults?.());
  return cutOffBy.length > 0 && (found.kind === 'consumer' || found.kind === 'publish')
    ? { ...found, cutOffBy }
    : found;
}

/** Reads the facts about a consumer or a publish, and applies the rules to them. */
export async function diagnose(sources: Sources, question: Question): Promise<Verdict> {
  return judgeOnServers(sources, await readCase(sources, question));
}

export async function compareCopies({ target }: Sources, stream: string): Promise<CopyState[]> {
  const { account } = target.run;
  const detail = await readStream(account, stream);
  return (await copyFacts(account, detail)).map((copy) => copyState(detail, copy));
}

/** Applies the rules to a case, and fits the ways out to the faults, the account and the login of its servers. */
export async function judgeOnServers(sources: Sources, found: DiagnosisCase): Promise<Verdict> {
  const verdict = await fitToAccount(sources.target, withFaults(judgeCase(found), sources.past?.faults?.()));
  return sources.isOwn ? verdict : fitToLogin(sources.target, verdict);
}

/** Says what keeps a message in its stream, and what will delete it. */
export async function explainMessage(sources: Sources, message: InputOf<'diagnosis.message'>): Promise<Retention> {
  requirePossibleStream(message.stream);
  try {
    return explainRetention(await retentionCase(sources, message));
  } catch (error) {
    if (isJetlabError(error, 'stream-not-found')) throw await withDeletion(error, sources, message.stream);
    if (isJetlabError(error, 'read-unsafe')) return unreadRetention(sources, message);
    if (isJetlabError(error, 'not-permitted')) return uncheckedRetention(sources, message, error.details.subject);
    if (!isJetlabError(error) || !isTransient(error)) throw error;
    throw await withSilentReplicas(error, sources, message.stream);
  }
}

/** Extends the error of a request to a stream with the names of the replicas that do not answer. */
async function withSilentReplicas(error: JetlabError, { target }: Sources, stream: string): Promise<JetlabError> {
  const members = await membersOfSilentStream(target, stream);
  if (!members.some(isAway)) return error;
  return JetlabError.fromData({ ...error.toData(), message: `${error.message} ${noLeaderFor(stream, members)}` });
}
