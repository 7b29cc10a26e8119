import type { z } from 'zod';
import type { JetlabError } from '#basics/errors/errors.ts';
import type { Batch, Command, Feed, Topic } from '#platform/protocol/contract.ts';
import { access, callout } from './access/contract.ts';
import { assistant } from './assistant/contract.ts';
import { canvas } from './canvas/contract.ts';
import { cluster } from './cluster/contract/index.ts';
import { connection } from './connection/contract/index.ts';
import { consumer } from './consumer/contract/index.ts';
import { design } from './design/contract/index.ts';
import { diagnosis } from './diagnosis/contract.ts';
import { election } from './election/contract.ts';
import { experiment } from './experiment/contract.ts';
import { fault } from './fault/contract/index.ts';
import { health } from './health/contract/index.ts';
import { history } from './history/contract.ts';
import { kv } from './kv/contract/index.ts';
import { labState } from './lab-state/contract.ts';
import { limits } from './limits/contract.ts';
import { listener } from './listener/contract.ts';
import { load } from './load/contract.ts';
import { member } from './member/contract.ts';
import { message } from './message/contract/index.ts';
import { metrics } from './metrics/contract.ts';
import { object } from './object/contract.ts';
import { play } from './play/contract.ts';
import { program } from './program/contract/index.ts';
import { project } from './project/contract/index.ts';
import { recording } from './recording/contract.ts';
import { rollout } from './rollout/contract/index.ts';
import { settings } from './settings/contract/index.ts';
import { stream } from './stream/contract/index.ts';
import { teaching } from './teaching/contract/index.ts';
import { timeline } from './timeline/contract.ts';
import { trace } from './trace/contract.ts';
import { trial } from './trial/contract.ts';

/** The whole contract: every command, topic and feed. */
export const contract = {
  ...cluster,
  ...access,
  ...listener,
  ...callout,
  ...limits,
  ...election,
  ...stream,
  ...load,
  ...timeline,
  ...settings,
  ...connection,
  ...diagnosis,
  ...health,
  ...metrics,
  ...history,
  ...fault,
  ...member,
  ...program,
  ...trace,
  ...experiment,
  ...consumer,
  ...message,
  ...kv,
  ...object,
  ...design,
  ...rollout,
  ...canvas,
  ...play,
  ...project,
  ...labState,
  ...teaching,
  ...trial,
  ...assistant,
  ...recording,
};
export type Contract = typeof contract;

type NamesOf<Kind> = { [K in keyof Contract]: Contract[K] extends Kind ? K : never }[keyof Contract];
export type CommandName = NamesOf<Command<z.ZodType, z.ZodType>>;
export type TopicName = NamesOf<Topic<z.ZodType, z.ZodType>>;
/** Topics without parameters. */
export type PlainTopic = { [K in TopicName]: null extends ParamsOf<K> ? K : never }[TopicName];
export type RecordedTopic = NamesOf<Topic<z.ZodType, z.ZodType, 'recorded'>>;
export type FeedName = NamesOf<Feed<z.ZodType, z.ZodType>>;

export type InputOf<K extends CommandName> = z.input<Contract[K]['input']>;
export type OutputOf<K extends CommandName> = z.output<Contract[K]['output']>;
export type ParamsOf<K extends TopicName | FeedName> = z.input<Contract[K]['params']>;
export type ValueOf<K extends TopicName> = z.output<Contract[K]['value']>;
export type ItemOf<K extends FeedName> = z.output<Contract[K]['item']>;

/**
 * The host's API for a window or the command line, whether in the same process, over Electron's IPC or over the
 * loopback socket.
 *
 * `call` runs a command, and rejects with a JetlabError. `watch` subscribes to a topic and `follow` to a feed, until
 * the returned function is called. After a reconnect, `watch` gets the complete value again, and `follow` gets the
 * earlier items.
 *
 * If a host in the same process refuses a subscription, `watch` and `follow` throw. If the host is in another process,
 * they call `onRefused` and deliver nothing.
 */
export interface Host {
  call<K extends CommandName>(name: K, input: InputOf<K>): Promise<OutputOf<K>>;
  watch<K extends TopicName>(
    name: K,
    params: ParamsOf<K>,
    onValue: (value: ValueOf<K>) => void,
    onRefused?: (error: JetlabError) => void,
  ): () => void;
  follow<K extends FeedName>(
    name: K,
    params: ParamsOf<K>,
    onBatch: (batch: Batch<ItemOf<K>>, restarted: boolean) => void,
    onRefused?: (error: JetlabError) => void,
  ): () => void;
}
