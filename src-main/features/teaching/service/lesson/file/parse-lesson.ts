import { readYamlFile, type ReadYaml, type YamlSource } from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { checkLesson } from '../../../model/lesson/check-lesson.ts';
import { LessonFile } from '../../../model/lesson/lesson-file.ts';

/**
 * Parses and checks the YAML of a lesson. If it has problems, lists them in the order of the text, and `file` is
 * `null`.
 */
export function parseLesson(source: YamlSource): ReadYaml<LessonFile> {
  return readYamlFile<LessonFile>(source, LessonFile, checkLesson);
}
