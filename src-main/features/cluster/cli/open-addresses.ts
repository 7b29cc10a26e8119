import type { OutputOf } from '#features/contracts.ts';

/** The URLs of the open listeners, as `up` and `connect` report them. */
type OpenAddresses = OutputOf<'listener.addresses'>;

/** Formats a line for each address of an open listener. */
export function addressLines(addresses: OpenAddresses): string[] {
  return addresses.map(({ title, urls }) => `${title}: ${urls.join(',')}`);
}
