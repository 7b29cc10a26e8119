import { expect, test } from 'vitest';
import { pickCases } from '#broker/testing/case-count.ts';
import { importDesign } from '../index.ts';
import { accountOf } from '../remarks/account.ts';

const table = (titles: string, ...rows: string[]): string =>
  [titles, titles.replaceAll(/[^|]+/g, '---'), ...rows].map((row) => `| ${row} |`).join('\n');

/** Each file has `NAME` in one place. */
const FILES = [
  'Subjects:\nother.one\nNAME',
  'Subjects:\n- other.one\n- NAME',
  'Subjects:\n- `other.one`: first\n- `NAME`: second',
  'Subject,Owner\nother.one,shop\nNAME,shop',
  'Subject,Owner\nother.one,NAME',
  'Subject,Publisher\nother.one,NAME',
  'Subject,Consumers\nother.one,NAME',
  'Subject,Description\nother.one,NAME',
  'Subject,Stream\nother.one,NAME',
  'Stream,Subjects,Replicas\nS,NAME,3',
  'Stream,Subjects,Replicas\nNAME,other.one,3',
  'Consumer,Stream,Filter,Ack policy\nc,S,NAME,explicit',
  'Service,Publishes,Subscribes\nshop,NAME,other.one',
  table('Subject | Owner', '`NAME` | shop'),
  table('Stream | Subjects | Replicas', 'S | `NAME` | 3'),
  table('Consumer | Stream | Filter | Ack policy', 'c | S | `NAME` | explicit'),
  table('Role | Publish | Subscribe', 'shop | `NAME` | `other.one`'),
  "subjects: [other.one, 'NAME']",
  "streams: [{name: S, subjects: ['NAME'], replicas: 3}]",
  "streams: [{name: S, subjects: 'NAME', replicas: 3}]",
  "streams: [{name: 'NAME', subjects: [a], replicas: 3}]",
  "streams: [{name: S, subjects: [a], replicas: 3, consumers: [{name: c, filter: 'NAME'}]}]",
  "nats stream add S --subjects 'NAME'",
  "nats stream add S --subjects a --description 'NAME'",
  "nats consumer add S c --pull --filter 'NAME'",
  "kafka-topics --create --topic 'NAME'",
  "asyncapi: 2.6.0\ninfo: {title: shop}\nchannels: {'NAME': {}}",
  "asyncapi: 3.0.0\ninfo: {title: shop}\nchannels: {c: {address: 'NAME'}}",
  "authorization { users: [{user: u, permissions: {publish: 'NAME'}}] }",
  "mappings { 'NAME': other.one }",
  'user u\ntopic read NAME',
  'package shop\nconst SubjectA = "other.one"\nconst SubjectB = `NAME`',
  "apiVersion: jetstream.nats.io/v1beta2\nkind: Stream\nspec: {name: S, subjects: ['NAME']}",
];
/** Leaves out what is notation: `**` for bold, `!` for a denial, and the separators of lists. */
const MARKS = [...'/+#:=@~?%&^_-*', '__', '//', '--', '://', '[0]', '(v1)', '<v>', '%2F', 'é'];
const NAMES = MARKS.flatMap((mark) => [
  `rates.eur${mark}usd`,
  `rates${mark}eur`,
  `rates.${mark}.eur`,
  `rates.${mark}eur${mark}.usd`,
  `${mark}rates.eur`,
  `rates.eur${mark}`,
  `${mark}rates.eur${mark}`,
]);

test.each(FILES)('a name arrives as it is written, or the account says more than for a plain one: %j', (file) => {
  const importWith = (name: string) => importDesign(`${file.replace('NAME', name)}\n`, 'file').imported;
  const remarksOf = (imported: ReturnType<typeof importWith>): string[] =>
    imported === null ? ['refused'] : accountOf(imported).flatMap(({ kind, text }) => (kind === 'taken' ? [] : text));
  const usual = remarksOf(importWith('rates.eur')).filter((text) => remarksOf(importWith('rates')).includes(text));

  const changedInSilence = pickCases(NAMES).filter((name) => {
    const imported = importWith(name);
    return (
      remarksOf(imported).every((text) => usual.includes(text)) &&
      !JSON.stringify(imported?.design).includes(`"${name}"`)
    );
  });

  expect(usual).not.toEqual(['refused']);
  expect(changedInSilence.join(' ')).toBe('');
});
