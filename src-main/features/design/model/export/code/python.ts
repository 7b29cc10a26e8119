import type { Design } from '../../document.ts';
import { comment, codePointLiteral, pascal, snake, subjectModels, valuesOf, type SubjectModel } from '../model.ts';

const KEYWORDS = new Set(
  'and as assert async await break class continue def del elif else except finally for from global if import in is lambda nonlocal not or pass raise return try while with yield match type'.split(
    ' ',
  ),
);

/**
 * Generates Python code (3.9 and later) with a class for each subject. `str()` turns an instance into a subject, and
 * `parse()` does the reverse.
 */
export function pythonCode(design: Design): string {
  return `"""Subjects of ${docstring(design.name)}. Generated from the design. Change the design, not this file."""
from __future__ import annotations

import re
from dataclasses import dataclass
from typing import ClassVar, Optional

_TOKEN = re.compile(r"[^.*>\\s]+")


def _token(name: str, value: str) -> str:
    if not _TOKEN.fullmatch(value):
        raise ValueError(f"{name}: {value!r} is not a valid subject token")
    return value


def _tail(name: str, value: str) -> str:
    for part in value.split("."):
        _token(name, part)
    return value


def _among(name: str, value: str, values: tuple[str, ...]) -> str:
    if value not in values:
        raise ValueError(f"{name}: {value!r} is none of {', '.join(values)}")
    return value

${subjectModels(design).map(subjectCode).join('\n')}`;
}

const docstring = (text: string): string => comment(text).replaceAll(/[\\"]/g, '\\$&');
const named = (words: readonly string[]): string => (KEYWORDS.has(snake(words)) ? `${snake(words)}_` : snake(words));

function subjectCode({ words, parts, parameters, pattern, planned }: SubjectModel): string {
  const name = pascal(words);
  const check = (parameter: SubjectModel['parameters'][number], value: string): string => {
    const key = named(parameter.words);
    const values = valuesOf(parameter);
    if (values !== null) return `_among("${key}", ${value}, (${values.map(codePointLiteral).join(', ')},))`;
    return `${parameter.isTail ? '_tail' : '_token'}("${key}", ${value})`;
  };
  const built = parts.map((part) =>
    'literal' in part ? codePointLiteral(part.literal) : check(part.parameter, `self.${named(part.parameter.words)}`),
  );
  const conditions = [
    parameters.some((parameter) => parameter.isTail) ? `len(parts) < ${parts.length}` : `len(parts) != ${parts.length}`,
    ...parts.flatMap((part, at) => ('literal' in part ? [`parts[${at}] != ${codePointLiteral(part.literal)}`] : [])),
  ];
  const read = parts.flatMap((part, at) => {
    if ('literal' in part) return [];
    return [check(part.parameter, part.parameter.isTail ? `".".join(parts[${at}:])` : `parts[${at}]`)];
  });
  return `
@dataclass(frozen=True)
class ${name}:
    """${docstring(planned.purpose ?? planned.subject)}"""

${parameters.map((parameter) => `    ${named(parameter.words)}: str\n`).join('')}    PATTERN: ClassVar[str] = ${codePointLiteral(pattern)}

    def __str__(self) -> str:
        return ".".join([${built.join(', ')}])

    @classmethod
    def parse(cls, subject: str) -> Optional["${name}"]:
        parts = subject.split(".")
        if ${conditions.join(' or ')}:
            return None
        try:
            return cls(${read.join(', ')})
        except ValueError:
            return None
`;
}
