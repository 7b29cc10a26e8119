import { expect, test } from 'vitest';
import { Open } from './hcl-values.ts';
import { readHcl } from './hcl.ts';

const MODULE = `
locals {
  base = { age = 3600, n = 1 }
  all = { a = merge(local.base, { age = 60 }), b = local.base }
}
variable "set" {
  type = set(string)
  default = ["b", "a", "b"]
}
variable "count" {
  type = number
  default = "3"
}
variable "plans" {
  type = map(object({ age = optional(number, 7), tag = optional(string) }))
  default = { a = { other = 1 } }
}
data "jetstream_stream" "s" { name = "DATA" }
resource "jetstream_stream" "s" {
  for_each = local.all
  name = "S_\${each.key}"
}
`;

function valueOf(expression: string): unknown {
  const { blocks, errorAt } = readHcl(`${MODULE}output "o" {\n  value = ${expression}\n}\n`, () => {});
  expect(errorAt).toBeNull();
  return blocks.at(-1)?.attributes()['value'];
}

test.each([
  ['10 - 2 - 3 * 2 + 8 / 4 / 2', 3],
  ['3600 * 1.1', 3960],
  ['365 * 86400 * 1000000000', 31_536e12],
  ['toset([1, "1", 10, 2])', ['1', '10', '2']],
  ['upper("maß")', 'MAß'],
  ['1 + local.base.n * -2', -1],
  ['!false && 1 + 1 >= 2 || false ? "a" : true ? "b" : "c"', 'a'],
  ['{ for k, v in local.all : k => v.age if v.age > 60 }', { b: 3600 }],
  ['[for k, v in var.set : "${k}${v}"]', ['aa', 'bb']],
  ['join(",", toset(["b", "a"]))', 'a,b'],
  ['var.count == 3 && "${var.count}" == 3', true],
  ['var.plans', { a: { age: 7, tag: null } }],
  ['try(local.base.nope, local.base.n, 5)', 1],
  ['jetstream_stream.s["b"].name', 'S_b'],
  ['(local.base).age /* c */ # d', 3600],
  ['[\n  "a", // b\n  "\\u00e4\\"${upper("c")}",\n].1', 'ä"C'],
  ['<<-T\n    a ${local.base.n} T\n      b\n  T', 'a 1 T\n  b\n'],
])('%j has the value that Terraform gives it', (expression, value) => {
  expect(valueOf(expression)).toEqual(value);
});

test.each([
  'try(var.unknown.age, 5)',
  'try(jetstream_stream.s["a"].id, 5)',
  'lookup({ (var.unknown) = 1 }, "a", 2)',
  'local.all[*].age',
  'merge([local.base]...)',
  '{ for k, v in local.all : v.n => k... }',
  '"a ${~ "b"}"',
  'provider::time::now()',
  'constructor(1)',
])('%j stays unresolved', (expression) => {
  expect(valueOf(expression)).toBeInstanceOf(Open);
});

test.each(['x = (1', 'x = "a', 'x = 1\n  x = 2', 'inner {'])('the block after one with %j is read', (line) => {
  const { blocks } = readHcl(`resource "a" "b" {\n  ${line}\n}\nresource "a" "c" {\n  x = 1\n}\n`, () => {});

  expect(blocks.map(({ labels, isBroken }) => [labels[1], isBroken])).toEqual([
    ['b', true],
    ['c', false],
  ]);
});

test('neither deep nesting nor locals that double each other stop the reading', () => {
  const doubling = Array.from({ length: 60 }, (_, at) => `l${at + 1} = "\${local.l${at}}\${local.l${at}}"`);
  const { blocks } = readHcl(`locals {\nl0 = "a"\n${doubling.join('\n')}\n}`, () => {});

  expect(blocks[0]?.attributes()['l60']).toBeInstanceOf(Open);
  expect(readHcl(`locals { a = ${'['.repeat(100_000)} }`, () => {}).errorAt).not.toBeNull();
});

test.each(['1000000007 * 1000000007', '1 / 7', '1 / 0', '7 % 0.1', 'format("%d", "007")'])(
  '%s stays open, because JavaScript would give another result',
  (expression) => {
    expect(valueOf(expression)).toBeInstanceOf(Open);
  },
);
