import type { ReadYaml, YamlSource } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { YamlStore, type StoreEntry } from '#platform/workspace/files/yaml/yaml-store.ts';
import { teachingError } from '../model/errors.ts';

export type CourseEntry<T> = StoreEntry<T, 'course'>;

interface CourseParts<T> {
  kind: 'lesson' | 'lecture';
  dirs: { course: string; workspace: string };
  parse(source: YamlSource): ReadYaml<T>;
  /** Defines the order of the files within a folder. */
  compare(a: T, b: T): number;
}

/** Stores the YAML files of lessons or of lectures. Each file has a unique id and a position in the course. */
export class CourseStore<T extends { id: string }> extends YamlStore<T, 'course'> {
  readonly #parts: CourseParts<T>;

  constructor(parts: CourseParts<T>) {
    super({ ...parts, shipped: 'course', unknown: (id) => teachingError(`${parts.kind}-unknown`, { id }) });
    this.#parts = parts;
  }

  /**
   * Lists the built-in files, then those of the workspace. If an id occurs twice, the later file is listed with a
   * problem.
   */
  override list(): CourseEntry<T>[] {
    const entries = super.list().toSorted((a, b) => this.#inOrder(a, b));
    return entries.map((entry) => {
      const first = entries.find(({ file }) => file?.id === entry.file?.id);
      if (entry.file === null || first === entry) return entry;
      const text = `${first?.name} already has the id ${entry.file.id}`;
      return { ...entry, file: null, problems: [{ line: 1, column: 1, field: 'id', text }] };
    });
  }

  /** @throws JetlabError `lesson-unknown` or `lecture-unknown`, `lesson-invalid` */
  async find(id: string): Promise<CourseEntry<T> & { file: T }> {
    await this.load();
    const entries = this.list();
    for (const { file, ...entry } of entries) if (file?.id === id) return { ...entry, file };
    const broken = entries.find((entry) => entry.name === `${id}.yaml`);
    if (broken) throw teachingError('lesson-invalid', { name: broken.name, problems: broken.problems });
    throw teachingError(`${this.#parts.kind}-unknown`, { id });
  }

  /**
   * Saves the YAML of a lesson or lecture under the id that it declares, unless it has problems.
   *
   * @throws JetlabError `lesson-exists` or `lecture-exists`
   */
  async keep(text: string, replace: boolean) {
    await this.load();
    const { file, problems } = this.#parts.parse(text);
    if (file === null) return { at: 'refused' as const, problems };
    const { id } = file;
    const taken = this.list().find((entry) => entry.file?.id === id || entry.name === `${id}.yaml`);
    if (taken?.from === 'course' || (taken && !replace)) throw teachingError(`${this.#parts.kind}-exists`, { id });
    const name = taken?.name ?? `${id}.yaml`;
    this.save(name, text);
    return { at: 'kept' as const, id, file: name };
  }

  #inOrder(a: CourseEntry<T>, b: CourseEntry<T>): number {
    if (a.file === null || b.file === null) return Number(a.file === null) - Number(b.file === null);
    return (
      Number(a.from === 'workspace') - Number(b.from === 'workspace') ||
      this.#parts.compare(a.file, b.file) ||
      a.file.id.localeCompare(b.file.id)
    );
  }
}
