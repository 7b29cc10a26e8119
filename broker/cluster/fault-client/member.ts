import { ForkedProcess } from '#basics/node/forked/forked-process.ts';
import { FromMember, type MemberPlan, type Taken, type ToMember } from './member-protocol.ts';
import type { ClientEndpoint } from './protocol.ts';

/** Callbacks for what a worker process (a "member") does. None is called after `kill`. */
export interface MemberEvents {
  ready(): void;
  took(message: Taken): void;
  /**
   * Called when the worker has finished processing a message. The worker acks the message only after this call has
   * returned.
   */
  done(message: Taken): void;
  /** Called if the worker's process exits by itself. */
  failed(why: string): void;
}

export interface Member {
  /** Sends SIGKILL. Resolves when the process has ended. */
  kill(): Promise<void>;
}

/** Starts a worker in its own process, which exits with this process. */
export function launchMember(entry: string, endpoint: ClientEndpoint, plan: MemberPlan, on: MemberEvents): Member {
  let isOver = false;
  const child = new ForkedProcess<ToMember>({
    entry,
    onMessage: (message) => take(FromMember.parse(message)),
    onEnd: (how) => fail(`its process ended (${how})`),
  });
  child.send({ t: 'join', endpoint: endpoint, plan });
  return { kill };

  function take(reported: FromMember): void {
    if (isOver) return;
    if (reported.t === 'failed') return fail(reported.text);
    if (reported.t === 'ready') return on.ready();
    on[reported.t](reported.message);
    if (reported.t === 'done') child.send({ t: 'written', consumer: reported.message.consumer });
  }

  function fail(why: string): void {
    if (isOver) return;
    void kill();
    on.failed(why);
  }

  function kill(): Promise<void> {
    isOver = true;
    return child.kill();
  }
}
