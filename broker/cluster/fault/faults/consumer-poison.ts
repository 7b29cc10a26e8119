import { subjectIntersection } from '#basics/subject/subject-intersection.ts';
import { checkSubject, describeSubjectProblem, hasWildcard, subjectMatches } from '#basics/subject/subject.ts';
import { proved, unproved } from '../evidence/poll-until.ts';
import type { FaultContext } from '../fault-context.ts';
import { defineFault, type RecipeOf } from '../fault.ts';
import { faultError } from '../model/fault-errors.ts';
import { onConsumer, startClient } from './on-consumer.ts';

/**
 * Time limit for the proof. It is long, because the client must first process the messages ahead of the poison message.
 */
const TIMEOUT_MS = 45_000;
const FAULT = 'A poison message';

/**
 * Publishes one poison message, and adds a client that naks every delivery of it. The client acks all other messages,
 * as an application would.
 */
export const consumerPoison = defineFault({
  kind: 'consumer.poison',
  undo: 'heals',
  aim: (recipe, roles) => onConsumer(recipe, roles, { title: 'a poison message', fault: FAULT, redelivers: true }),
  inject: async (job) => {
    const { id, context, recipe } = job;
    const subject = await subjectFor(recipe, context);
    const { client, common, proveBy } = await startClient(job, recipe, {
      fault: FAULT,
      wrong: { does: 'poison', subject },
    });
    const sequence = client.report.poison?.sequence ?? 0;
    let isRemoved = false;
    const remove = async (): Promise<void> => {
      isRemoved = await context.removeMarked(recipe.stream, sequence, id).catch(() => false);
    };
    return {
      facts: { ...common.facts, subject, sequence },
      heal: async () => {
        await client.leave();
        await remove();
      },
      healed: async () => {
        if (!isRemoved) await remove();
        const { acked } = client.report;
        const others = `The client acked ${acked} others.`;
        if (isRemoved) return proved(`Sequence ${sequence} is removed from ${recipe.stream}. ${others}`);
        return unproved(`Sequence ${sequence} is still in ${recipe.stream}. ${others}`);
      },
      prove: proveBy((now) => {
        const deliveries = client.report.poison?.deliveries ?? 0;
        const words = `Sequence ${sequence} was delivered ${deliveries} times: num_redelivered ${now.redelivered}, ack floor ${now.ackFloor}.`;
        const isStuck = deliveries > 1 && now.redelivered > 0 && now.ackFloor < sequence;
        return isStuck ? proved(words) : unproved(words);
      }, TIMEOUT_MS),
    };
  },
});

/**
 * Returns the subject for the poison message.
 *
 * @throws JetlabError `fault-impossible` if the consumer would not get a message with this subject
 */
async function subjectFor(recipe: RecipeOf<'consumer.poison'>, context: FaultContext): Promise<string> {
  const { stream, consumer } = recipe;
  const stored = await context.subjectsOf(stream);
  const { filters } = await context.consumer(stream, consumer);
  const wanted = filters.length === 0 ? ['>'] : filters;
  const matchesOne = (subject: string, patterns: string[]) =>
    patterns.some((pattern) => subjectMatches(subject, pattern));
  const subject = recipe.subject ?? usualSubject(stored, wanted);
  const refuse = (reason: string) => faultError('fault-impossible', { fault: FAULT, reason });
  if (subject === null) throw refuse(`${consumer} gets no subject of ${stream}`);
  const [problem] = checkSubject(subject);
  if (problem !== undefined) throw refuse(describeSubjectProblem(problem).replace(/\.$/, ''));
  if (hasWildcard(subject)) throw refuse(`${subject} has wildcards, but you can publish only to one subject`);
  if (!matchesOne(subject, stored)) throw refuse(`${stream} does not store ${subject}`);
  if (!matchesOne(subject, wanted)) throw refuse(`${consumer} does not get ${subject}`);
  return subject;
}

/**
 * Returns a literal subject that the stream captures and that matches the consumer's filter; `null` if there is none.
 */
function usualSubject(stored: readonly string[], wanted: readonly string[]): string | null {
  for (const item of stored) {
    for (const other of wanted) {
      const both = subjectIntersection(item, other);
      if (both !== null) return both.replaceAll(/[*>]/g, 'poison');
    }
  }
  return null;
}
