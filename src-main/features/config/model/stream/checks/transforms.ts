import { checkSubject, isSubset, subjectsCollide } from '#basics/subject/subject.ts';
import { checkTransform, isConstant } from '#basics/subject/transform/transform.ts';
import type { CompleteStreamConfig } from '../defaults.ts';
import { advised, keep, refused, type StreamProblem } from './context.ts';

/** Checks the subject transform, which applies before storing, and republishing, which applies afterwards. */
export function checkTransforms(config: CompleteStreamConfig): StreamProblem[] {
  return [...checkSubjectTransform(config), ...checkRepublish(config)];
}

function checkSubjectTransform({ subject_transform: transform, subjects }: CompleteStreamConfig): StreamProblem[] {
  if (transform == null) return [];
  const field = 'subject_transform' as const;
  const none = { label: 'No transform', patch: { subject_transform: null } };
  const src = transform.src ?? '';
  if (src !== '' && checkSubject(src).some((problem) => problem.rule !== 'nul'))
    return [refused(field, 10155, `${JSON.stringify(src)} is not a valid subject.`, [none])];
  const fault = checkTransform(src, transform.dest);
  if (fault !== null) return [refused(field, 10156, fault, [none])];
  if (src !== '' && subjects.length > 0 && !subjects.some((subject) => subjectsCollide(subject, src))) {
    const text = `${src} matches no subject of the stream, so the transform does nothing.`;
    const [first = ''] = subjects;
    return [
      advised(field, 'transform-idle', text, [
        none,
        { label: `From ${first}`, patch: { subject_transform: { ...transform, src: first } } },
      ]),
    ];
  }
  if (transform.dest !== '' && isConstant(transform.dest)) {
    const text = `Every message gets the subject ${transform.dest}.`;
    return [advised(field, 'transform-constant', text, [none, keep('Keep it')])];
  }
  return [];
}

function checkRepublish({ republish, subjects, subject_transform }: CompleteStreamConfig): StreamProblem[] {
  if (republish == null) return [];
  const none = { label: 'Do not republish', patch: { republish: null } };
  const error = (text: string) => [refused('republish', 10052, text, [none])];
  let src = republish.src || '>';
  let { dest } = republish;
  const only = subject_transform?.src;
  if (src === '>' && dest === '>' && subject_transform != null && subjects.length === 1 && only === subjects[0]) {
    src = dest = subject_transform.dest;
  }
  const met = subjects.find((subject) => subjectsCollide(dest, subject));
  if (met !== undefined) {
    return error(
      `${dest || 'No destination'} overlaps with ${met}, so the stream would store the republished messages again.`,
    );
  }
  if (dest === '') {
    const text = 'Enter a destination. Without one, the server republishes nothing.';
    return [advised('republish', 'republish-nowhere', text, [none, keep('Leave it')])];
  }
  const fault = checkTransform(src, dest);
  if (fault !== null) return error(fault);
  if (subjects.length > 0 && !subjects.some((subject) => subjectsCollide(subject, src) || isSubset(src, subject))) {
    return [
      advised(
        'republish',
        'republish-idle',
        `${src} matches no subject of the stream, so the server republishes nothing.`,
        [none, keep('Keep it')],
      ),
    ];
  }
  return [];
}
