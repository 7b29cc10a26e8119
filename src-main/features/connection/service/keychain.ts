/** The operating system's store for secrets. Each call rejects if the system has no such store. */
export interface Keychain {
  /** `null` if there is no such entry. */
  read(name: string): Promise<string | null>;
  write(name: string, secret: string): Promise<void>;
  remove(name: string): Promise<void>;
}

/** Keychain of macOS, Credential Manager of Windows, secret service (GNOME, KDE) of Linux. */
export const systemKeychain: Keychain = {
  read: async (name) => (await entry(name)).getPassword(),
  write: async (name, secret) => (await entry(name)).setPassword(secret),
  remove: async (name) => {
    await (await entry(name)).deletePassword();
  },
};

async function entry(name: string) {
  // Import the package only here, because it is optional: npm does not install it on unsupported platforms.
  const { AsyncEntry } = await import('@napi-rs/keyring');
  // Without this option, the package silently falls back to the kernel keyring if Linux has no Secret Service running.
  return new AsyncEntry('Jetlab', name, { linux: { store: 'secret-service' } });
}
