import { z } from 'zod';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import { subjectsCollide } from '#basics/subject/subject.ts';
import { streamNames } from '#features/stream/service/stream-names.ts';
import type { AccountSession } from '#platform/nats/account-session.ts';
import type { DeadLetterCapture } from '../../model/dead-letters.ts';
import { GIVEN_UP } from '../../model/given-up.ts';

const Info = z.object({
  created: z.string(),
  config: z.object({ name: z.string(), subjects: z.array(z.string()).catch([]) }),
  state: z.object({ messages: z.number(), first_seq: z.number(), last_seq: z.number() }),
});

/** Finds the stream that stores the max-deliveries or terminated advisories, if there is one. */
export async function findCapture(account: AccountSession): Promise<DeadLetterCapture> {
  try {
    for (const subject of Object.values(GIVEN_UP)) {
      const [name] = await streamNames(account, { subject });
      if (name === undefined) continue;
      const request = `the state of ${name}`;
      const { config, state, created } = Info.parse(await account.api.streamInfo(name, { request, stream: name }));
      const keeps = (wanted: string): boolean => config.subjects.some((subject) => subjectsCollide(subject, wanted));
      return {
        at: 'captured',
        stream: config.name,
        messages: state.messages,
        firstSeq: state.first_seq,
        lastSeq: state.last_seq,
        since: Date.parse(created),
        maxDeliveries: keeps(GIVEN_UP.maxDeliveries),
        terminated: keeps(GIVEN_UP.terminated),
      };
    }
    return { at: 'missing' };
  } catch (error) {
    return { at: 'unknown', reason: toErrorData(error, 'deadLetters.capture').message };
  }
}

/**
 * Creates the stream that stores the advisories about dead letters. With three replicas it also works while a node is
 * down. Direct reads allow Jetlab to show a page without a consumer.
 *
 * @throws JetlabError `stream-exists`, `subject-overlap`, `invalid-config`, `no-suitable-peers`,
 * `jetstream-unavailable` …
 */
export async function createCapture(
  account: AccountSession,
  options: { name: string; replicas: number; maxAge: number },
): Promise<{ stream: string }> {
  const config = {
    name: options.name,
    description: 'Advisories about messages that reached max_deliver or that a client terminated',
    subjects: Object.values(GIVEN_UP),
    retention: 'limits',
    storage: 'file',
    discard: 'old',
    num_replicas: options.replicas,
    max_age: options.maxAge,
    allow_direct: true,
  };
  const request = `the creation of ${options.name}`;
  await account.api.createStream(options.name, config, {
    request,
    stream: options.name,
    timeoutMs: 12_000,
  });
  return { stream: options.name };
}
