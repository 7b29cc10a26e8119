/** The window's connection to the host, and the React hooks that use it. */
export { notifySoon } from './batch.ts';
export { bridgeTransport } from './bridge-transport.ts';
export { createHostClient, type HostClient } from './client.ts';
export { HostProvider, useConnection, useHost, useLiveHost } from './HostContext.tsx';
export { createPastClient, type PastSource } from './past-client.ts';
export { socketTransport } from './socket-transport.ts';
export { keepToken, takeToken } from './token.ts';
export type { Connection } from './transport.ts';
export { useAnswer } from './use-answer.ts';
export { useCall } from './use-call.ts';
export { useFeed, useFeedItems, type FeedItems } from './use-feed.ts';
export { useFreshAnswer } from './use-fresh-answer.ts';
export { useWork } from './use-work.ts';
export { useLiveTopic, useTopic, useTopicPart } from './use-topic.ts';
