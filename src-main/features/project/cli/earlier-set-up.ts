import { existsSync, statSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { commandError } from '#basics/errors/command-errors.ts';
import { toErrorData } from '#basics/errors/to-error-data.ts';
import type { ComposeTexts } from '../model/init/compose-services.ts';
import { firstPort, type TakenSetUp } from '../model/init/first-project.ts';
import { fromCompose, hasServers } from '../model/init/from-compose.ts';
import { fromServerConf, type ServerSetUp } from '../model/init/from-server-conf.ts';
import { readText } from '../service/read-file.ts';

const COMPOSE_FILES = ['compose.yaml', 'compose.yml', 'docker-compose.yaml', 'docker-compose.yml'];
const SERVER_FILES = ['nats-server.conf', 'nats.conf'];

/**
 * Looks in the folder for an existing NATS set-up: a Compose file with a NATS server, or else a server configuration.
 * Returns its path, or `null`.
 */
export function findEarlierSetUp(folder: string): string | null {
  const startsNats = (name: string): boolean => {
    try {
      return hasServers(composeTexts(join(folder, name)));
    } catch {
      // Skip a file that cannot be read. The user has not named it, so it must not stop the command.
      return false;
    }
  };
  const name = COMPOSE_FILES.find(startsNats) ?? SERVER_FILES.find((own) => existsSync(join(folder, own)));
  return name === undefined ? null : join(folder, name);
}

/**
 * Reads an existing NATS set-up: either a server configuration, or a Compose file. With a Compose file, it also reads
 * the override file, the `.env` and the mounted server configuration.
 *
 * @throws JetlabError `file-unreadable`, `project-file-invalid`, `bad-input`
 */
export function readEarlierSetUp(path: string): TakenSetUp {
  const [name, folder] = [basename(path), dirname(path)];
  if (!/\.ya?ml$/i.test(name)) {
    const { port = null, ...taken } = fromServerConf(name, readText(path));
    const ports = firstPort(port, (what, reason) => taken.left.push(`${name}: ${what}: ${reason}.`));
    return { nodes: 3, ...taken, ...ports };
  }
  const taken = fromCompose(name, composeTexts(path), (file) => readMounted(folder, resolve(folder, file)));
  if (taken === null)
    throw commandError('bad-input', { name: 'init', issues: [`${name} has no service with the image nats`] });
  return taken;
}

function composeTexts(path: string): ComposeTexts {
  const readFirst = (...paths: string[]): string | undefined => {
    const found = paths.find((own) => statSync(own, { throwIfNoEntry: false })?.isFile());
    return found === undefined ? undefined : readText(found);
  };
  const stem = path.replace(/\.ya?ml$/i, '');
  return {
    main: readText(path),
    override: readFirst(`${stem}.override.yaml`, `${stem}.override.yml`),
    env: readFirst(join(dirname(path), '.env')),
  };
}

/**
 * Reads a server configuration that a Compose file mounts. An error does not stop the import of the Compose file: it is
 * only listed in `left`, among the things that were not imported.
 */
function readMounted(folder: string, path: string): ServerSetUp {
  try {
    return fromServerConf(relative(folder, path), readText(path));
  } catch (error) {
    return { config: [], users: [], needsLogin: false, left: [toErrorData(error, 'init').message] };
  }
}
