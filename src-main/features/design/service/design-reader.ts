import type { DesignSource } from '../model/design.ts';
import type { Design } from '../model/document.ts';
import { designError } from '../model/errors.ts';
import { isQuickToParse, parseDesign } from '../model/text/parse.ts';
import { requireComplete } from '../model/text/require-complete.ts';
import type { DesignFiles } from './design-files.ts';
import { parseInThread, type ParsedText } from './parse/parse-in-thread.ts';

/** Parses designs for the host. A text that would take long enough to block the host is parsed in a worker thread. */
export class DesignReader {
  readonly files: DesignFiles;
  readonly #workerEntry: string;

  constructor(files: DesignFiles, workerEntry: string) {
    this.files = files;
    this.#workerEntry = workerEntry;
  }

  /** Parses a design. For an invalid text it returns the problems instead of throwing. */
  async parse(text: string): Promise<ParsedText> {
    return isQuickToParse(text) ? parseDesign(text) : parseInThread(this.#workerEntry, text);
  }

  /**
   * @param use `apply` needs a complete design
   * @param name what errors call the design
   * @throws JetlabError `design-unknown`, `design-unreadable` if the text is not valid, `design-incomplete`
   */
  async read(source: DesignSource, use?: 'apply', name = 'id' in source ? source.id : 'The text'): Promise<Design> {
    const text = 'id' in source ? this.files.read(source.id).text : source.text;
    const { design, problems } = await this.parse(text);
    if (use === 'apply') requireComplete(name, problems, 'applied');
    if (design !== null) return design;
    const [first] = problems;
    throw designError('design-unreadable', {
      name,
      line: first?.line ?? 1,
      column: first?.column ?? 1,
      reason: first?.text ?? 'it is empty',
    });
  }
}
