import { subjectsCollide } from '#basics/subject/subject.ts';
import { NAMED_SHAPES, sitesOf } from '#broker/cluster/lab/model/lab-shape.ts';
import type { Host, TopicName, ValueOf } from '#features/contracts.ts';
import { teachingError } from '../../model/errors.ts';
import type { LectureFile } from '../../model/lecture/lecture-file.ts';
import { actionsOf } from '../../model/lesson/check-lesson.ts';
import type { LessonFile } from '../../model/lesson/lesson-file.ts';
import { otherNow } from './other-features.ts';
import { hasDesign } from './perform/on-design.ts';
import { lacksMetaLeader } from './perform/on-nodes.ts';

/**
 * Throws if a lesson or lecture cannot start. For example, the cluster is not healthy, the names that the file declares
 * are in use, or an existing stream would store the messages that it publishes.
 *
 * @throws JetlabError `lesson-needs-whole`, `lesson-needs-lab`, `lesson-needs-size`, `lesson-name-taken`,
 * `lesson-open`, `lecture-open`
 */
export async function requireFree(file: LessonFile | LectureFile, host: Host): Promise<void> {
  const [lesson, lecture] = [valueNow(host, 'lesson.run'), valueNow(host, 'lecture.run')];
  if (lesson) throw teachingError('lesson-open', { title: lesson.title });
  if (lecture) throw teachingError('lecture-open', { title: lecture.title });
  const lab = valueNow(host, 'lab.snapshot');
  const faults = valueNow(host, 'fault.injections').filter(({ endedAt }) => endedAt === null);
  const refuse = (reason: string): never => {
    throw teachingError('lesson-needs-whole', { reason, what: file.jetlab });
  };
  const down = lab.nodes.find(({ state }) => state.at !== 'ready');
  if (lab.phase === 'off') refuse('the lab is not running');
  if (file.jetlab === 'lesson' && file.lab !== undefined) {
    const names = lab.sites?.map(({ name }) => name) ?? [];
    const isThere = sitesOf(NAMED_SHAPES[file.lab]).every(({ name }) => names.includes(name));
    if (!isThere)
      throw teachingError('lesson-needs-lab', {
        lab: file.lab,
        what: file.lab === 'edge' ? 'an edge' : 'two regions',
      });
  }
  // No lecture starts on a single server. An empty one has no files to save, so the lecture could not give it back.
  if (lab.nodes.length === 1 && (file.jetlab === 'lecture' || file.nodes > 1))
    throw teachingError('lesson-needs-lab', { lab: '3', what: 'three nodes', kind: file.jetlab });
  // Refuse a lab that already has `upTo` nodes: `node.add` would do nothing, and its step would wait forever.
  const fullAt = (file.jetlab === 'lesson' ? actionsOf(file) : []).flatMap((action) =>
    action.do === 'node.add' ? (action.upTo ?? []) : [],
  );
  if (lab.nodes.length >= Math.min(...fullAt)) throw teachingError('lesson-needs-size', { nodes: lab.nodes.length });
  if (down) refuse(`${down.name} is ${down.state.at}`);
  if (faults[0]) refuse(`a fault is active: ${faults[0].title}`);
  if (lacksMetaLeader(lab)) refuse('the cluster has no meta leader');
  const { at } = valueNow(host, 'load.status');
  if (at === 'running' || at === 'paused' || at === 'stopping') refuse('a load is running');
  const { experiment } = valueNow(host, 'lab.summary');
  if (experiment !== null) refuse(`the experiment “${experiment}” is running`);

  const { streams, buckets, design } = file.changes;
  if (design !== undefined) {
    const played = otherNow(host, 'play.status');
    if (played && played.state !== 'ended') refuse(`the design ${played.designName} is playing`);
    if (hasDesign(host))
      throw teachingError('lesson-name-taken', { what: `the name ${design}, but a design already has it` });
  }
  const configs = await host.call('stream.configs', null);
  const own = [...streams, ...buckets.map((bucket) => `KV_${bucket}`)];
  const taken = configs.find(({ name }) => own.includes(name));
  if (taken)
    throw teachingError('lesson-name-taken', {
      what: `the name ${taken.name.replace(/^KV_/, '')}, but the lab already uses it`,
    });
  for (const { name, subjects } of configs) {
    const colliding = (subjects ?? []).find((subject) => subjectsCollide(subject, 'lab.>'));
    if (colliding)
      throw teachingError('lesson-name-taken', {
        what: `the subjects lab.>, but ${name} already stores ${colliding}`,
      });
  }
}

/** The present value of a topic that has no parameters. */
export function valueNow<K extends TopicName>(host: Host, name: K): ValueOf<K> {
  let seen: { value: ValueOf<K> } | null = null;
  host.watch(name, null as never, (value) => {
    seen = { value };
  })();
  if (seen === null) throw new Error(`${name} has no value`);
  return (seen as { value: ValueOf<K> }).value;
}
