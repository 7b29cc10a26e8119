/**
 * Test cases for transforms: source, destination, subject and expected result. A test compares each row with
 * nats-server.
 */
export const TRANSFORM_TABLE: readonly [string, string, string, string][] = [
  ['a.*.*', 'b.{{wildcard(2)}}.{{wildcard(1)}}', 'a.x.y', 'b.y.x'],
  ['a.*.*', 'b.$2.$1', 'a.x.y', 'b.y.x'],
  ['a.*', 'b.{{ Wildcard( 1 ) }}'.replaceAll(' ', ''), 'a.x', 'b.x'],
  ['a.*', 'b.{{wildcard(0)}}', 'a.x', 'b.a'],
  ['a.*', 'pre-{{wildcard(1)}}', 'a.x', 'pre-{{wildcard(1)}}'],
  ['a.>', 'b.>', 'a.x.y', 'b.x.y'],
  ['a.*.>', 'b.{{wildcard(1)}}.c.>', 'a.x.y.z', 'b.x.c.y.z'],
  ['a.*', 'p.{{partition(10,1)}}', 'a.x', 'p.5'],
  ['a.*.*', 'p.{{partition(10,1,2)}}', 'a.x.y', 'p.2'],
  ['a.*', 'p.{{partition(0,1)}}', 'a.x', 'p.0'],
  ['a.*', 'p.{{partition(5)}}', 'a.x', 'p.1'],
  ['a.*', 's.{{split(1,-)}}', 'a.-a-b--c-', 's.a.b.c'],
  ['a.*', 's.{{splitFromLeft(1,3)}}', 'a.abcdefgh', 's.abc.defgh'],
  ['a.*', 's.{{splitFromRight(1,3)}}', 'a.abcdefgh', 's.abcde.fgh'],
  ['a.*', 's.{{SplitFromLeft(1,3)}}', 'a.abc', 's.abc'],
  ['a.*', 's.{{sliceFromLeft(1,3)}}', 'a.abcdefgh', 's.abc.def.gh'],
  ['a.*', 's.{{sliceFromLeft(1,3)}}', 'a.abcdef', 's.abc.def'],
  ['a.*', 's.{{sliceFromRight(1,3)}}', 'a.abcdefgh', 's.ab.cde.fgh'],
  ['a.*', 's.{{sliceFromRight(1,3)}}', 'a.ab', 's.ab'],
  ['a.*', 's.{{left(1,3)}}', 'a.abcdefgh', 's.abc'],
  ['a.*', 's.{{right(1,3)}}', 'a.abcdefgh', 's.fgh'],
  ['a.*', 's.{{right(1,9)}}', 'a.abc', 's.abc'],
  ['a.*', 's.{{left(1,2)}}', 'a.éa', 's.é'],
  ['a', 'b', 'a', 'b'],
  ['a', 'b.{{partition(3)}}', 'a', 'b.1'],
  ['abc.d', 'b.{{partition(7,2)}}', 'abc.d', 'b.3'],
  ['a.>', '$-1.>', 'a.zz.y', 'a.zz.y'],
];

/** Transforms that the server refuses: source, destination and the rule that they break. */
export const REFUSED_TRANSFORMS: readonly [string, string, string][] = [
  ['a.*', 'b.*', 'wildcard-in-destination'],
  ['a.>', 'b', 'tail'],
  ['a', 'b.>', 'tail'],
  ['a.*', 'b.{{wildcard(2)}}', 'index'],
  ['a', 'b.{{wildcard(1)}}', 'index'],
  ['a.*', 'b.{{WILDCARD(1)}}', 'unknown-function'],
  ['a.*', 'b.{{nothing(1)}}', 'unknown-function'],
  ['a.*', 'b.{{wildcard()}}', 'too-few-arguments'],
  ['a.*', 'b.{{wildcard(1,2)}}', 'too-many-arguments'],
  ['a.*', 'b.{{wildcard(x)}}', 'invalid-argument'],
  ['a.*', 'b.{{partition(x,1)}}', 'invalid-argument'],
  ['a.*', 'b.{{split(1)}}', 'too-few-arguments'],
  ['a.*', 'b.{{left(1,2,3)}}', 'too-many-arguments'],
  ['a..b', 'c', 'source'],
  ['a.*', 'b..c', 'destination'],
];
