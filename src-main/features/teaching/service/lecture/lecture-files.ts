import { readYamlFile, type ReadYaml, type YamlSource } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { checkLecture } from '../../model/lecture/check-lecture.ts';
import { LectureFile } from '../../model/lecture/lecture-file.ts';
import { CourseStore } from '../course-store.ts';

/**
 * Parses and checks the YAML of a lecture. If it has problems, lists them in the order of the text, and `file` is
 * `null`.
 */
export function parseLecture(source: YamlSource): ReadYaml<LectureFile> {
  return readYamlFile<LectureFile>(source, LectureFile, checkLecture);
}

/** Creates the store of lecture files, which are sorted by `order`, then by title. */
export function lectureFiles(dirs: { course: string; workspace: string }): CourseStore<LectureFile> {
  return new CourseStore({
    kind: 'lecture',
    dirs,
    parse: parseLecture,
    compare: (a, b) => a.order - b.order || a.title.localeCompare(b.title),
  });
}
