import { createContext, useContext, useMemo, useSyncExternalStore, type ReactNode } from 'react';
import type { HostClient } from './client.ts';
import type { Connection } from './transport.ts';

interface Hosts {
  /** The data source of the screen: the live host, or the recording of a past moment. */
  shown: HostClient;
  live: HostClient;
}

const Context = createContext<Hosts | null>(null);

interface HostProviderProps {
  host: HostClient;
  /** The client that answers from a recording while a past time is selected. It replaces the live host. */
  past?: HostClient | null;
  children: ReactNode;
}

/** Provides the host to the component tree. */
export function HostProvider({ host, past = null, children }: HostProviderProps) {
  const hosts = useMemo(() => ({ shown: past ?? host, live: host }), [host, past]);
  return <Context value={hosts}>{children}</Context>;
}

/**
 * Returns the host client for the moment on screen. This is the live client, or while a past moment is shown, a client
 * that reads from the recording.
 */
export function useHost(): HostClient {
  return useHosts().shown;
}

/** Returns the client of the live host, even while the screen shows a past moment. */
export function useLiveHost(): HostClient {
  return useHosts().live;
}

function useHosts(): Hosts {
  const hosts = useContext(Context);
  if (!hosts) throw new Error('useHost needs a HostProvider above it');
  return hosts;
}

/** The state of the connection to the host. Unless it is `open`, the data on screen is old. */
export function useConnection(): Connection {
  const host = useHost();
  return useSyncExternalStore(host.onConnection, host.connection);
}
