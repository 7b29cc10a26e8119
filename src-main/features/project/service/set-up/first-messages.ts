import { basename, dirname, join } from 'node:path';
import { projectError } from '../../model/errors.ts';
import { failures, type StepOutcome } from '../../model/request/outcome.ts';
import { requestFilesAt } from '../files-of-kind.ts';
import type { Project } from '../read-project.ts';
import { parseRequests, requireValid } from '../request/parse-request.ts';
import { nameIn } from '../request/request-files.ts';
import { KeptValues, outsideNamesOf, outsideSourcesOf } from '../request/request-variables.ts';
import { runRequest } from '../request/run-request.ts';
import type { SetUpContext } from './context.ts';
import { plainChange } from './set-up-run.ts';

/**
 * Sends the project's initial messages that have not been sent yet.
 *
 * @param hasStreams whether the lab has the streams of the design. Without its stream, a core NATS publish would be
 * lost without an error
 */
export async function setUpMessages(context: SetUpContext, hasStreams: boolean): Promise<void> {
  const { project, run, progress } = context;
  if (project.messages.length === 0) progress.finishMessages();
  if (!progress.hasPendingMessages) return;
  const change = plainChange({ kind: 'first messages', name: '', does: 'create', ...project.sourceOf('messages') });
  if (hasStreams || run.mode === 'preview') await run.offer(change, () => send(context));
  else run.remark('The first messages are not sent until the lab has the streams of the design.');
}

/**
 * Returns the environment variables that the project's initial messages read, as variables or as secrets. Skips files
 * with mistakes.
 */
export function variablesOf({ folder, messages }: Project): string[] {
  return messages.flatMap((name) => {
    try {
      return requestFilesAt(join(folder, name)).texts.flatMap(({ path, text }) =>
        outsideNamesOf(requireValid(path, text)),
      );
    } catch {
      return [];
    }
  });
}

/**
 * Sends the initial messages. Reads all files first, so that a mistake in one file does not cause the others to be sent
 * out of order.
 *
 * @returns what was sent
 * @throws JetlabError `file-unreadable`, `request-missing`, `project-file-invalid`
 */
async function send({ host, project: { folder, messages }, run, secrets, access, progress }: SetUpContext) {
  const entries = messages.map((name) => join(folder, name)).filter((entry) => access.mayReadFile(entry, null));
  const files = entries.map((entry) => requestFilesAt(entry));
  for (const path of files.flatMap(({ others }) => others))
    run.remark(`${nameIn(folder, path)} is not a request, so it is not sent.`);
  for (const { path, why } of files.flatMap(({ unread }) => unread))
    run.remark(`${nameIn(folder, path)} is not sent: ${why}.`);
  const unsent = files.flatMap(({ texts }) => texts).filter(({ path }) => !progress.isSent(nameIn(folder, path)));
  const requests = parseRequests(unsent, 'all').valid;
  let isComplete = entries.length === messages.length;
  let sent = 0;
  const kept = new KeptValues();
  for (const { path, file, remarks } of requests) {
    run.remark(...remarks.map(({ line, text }) => `${nameIn(folder, path)}, line ${line}: ${text}.`));
    if (!access.mayReadValues(path, outsideSourcesOf(file))) {
      isComplete = false;
      continue;
    }
    const { steps, isMet } = await runRequest(file, {
      host,
      secrets,
      name: basename(path).replace(/\.ya?ml$/i, ''),
      variables: {},
      kept,
      folder: dirname(path),
      outsideValues: access.values,
    });
    sent += steps.filter((step) => failures(step).length === 0).length;
    // A request counts as sent once any of its messages has arrived, because repeating it would store that message
    // twice.
    const isSent = isMet || steps.some(hasArrived);
    if (isSent) progress.markSent(nameIn(folder, path));
    else isComplete = false;
    if (isMet) continue;
    const reason = steps.flatMap(failures).join('; ');
    run.fail({ file: nameIn(folder, path), line: null }, projectError('set-up-message-failed', { reason, isSent }));
  }
  if (isComplete) progress.finishMessages();
  return sent === 0 ? '' : sent === 1 ? 'the first message' : `${sent} first messages`;
}

function hasArrived({ result }: StepOutcome): boolean {
  return result?.at === 'acked' || result?.at === 'sent' || result?.at === 'replied';
}
