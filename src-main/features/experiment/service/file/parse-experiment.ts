import { ExperimentFile } from '#broker/experiment/model/experiment-file.ts';
import {
  describeUnknown,
  readYamlFile,
  type ReadYaml,
  type YamlProblem,
  type YamlSource,
} from '#platform/workspace/files/yaml/read-yaml-file.ts';
import { checkReferences, checkReplicas } from './check-references.ts';

/**
 * Parses the YAML of an experiment. Returns either the experiment, or its problems in the order of the text.
 *
 * @param nodes the number of nodes in the lab; more replicas than that are a problem. If omitted, replicas are not
 * checked
 */
export function parseExperiment(source: YamlSource, nodes = Infinity): ReadYaml<ExperimentFile> {
  return readYamlFile<ExperimentFile>(
    source,
    ExperimentFile as never,
    (file, unknown) => [...unknown.map(describeUnknown), ...checkReferences(file), ...checkReplicas(file, nodes)],
    () => [],
  );
}

/** Returns the probable mistakes in an experiment that can run. */
export function remarksOf(source: YamlSource): YamlProblem[] {
  const read = parseExperiment(source);
  return read.file === null ? [] : (read.remarks ?? []);
}

/** Like `remarksOf`, as sentences. */
export function warningsOf(source: YamlSource): string[] {
  return remarksOf(source).map(({ line, text }) => `Line ${line} of the experiment: ${text}.`);
}
