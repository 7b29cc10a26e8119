import { lossyText } from '#basics/text/file-text.ts';
import { includedPath, resolved } from '../formats/server-conf/includes.ts';
import { readHcl } from '../formats/terraform/hcl.ts';
import { binaryKind } from '../source/other-kinds.ts';
import type { Surroundings } from '../source/source.ts';
import type { GivenFile } from './given-file.ts';

const WORKING_FOLDER = /^\$(?:\(pwd\)|PWD|\{PWD\})\//;

/** The references between the files of a folder: `--config` files of scripts, and Terraform variables. */
export class FolderLinks {
  /** The paths of the files that a script has read with `--config`. */
  readonly usedFiles = new Set<string>();
  readonly #texts: ReadonlyMap<string, () => string>;
  /** The variables of Terraform that a `module` block or a `.tfvars` file sets, by the folder of their module. */
  readonly #variables = new Map<string, Set<string>>();

  constructor(files: readonly GivenFile[]) {
    const texts = files.flatMap(({ path, bytes }) =>
      bytes === null || binaryKind(bytes) !== null || bytes.includes(0)
        ? []
        : [[path, () => lossyText(bytes)] as const],
    );
    this.#texts = new Map(texts);
    const modules = texts.filter(([path]) => path.endsWith('.tf')).map(([path]) => resolved(path, '.'));
    for (const [path, text] of texts) {
      if (/\.tfvars(?:\.json)?$/.test(path)) {
        // If the file's folder has no module, as for `env/prod.tfvars`, apply its variables to all modules.
        const owners = modules.includes(resolved(path, '.')) ? [resolved(path, '.')] : modules;
        const names = Array.from(text().matchAll(/(?:^|[{,])\s*"?([\w-]+)"?\s*[=:]/gm), ([, name = '']) => name);
        for (const owner of new Set(owners)) this.#add(owner, names);
      } else if (path.endsWith('.tf') && /^\s*module\s/m.test(text()))
        for (const block of readHcl(text(), () => {}).blocks.filter(({ type }) => type === 'module')) {
          const { source, ...given } = block.attributes();
          if (typeof source === 'string') this.#add(resolved(path, source), Object.keys(given));
        }
    }
  }

  /** Returns what the folder's other files contribute to the file with this path. */
  around(path: string): Surroundings {
    return {
      setVariables: this.#variables.get(resolved(path, '.')) ?? new Set(),
      configFile: (written) => this.#configFile(path, written),
    };
  }

  #add(folder: string, names: readonly string[]): void {
    this.#variables.set(folder, new Set([...(this.#variables.get(folder) ?? []), ...names]));
  }

  /**
   * Returns the text of a file that a script names. The script's working directory is unknown, so the file is used only
   * if no other file has the same name.
   */
  #configFile(script: string, written: string): ReturnType<Surroundings['configFile']> {
    const target = written.startsWith('/') ? null : includedPath(script, written.replace(WORKING_FOLDER, ''));
    if (target === null && written.startsWith('../')) return null;
    const given = `/${written.replace(/^(?:\.\.?\/)+/, '')}`;
    const name = given.slice(given.lastIndexOf('/'));
    const [path, ...others] = [...this.#texts.keys()].filter((one) => `/${one}`.endsWith(name));
    if (path === undefined || others.length > 0 || path === script) return null;
    if (!`/${path}`.endsWith(given) && !given.endsWith(`/${path}`)) return null;
    const text = this.#texts.get(path)?.() ?? '';
    // Mark the file as used only if it is JSON. Jetlab reads only JSON as a `--config` file, so any other file must
    // still be imported separately.
    if (isJson(text)) this.usedFiles.add(path);
    return { text, isAtPath: target === path };
  }
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}
