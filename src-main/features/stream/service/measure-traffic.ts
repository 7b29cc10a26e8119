import { setTimeout as delay } from 'node:timers/promises';
import { natsError } from '#basics/errors/nats-errors.ts';
import { checkSubject, describeSubjectProblem } from '#basics/subject/subject.ts';
import type { Target } from '#features/target/service/target.ts';
import { openTaskConnection } from '#features/target/service/task-connection.ts';

/**
 * Subscribes to subjects for some seconds and counts the messages that a stream with these subjects would store.
 *
 * @throws JetlabError `invalid-config` for a subject that is not valid, `lab-not-running`, `server-disconnected`
 */
export async function measureTraffic(
  target: Target,
  { subjects, seconds }: { subjects: readonly string[]; seconds: number },
): Promise<{ messages: number; rate: number; size: number }> {
  for (const subject of subjects) {
    const [wrong] = checkSubject(subject);
    if (wrong)
      throw natsError('invalid-config', {
        field: 'subjects',
        reason: describeSubjectProblem(wrong).replace(/\.$/, ''),
      });
  }
  const { over } = target.run;
  const connection = await openTaskConnection(target, { name: 'measure' });
  let messages = 0;
  let bytes = 0;
  try {
    for (const subject of subjects) {
      connection.subscribe(subject, {
        callback: (error, message) => {
          if (error !== null) return;
          messages += 1;
          bytes += message.data.length;
        },
      });
    }
    await connection.flush();
    const startedAt = performance.now();
    await delay(seconds * 1_000, undefined, { signal: over.signal });
    const passed = (performance.now() - startedAt) / 1_000;
    return { messages, rate: messages / passed, size: messages === 0 ? 0 : Math.round(bytes / messages) };
  } finally {
    await connection.close();
  }
}
