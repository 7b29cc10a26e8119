import { defineErrors } from '#basics/errors/errors.ts';
import type { TraceStart } from '#broker/observe/trace/model/trace.ts';

const catalogue = {
  'trace-unknown': (d: { start: TraceStart }) => {
    const { start } = d;
    if ('call' in start)
      return {
        message: `The call log has no message with the call ${start.call}.`,
        help: 'Only a publish, a request, a delivery or a call to a bucket has a trace. The log drops the oldest calls when it is full.',
      };
    if ('stream' in start)
      return {
        message: `Neither the call log nor ${start.stream} has message ${start.sequence}.`,
        help: 'It has not been stored yet, or it is gone from the stream and older than the log.',
      };
    if ('saved' in start)
      return {
        message: `This lab has no saved trace ${start.saved}.`,
        help: 'Only a lab that was opened from a case has saved traces.',
      };
    return {
      message: `No program has received this message on ${start.subject}.`,
      help: 'Jetlab sees only programs that connect to the ports of the lab. Its own mocks and listeners are not among them.',
    };
  },
  'trace-not-found': (d: { search: string }) => ({
    message: `No message in the call log has "${d.search}".`,
    help: 'The search reads subjects, headers and the first 4 KiB of payloads. `jetlab messages STREAM --search TEXT` searches what a stream has.',
  }),
};

/** Creates an error about a trace. */
export const traceError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    trace: typeof catalogue;
  }
}
