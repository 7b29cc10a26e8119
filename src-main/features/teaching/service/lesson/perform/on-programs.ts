import { SITUATIONS, type Situation } from '#broker/observe/verdict/model/situations.ts';
import type { LessonContext, Performers } from './context.ts';
import { onMessages } from './on-messages.ts';

const TIMEOUT_MS = 30_000;

/** The actions of a lesson on its sample programs. */
export const onPrograms: Pick<Performers, 'program.start' | 'program.kill' | 'program.resume' | 'situation'> = {
  'program.start': ({ program }, context) => start(program, context),
  'program.kill': ({ program }, context) => kill(program, context),
  'program.resume': async ({ program }, { host }) => {
    await host.call('sample.resume', { name: program });
  },
  situation: async ({ situation: id, program, publish }, context) => {
    const { host, facts, waiter } = context;
    const situation: Situation = SITUATIONS[id];
    const aim = { program, subject: 'lab.>', stream: '', node: { by: 'meta-leader' }, nodes: [] } as const;
    const set = await Promise.all(situation.faults(aim).map((recipe) => host.call('fault.inject', { recipe })));
    if (publish !== undefined) {
      const message = { subject: publish, body: `order of ${program}`, count: 1, refused: false, timeout: 5_000 };
      await onMessages.publish({ do: 'publish', how: 'jetstream', ...message }, context);
    }
    const isOver = () =>
      set.every((item) => facts().injections.some((now) => now.id === item.id && now.endedAt !== null));
    await waiter.until(`A message of ${program}`, isOver, TIMEOUT_MS);
    if (situation.process === undefined) return;
    await kill(program, context);
    await start(program, context);
  },
};

type Name = Parameters<Performers['program.start']>[0]['program'];

async function start(name: Name, { host, facts, waiter }: LessonContext): Promise<void> {
  await host.call('sample.start', { name });
  // A publisher counts as started once it has published, and a worker once it has sent a pull request.
  const isAtWork = () =>
    facts().programs.some(
      (program) =>
        program.name === name && program.nodes.length > 0 && program.total.published + program.consumers.length > 0,
    );
  await waiter.until(`The start of ${name}`, isAtWork, TIMEOUT_MS);
}

async function kill(name: Name, { host, facts, waiter }: LessonContext): Promise<void> {
  await host.call('sample.kill', { name });
  const isGone = () => facts().programs.every((program) => program.name !== name || program.nodes.length === 0);
  await waiter.until(`The end of ${name}`, isGone, TIMEOUT_MS);
}
