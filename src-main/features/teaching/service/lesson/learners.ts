import { randomUUID } from 'node:crypto';
import { requireConfirmed } from '#platform/rpc/require-confirmed.ts';
import { teachingError } from '../../model/errors.ts';
import type { LessonProfile } from '../../model/lesson/lesson.ts';
import type { LearnerRecord, LearnerStore, Profile } from './learner-store.ts';

/** The learners of this workspace with their progress. One is selected, and there is always at least one. */
export class Learners {
  readonly #store: LearnerStore;

  constructor(store: LearnerStore) {
    this.#store = store;
    if (store.profiles().length === 0) this.create('Learner');
  }

  get current(): Profile {
    const all = this.#store.profiles();
    const chosen = all.find(({ id }) => id === this.#store.current) ?? all[0];
    if (chosen === undefined) throw new Error('there is no learner');
    return chosen;
  }

  get all(): LessonProfile[] {
    return this.#store.profiles().map((profile) => {
      const records = [...this.#store.recordsOf(profile.id).values()];
      return {
        ...profile,
        done: records.filter(({ doneAt }) => doneAt !== null).length,
        started: records.filter(({ step, doneAt }) => step !== null && doneAt === null).length,
        lastAt: records.length === 0 ? null : Math.max(...records.map(({ lastAt }) => lastAt)),
      };
    });
  }

  create(name: string): { id: string } {
    const id = randomUUID().slice(0, 8);
    this.#store.putProfile({ id, name, createdAt: Date.now() });
    this.#store.current = id;
    return { id };
  }

  /** @throws JetlabError `learner-unknown` */
  select(id: string): void {
    this.#store.current = this.#known(id).id;
  }

  /** @throws JetlabError `learner-unknown` */
  rename(id: string, name: string): void {
    this.#store.putProfile({ ...this.#known(id), name });
  }

  /** @throws JetlabError `learner-unknown`, `learner-last`, `confirmation-mismatch` */
  remove(id: string, confirm: string): void {
    const { name } = this.#known(id);
    requireConfirmed(confirm, name);
    if (this.#store.profiles().length === 1) throw teachingError('learner-last', {});
    this.#store.removeProfile(id);
  }

  records(profile: string): Map<string, LearnerRecord> {
    return this.#store.recordsOf(profile);
  }

  keep(profile: string, lesson: string, record: LearnerRecord): void {
    // If the learner was removed in the meantime, saves nothing.
    if (this.#store.profiles().some(({ id }) => id === profile)) this.#store.putRecord(profile, lesson, record);
  }

  #known(id: string): Profile {
    const found = this.#store.profiles().find((profile) => profile.id === id);
    if (found === undefined) throw teachingError('learner-unknown', { id });
    return found;
  }
}
