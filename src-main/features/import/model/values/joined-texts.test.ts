import { expect, test } from 'vitest';
import { pickCases } from '#broker/testing/case-count.ts';
import { importDesign } from '../index.ts';
import { accountOf, hasGaps } from '../remarks/account.ts';
import { read } from '../testing/read-import.ts';

/** Texts in different formats, with `@` for a name. */
const TEXTS = [
  'nats stream add S --subjects @.x --defaults',
  'kafka-topics --create --topic @.x',
  'services:\n  init:\n    command: nats stream add S --subjects @.x --defaults',
  'apiVersion: kafka.strimzi.io/v1beta2\nkind: KafkaTopic\nmetadata: { name: @.x }',
  '{"name":"@","subjects":["@.x"]}',
  'streams:\n  @: { subjects: [@.x] }',
  'resource "jetstream_stream" "@" {\n name = "@"\n}',
  'authorization { users: [{ user: @, permissions: { publish: @.x } }] }',
  'user @\ntopic read @/x',
  'Information for Stream @\n\n  Subjects: @.x',
  'Subject,Owner\n@.x,o',
  '| Subject |\n|---|\n| @.x |',
  '- @.x\n- @.y',
  'topics:\n  - @.x',
];

test.each(['%\n%', '%\n---\n%', '%\n\n```\n%\n```', '# Subjects\n```\n%\n\n%\n```'])(
  'of two texts that are joined as %j, both are taken, or the account has a gap',
  (form) => {
    const texts = TEXTS.flatMap((first) =>
      TEXTS.map((second) => form.replace('%', first.replaceAll('@', 'qq')).replace('%', second.replaceAll('@', 'zz'))),
    );
    const silent = pickCases(texts).filter((text) => {
      const { imported } = importDesign(text, 'subjects');
      return imported && !/qq.*zz|zz.*qq/.test(JSON.stringify(imported.design)) && !hasGaps(accountOf(imported));
    });

    expect(silent).toEqual([]);
  },
);

test.each([...TEXTS, '# Subjects\n\n## @.x\n\nIt is sent once.'])('a margin changes nothing in %j', (form) => {
  const text = form.replaceAll('@', 'qq');

  expect(read(text.replaceAll(/^/gm, '    '))).toEqual(read(text));
});
