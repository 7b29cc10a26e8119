import { z } from 'zod';
import { Listeners } from '#broker/cluster/link/model/listeners.ts';
import { ACCEPTS_LOSS } from '#features/cluster/model/memory-loss.ts';
import { LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { ListenerName, ListenerProblems, ListenerState } from './model/state.ts';

/**
 * The contract for the lab's listeners: WebSocket, MQTT, and the network listener, which lets other machines connect.
 */
export const listener = {
  'listener.state': topic({ past: 'none', params: z.null(), value: ListenerState }),
  /** The URLs of the open listeners. The network listener has an entry for each address and protocol. */
  'listener.addresses': command({
    effect: 'read',
    input: z.null(),
    output: z.array(z.object({ name: ListenerName, title: z.string(), urls: z.array(z.string()) })),
  }),
  /**
   * Changes the listeners that the input names. Opening or closing WebSocket or MQTT restarts the nodes one by one. The
   * result `kept` means that the lab is stopped, and applies the change at its next start.
   */
  'listener.write': command({
    effect: 'write',
    input: Listeners.partial().extend(ACCEPTS_LOSS),
    output: z.object({ how: z.enum(['unchanged', 'kept', 'reloaded', 'restarted']), state: ListenerState }),
  }),
  /**
   * Lists, for each listener that is switched on, the reasons why it does not work now. For MQTT, it checks whether the
   * account's limits allow the streams and consumers that MQTT needs.
   */
  'listener.problems': command({ effect: 'read', input: z.null(), output: ListenerProblems }),
  /**
   * What a client of this listener needs to log in; `user: null` is the default user. In operator mode, the `password`
   * for WebSocket and MQTT is a bearer JWT.
   */
  'listener.login': command({
    effect: 'read',
    input: z.object({ name: ListenerName, user: z.string().nullable() }),
    output: LoginHelp,
  }),
};
