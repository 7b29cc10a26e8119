/*
 * The parts of the YAML library that inspect a parsed document or write text. Its parser is left out on purpose: every
 * text goes through `parse-yaml.ts`, which limits its size and finds duplicate keys in linear time.
 */
export { isAlias, isCollection, isMap, isNode, isPair, isScalar, isSeq, LineCounter, stringify, visit } from 'yaml';
export type { Document, Pair, Scalar, YAMLMap, YAMLSeq } from 'yaml';
