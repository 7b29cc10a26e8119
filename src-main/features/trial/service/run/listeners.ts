import type { WatchedProgram } from '#broker/observe/program/model/program.ts';
import type { LabView } from './lab-view.ts';

/** What a running program listens to, as the servers report it. */
export interface Listeners extends Pick<WatchedProgram, 'consumers' | 'subscriptions'> {
  /**
   * Whether a consumer has a waiting pull request that may be from this program. The servers do not say which client
   * sent a pull request.
   */
  mayPull: boolean;
}

/** Finds the push consumers and subscriptions that a program had before the links began to read its traffic. */
export async function listenersOf(program: string, view: LabView): Promise<Listeners> {
  const { host } = view;
  const [subjects, all] = await Promise.all([host.call('program.subscriptions', { program }), view.consumers()]);
  const details = await Promise.all(
    all
      .filter(({ kind, figures }) => kind === 'push' && figures.push_bound !== false)
      .map(({ stream, name }) => host.call('consumer.get', { stream, name }).catch(() => null)),
  );
  const pushes = details
    .filter((detail) => detail !== null)
    .filter(({ config }) => subjects.includes(config.deliver_subject ?? ''));
  const others = subjects.filter((subject) => pushes.every(({ config }) => config.deliver_subject !== subject));
  return {
    consumers: pushes.map(({ stream, name }) => ({ stream, name })),
    subscriptions: others.filter((subject) => !/^(?:_INBOX|\$)/.test(subject)),
    mayPull: others.length > 0 && all.some(({ kind, figures }) => kind === 'pull' && figures.num_waiting > 0),
  };
}
