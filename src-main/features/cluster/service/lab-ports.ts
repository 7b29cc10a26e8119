import { readFileSync } from 'node:fs';
import { z } from 'zod';
import { replaceFile } from '#basics/node/files/index.ts';
import { Settings } from '#features/settings/model/settings.ts';
import { SettingsStore } from '#features/settings/service/settings-store.ts';
import { parseJson } from '#platform/workspace/state-rows.ts';
import type { Workspace } from '#platform/workspace/workspace.ts';
import { PORT_BASE_KEY } from './store-keys.ts';

/** `lab/ports.json`. */
const PortsFile = z.object({
  /** The first port that the user chose; `null` for Automatic. */
  portBase: Settings.shape.portBase,
  /** The first port of the last start. */
  lastUsed: z.number().int().min(1).max(65_535),
});

/** Copies the lab's ports from the database to a file beside its stores, once the lab has been started. */
export function savePorts({ files, database, lab }: Workspace): void {
  try {
    const lastUsed = lab.read(PORT_BASE_KEY);
    const text = `${JSON.stringify({ portBase: new SettingsStore(database).read().portBase, lastUsed })}\n`;
    if (lastUsed !== null && text !== readText(files.ports)) replaceFile(files.ports, text);
  } catch {
    // The file is only a copy, so a full disk must not keep the lab from starting or stopping.
  }
}

/**
 * Gives the saved ports to a database that has none, and returns whether it did. Call it only if the lab's setup is
 * known: `LabSetupStore` trusts a database that has ports.
 */
export function recoverPorts({ files, database, lab }: Workspace): boolean {
  const saved = lab.read(PORT_BASE_KEY) === null ? parseJson(PortsFile, readText(files.ports)) : null;
  if (saved === null) return false;
  const settings = new SettingsStore(database);
  settings.update({ portBase: settings.read().portBase ?? saved.portBase });
  lab.write(PORT_BASE_KEY, saved.lastUsed);
  return true;
}

function readText(path: string): string | null {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return null;
  }
}
