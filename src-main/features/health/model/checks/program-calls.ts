import { formatClockMs } from '#basics/text/elapsed.ts';
import { passes, unchecked, type Check, type Judged } from '../check.ts';

const CLUSTER = { kind: 'cluster' } as const;

export const programCalls: Check = {
  code: 'JETLAB_PROGRAM_CALLS',
  title: 'Mistakes in the calls of programs',
  why: 'A program can swallow an error, publish to nobody or strain the servers, while the cluster is healthy.',
  how: 'The call log of the lab shows one of the mistakes that `jetlab calls` names. It does not apply to other clusters.',
  // The cluster is well, and a test may make such calls on purpose. So they change no exit code, and raise no alert.
  severity: 'info',
  appliesTo: ({ calls }) => calls !== undefined,
  judge({ calls }) {
    if (!calls?.isOn) return [[CLUSTER, unchecked('the call log is switched off')]];
    const found = calls.mistakes.map(({ kind, program, target, count, text, advice, calls: evidence }): Judged => [
      { kind: 'program', program, about: `${kind} ${target}` },
      {
        cause: text,
        evidence: {
          Calls: count,
          ...Object.fromEntries(
            evidence.map((call) => [
              `Call ${call.id}`,
              `${formatClockMs(call.at)} ${call.operation} ${call.target}: ${call.result}`,
            ]),
          ),
        },
        effect: advice,
        ways: [[`${advice} Show the last such call`, 'calls', '--id', String(evidence.at(-1)?.id)]],
      },
    ]);
    const hidden = calls.programs.some(({ unreadable }) => unreadable !== null);
    const total = calls.programs.reduce((sum, program) => sum + program.calls, 0);
    const rest = hidden
      ? unchecked('a program connects by TLS or MQTT')
      : passes({ Programs: calls.programs.length, Calls: total });
    return [...found, [CLUSTER, rest]];
  },
};
