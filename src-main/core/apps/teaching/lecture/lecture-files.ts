import { JetlabError } from '#domain/errors.ts';
import { checkLecture } from '#domain/lecture/check-lecture.ts';
import { LectureFile } from '#domain/lecture/lecture-file.ts';
import { readYamlFile, type ReadYaml } from '../../../ground/workspace/files/yaml/read-yaml-file.ts';
import { YamlShelf, type ShelfParts } from '../../shared/yaml-shelf.ts';

/** Reads the YAML of a lecture. Problems are in the order of the text. If there are any, there is no lecture. */
export function parseLecture(text: string): ReadYaml<LectureFile> {
  return readYamlFile<LectureFile>(text, LectureFile, checkLecture);
}

/** Lectures as files, in their order. */
export class LectureFiles extends YamlShelf<LectureFile> {
  constructor(dirs: ShelfParts<LectureFile>['dirs']) {
    super({
      dirs,
      parse: parseLecture,
      compare: (a, b) => a.order - b.order || a.title.localeCompare(b.title),
      refusals: {
        unknown: (id) => new JetlabError('lecture-unknown', { id }),
        exists: (id) => new JetlabError('lecture-exists', { id }),
        invalid: (name, problems) => new JetlabError('lesson-invalid', { name, problems }),
      },
    });
  }
}
