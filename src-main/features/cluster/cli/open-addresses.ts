import { isJetlabError } from '#domain/errors.ts';
import type { Host, OutputOf } from '#features/contracts.ts';

/** The URLs of the open listeners, as `up` and `connect` report them. */
type OpenAddresses = OutputOf<'listener.addresses'>;

/** Reads the addresses. Empty for a host of an earlier version, which can still run after an upgrade. */
export function readAddresses(host: Host): Promise<OpenAddresses> {
  return host.call('listener.addresses', null).catch((error: unknown) => {
    if (isJetlabError(error, 'unknown-command')) return [];
    throw error;
  });
}

/** Formats a line for each address of an open listener. */
export function addressLines(addresses: OpenAddresses): string[] {
  return addresses.map(({ title, urls }) => `${title}: ${urls.join(',')}`);
}
