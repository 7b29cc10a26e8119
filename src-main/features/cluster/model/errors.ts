import { defineErrors } from '#basics/errors/errors.ts';
import { formatFew } from '#basics/text/count.ts';
import { shellWord } from '#basics/text/shell-word.ts';

const catalogue = {
  'server-version-unsafe': (d: { version: string; since: string; things: string[] }) => ({
    message: `nats-server ${d.version} does not know all options of ${d.things.slice(0, 5).join(', ')}${d.things.length > 5 ? ` and ${d.things.length - 5} more` : ''}, and would drop them.`,
    help: `Choose ${d.since} or later (\`jetlab use VERSION\`), or delete ${d.things.length === 1 ? 'it' : 'them'} first. Nothing was changed.`,
  }),
  'server-version-refused': (d: { version: string; reason: string }) => ({
    message: `The lab does not run with nats-server ${d.version}. ${d.reason}`,
    help: 'The nodes have their former version again. Read the log of the node, or choose another version.',
  }),
  'restart-needs-nodes': (d: { streams: string[]; down: string[] }) => ({
    message: `The nodes must restart one by one. Without ${d.down.join(' and ')}, that takes the majority from the streams in memory: ${formatFew(d.streams)}.`,
    help: `Nothing was changed. Run ${d.down.map((node) => `\`jetlab start ${node}\``).join(' and ')} first.`,
  }),
  'restart-loses-data': (d: { loss: string }) => ({
    message: d.loss,
    help: 'Nothing was changed. Confirm the loss, or save the data first.',
  }),
  'memory-not-restored': (d: { streams: { label: string; folder: string; reason: string }[] }) => ({
    message: `The servers have restarted. ${d.streams.map(({ label, reason }) => `Jetlab could not restore ${label}: ${reason}`).join(' ')}`,
    help: `The messages are in a backup. Delete the empty stream if there is one, then run ${d.streams.map(({ folder }) => `\`jetlab stream restore ${shellWord(folder)}\``).join(', ')}.`,
  }),
  'lab-too-large': (d: { nodes: number; needed: string; free: string }) => ({
    message: `A lab of ${d.nodes} nodes does not fit into the memory: it needs ${d.needed} more, and ${d.free} are free.`,
    help: 'Close other programs, or choose fewer nodes (`jetlab resize 1`). Nothing was started.',
  }),
};

/** Creates an error about the lab's servers and stores. */
export const clusterError = defineErrors(catalogue);

declare module '#basics/errors/errors.ts' {
  interface Catalogues {
    cluster: typeof catalogue;
  }
}
