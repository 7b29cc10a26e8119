import { ALL_ADDRESSES } from '#broker/cluster/link/model/listeners.ts';
import type { LoginHelp } from '#features/codegen/model/login/login-help.ts';
import { browserSample, composeSample, CONTAINER_HOST, mqttSample } from './samples.ts';
import { urlsOf, type ListenerName, type ListenerState } from './state.ts';

/** What a client of one listener needs in order to connect. */
export interface ListenerHelp {
  /** The URLs of all nodes. For the network listener, these are NATS URLs with the first address in `state.hosts`. */
  urls: string[];
  sample: { fileName: string; code: string };
}

/** Returns the URLs and the sample code for connecting to a listener. */
export function listenerHelp(state: ListenerState, name: ListenerName, login: LoginHelp): ListenerHelp {
  if (name === 'network') {
    const { address = ALL_ADDRESSES } = state.network ?? {};
    const ofContainer = urlsOf(state, 'nats', address === ALL_ADDRESSES ? CONTAINER_HOST : address);
    const urls = state.hosts[0] === undefined ? ofContainer : urlsOf(state, 'nats', state.hosts[0]);
    return { urls, sample: { fileName: 'compose.yaml', code: composeSample(ofContainer, login) } };
  }
  const urls = urlsOf(state, name);
  return name === 'websocket'
    ? { urls, sample: { fileName: 'page.js', code: browserSample(urls, login) } }
    : { urls, sample: { fileName: 'device.mjs', code: mqttSample(urls, login) } };
}
