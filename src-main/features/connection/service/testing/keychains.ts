import type { Keychain } from '../keychain.ts';

const refuse = () => Promise.reject(new Error('there is no secret service'));

/** Simulates a computer without a keychain. Tests never use the system's keychain. */
export const noKeychain: Keychain = { read: refuse, write: refuse, remove: refuse };

/** A fake keychain backed by `entries`. A test can pass the same map to a second host to simulate a restart. */
export function keychainOf(entries: Map<string, string>): Keychain {
  return {
    read: (name) => Promise.resolve(entries.get(name) ?? null),
    write: (name, secret) => Promise.resolve(void entries.set(name, secret)),
    remove: (name) => Promise.resolve(void entries.delete(name)),
  };
}
