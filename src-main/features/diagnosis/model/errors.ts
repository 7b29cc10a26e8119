import { defineErrors } from '#basics/errors/errors.ts';
import { formatFew } from '#basics/text/count.ts';

const catalogue = {
  'case-unreadable': (d: { name: string; reason: string }) => ({
    message: `${d.name} is not a case that this Jetlab can judge. ${d.reason}`,
    help: 'Write a new one with `jetlab why … --save FILE`.',
  }),
  'client-unknown': (d: { node: string; cid: number }) => ({
    message: `${d.node} knows no connection ${d.cid}.`,
    help: 'A server forgets closed connections after a while. Find the id of the present one under Monitor.',
  }),
  'consumer-ambiguous': (d: { consumer: string; streams: string[] }) => ({
    message: `Several streams have a consumer ${d.consumer}: ${formatFew(d.streams)}.`,
    help: `Write its stream too, such as ${d.streams[0]}/${d.consumer}.`,
  }),
  'read-unsafe': (d: { stream: string }) => ({
    message: `Jetlab reads no message of ${d.stream} from here, because a large one would close any leaf node connection on its way.`,
    help: 'Ask with a connection to the account and the servers of the stream.',
  }),
};

/** Creates an error of the diagnosis feature (`jetlab why`). */
export const diagnosisError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    diagnosis: typeof catalogue;
  }
}
