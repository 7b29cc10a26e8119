import { defineErrors } from '#basics/errors/errors.ts';

const catalogue = {
  'program-unknown': (d: { name: string; known: string[] }) => ({
    message: `No program with the name ${d.name} has connected to the lab.`,
    help:
      d.known.length === 0
        ? 'Start it first. Jetlab knows a program by the name of its connection, and cannot read connections that use TLS.'
        : `The lab knows ${d.known.slice(0, 10).join(', ')}. A program has the name that it gives its connection.`,
  }),
  'recovery-impossible': (d: { stream: string; reason: string }) => ({
    message: `${d.stream}: ${d.reason}.`,
    help: '`jetlab recovery list` shows the streams with a copy in another region. `jetlab resize regions` gives the lab two.',
  }),
  'region-without-majority': (d: { region: string }) => ({
    message: `The servers of ${d.region} are no majority of all servers, so no stream can be changed there.`,
    help: 'If the other region is really gone, rescue this one (--rescue): its own servers then decide. Never rescue both: each would go on with streams of its own.',
  }),
  'fault-unknown': (d: { id: string }) => ({
    message: `There is no fault ${d.id}.`,
    help: '`jetlab fault list` shows the active faults and the ones that ended recently.',
  }),
  'fault-ended': (d: { id: string; title: string }) => ({
    message: `The fault “${d.title}” has already ended.`,
    help: 'You do not need to clear it.',
  }),
  'fault-impossible': (d: { fault: string; reason: string }) => ({
    message: `${d.fault} is not possible: ${d.reason}.`,
    help: 'Choose other nodes or another fault. Nothing was changed.',
  }),
  'aim-unresolved': (d: { aim: string; reason: string }) => ({
    message: `There is no ${d.aim} now: ${d.reason}.`,
    help: 'Choose a node by its name, or try again when a node has this role. Nothing was changed.',
  }),
  'second-replica': (d: { node: string; touched: string[] }) => ({
    message: `Jetlab did not change the data of ${d.node}: the data of ${d.touched.join(' and ')} was changed and is not complete again.`,
    help: 'If two replicas are damaged, you can lose acked messages for ever. Wait until the other node has caught up, or accept the risk with --second-replica.',
  }),
  'no-disk-copy': (d: { node: string }) => ({
    message: `Jetlab has no copy of the disk of ${d.node}, so it cannot roll the disk back.`,
    help: 'Make a copy first: jetlab fault add storage.copy NODE.',
  }),
  'stream-not-on-node': (d: { stream: string; node: string; known: string[] }) => ({
    message: `${d.node} stores no messages of stream ${d.stream} on disk.`,
    help: d.known.length === 0 ? 'Its disk has no streams.' : `Its disk has ${d.known.join(', ')}.`,
  }),
};

/** Creates an error about faults. */
export const faultError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    fault: typeof catalogue;
  }
}
