import { networkInterfaces } from 'node:os';
import { ALL_ADDRESSES } from '../link/model/listeners.ts';

/** The IPv4 addresses of this computer besides loopback, each with the name of its interface. */
export function networkAddresses(): { name: string; address: string }[] {
  return Object.entries(networkInterfaces()).flatMap(([name, addresses = []]) =>
    addresses.flatMap(({ family, internal, address }) => (family === 'IPv4' && !internal ? [{ name, address }] : [])),
  );
}

/** Whether this computer can listen on the address now: it is `ALL_ADDRESSES` or one of `networkAddresses`. */
export function hasAddress(wanted: string): boolean {
  return wanted === ALL_ADDRESSES || networkAddresses().some(({ address }) => address === wanted);
}
