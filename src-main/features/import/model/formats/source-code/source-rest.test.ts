import { expect, test } from 'vitest';
import { gapsOf } from '../../testing/read-import.ts';

test.each([
  [String.raw`val SUBJECTS = listOf("orders.new", "\$JS.EVENT.>")`, 'JS.EVENT.>'],
  ['var Subjects = []string{"orders.new", SubjectPaid}', 'SubjectPaid'],
  ['const SUBJECTS = [...OLD, "orders.new"];', '...OLD'],
  ['const SUBJECTS = ["a.b"].map(withEnv);', 'a.b is in an expression'],
  ['const sub = nc.subscribe("a.b", { queue: "workers" });', 'workers'],
  ['const sub = consumer.subscribe("a.b", OTHER);', 'OTHER'],
  ['const Subjects = { a: { name: "a.b", type: "shop.Paid" } };', 'shop.Paid as a subject, although'],
  ['val SUBJECTS = ALL - listOf("a.b")', 'a.b is in an expression'],
  ['const SUBJECTS = [["a.b", "billing.api"]];', 'billing.api is in an expression'],
  ['SUBJECTS = ["a.x", "b.x" "c.x"]', 'b.x is in an expression'],
  ['SUBJECT = "old.x"\nSUBJECT = "new.x"', 'SUBJECT is set more than once'],
  ['const Subjects = {\n A: "a.x",\n B: "b\\x2ex", C: PREFIX + "c.x",\n};', 'x2ex'],
  ['SUBJECTS = ["orders.new"] + MORE', 'MORE'],
  ['var Subjects = map[string]string{"order.v1": "orders.new"}', 'the key order.v1'],
  ['SUBJECT = os.getenv("NATS_SUBJECT", "orders.new")', 'orders.new is in an expression'],
  ['Subjects:\na.x b.x\nc.x', 'b.x as a part of the purpose'],
])('names what else the line of a subject has: %s', (line, named) => {
  expect(gapsOf(`${line}\n`)).toContain(named);
});

test('a list of strings has no rest', () => {
  expect(gapsOf('const SUBJECTS = ["a.b", "a.c",] as const;\n')).toBe('');
});
