import { z } from 'zod';
import { LabSnapshot, LabSummary, Persistence } from '#broker/cluster/lab/model/lab.ts';
import { NodeName } from '#broker/cluster/lab/model/node.ts';
import { ServerVersion } from '#broker/cluster/server/model/server-version.ts';
import { command, topic } from '#platform/protocol/contract.ts';
import { ACCEPTS_LOSS, Stops } from '../model/memory-loss.ts';

const nothing = z.null();

export const lab = {
  'lab.snapshot': topic({ past: 'recorded', params: z.null(), value: LabSnapshot }),
  /**
   * A short summary of the lab. Subscribing to the lab's other topics makes Jetlab poll the nodes more often;
   * subscribing to this topic does not.
   */
  'lab.summary': topic({ past: 'none', params: z.null(), value: LabSummary }),
  'lab.start': command({ effect: 'write', input: z.null(), output: nothing }),
  'lab.stop': command({ effect: 'write', input: z.null(), output: nothing }),
  /** Stops everything, deletes every node's stored data, and starts again. `confirm` must be the word "reset". */
  'lab.reset': command({ effect: 'write', input: z.object({ confirm: z.string() }), output: nothing }),
  /**
   * Switches between persistent and ephemeral storage, and restarts the cluster. Persistent data is kept while
   * ephemeral storage is on.
   */
  'lab.setPersistence': command({
    effect: 'write',
    input: z.object({ persistence: Persistence, ...ACCEPTS_LOSS }),
    output: nothing,
  }),
  /**
   * What the streams in memory lose if these servers stop and nothing is carried over, as the end of a sentence; `null`
   * if nothing. The streams in `written` count even if they are empty now.
   */
  'lab.memoryLoss': command({
    effect: 'read',
    input: z.object({ stops: Stops, written: z.array(z.string()).optional() }),
    output: z.string().nullable(),
  }),
  /** What the error `restart-loses-data` would name for such a restart; `null` if Jetlab can keep everything. */
  'lab.restartLoss': command({
    effect: 'read',
    input: z.object({ stops: Stops, version: ServerVersion.optional() }),
    output: z.string().nullable(),
  }),
  /** The lines that the user adds to the configuration of every server. */
  'lab.ownConfig': topic({ past: 'none', params: z.null(), value: z.string() }),
  /**
   * Saves the user's extra configuration lines: validates them with nats-server and reloads the servers. If a reload is
   * not possible, the servers restart one by one.
   */
  'lab.writeOwnConfig': command({
    effect: 'write',
    input: z.object({ text: z.string().max(100_000), ...ACCEPTS_LOSS }),
    output: z.object({
      how: z.enum(['reloaded', 'restarted']),
      /**
       * A warning about the ports that the user's configuration opens to other machines, and about the environment
       * variables and files that it reads; `null` if there are none.
       */
      exposed: z.string().nullable(),
    }),
  }),
  /**
   * Changes the nats-server version of one node, or of all nodes if `node` is `null`. Running nodes restart one after
   * the other.
   */
  'lab.useVersion': command({
    effect: 'write',
    input: z.object({ version: ServerVersion, node: NodeName.nullable(), ...ACCEPTS_LOSS }),
    output: z.object({ release: z.string() }),
  }),
  /**
   * Restores the versions that the user chose: restarts the nodes on which an experiment or a lesson left another
   * version.
   */
  'lab.giveVersionsBack': command({ effect: 'write', input: z.null(), output: nothing }),
  /** Generates the files for deploying a cluster like the lab with Docker Compose, systemd or Helm. */
  'lab.productionFiles': command({
    effect: 'read',
    input: z.object({ target: z.enum(['compose', 'systemd', 'helm']) }),
    output: z.object({ files: z.array(z.object({ path: z.string(), text: z.string() })) }),
  }),
  /**
   * Polls the nodes now, and returns when the lists of streams, consumers and Raft groups are current. While no window
   * subscribes, these lists can be a few seconds old.
   */
  'lab.lookAgain': command({ effect: 'write', input: z.null(), output: nothing }),
  /** Whether a connection with these addresses, whose server has sent this id, is to the running lab. */
  'lab.hasServer': command({
    effect: 'read',
    input: z.object({ id: z.string(), urls: z.array(z.string()) }),
    output: z.boolean(),
  }),
  'lab.dismissNotice': command({ effect: 'write', input: z.object({ id: z.string() }), output: nothing }),
  /** Shuts down the host itself, with its servers, links and socket. `jetlab down` calls it. */
  'lab.shutdown': command({ effect: 'write', input: z.null(), output: nothing }),
};
