import { jetstream, jetstreamManager, type JetStreamManager } from '@nats-io/jetstream';
import type { NatsConnection } from '@nats-io/transport-node';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { TestCore } from '#core/testing/test-core.ts';
import { canvasOf } from '#features/canvas/model/canvas-of.ts';
import { renameBox } from '#features/canvas/model/gesture/rename.ts';
import { consumerFields } from '#features/config/model/consumer/index.ts';
import { streamFields } from '#features/config/model/stream/index.ts';
import { withKept } from '#features/design/model/compare/compare.ts';
import type { Design } from '#features/design/model/document.ts';
import { lastOf, parentOf } from '#features/design/model/edit/branches.ts';
import { updateItem } from '#features/design/model/edit/items.ts';
import { EXPORTS } from '#features/design/model/export/index.ts';
import { streamErrors } from '#features/design/model/lint/config-rules.ts';
import { endedSubjects } from '#features/rollout/model/apply/ended-subjects.ts';
import { currentText, useDesign } from '#renderer/features/design/document/design-state.ts';
import { dismissMove, useMoveQuestion } from '#renderer/features/design/document/moves.ts';
import { planPatch, shownConfig } from '#renderer/features/design/inspector/plan-patch.ts';
import * as map from '#renderer/features/design/map/branch-edits.ts';
import { changeSubjects } from '#renderer/features/design/table/change-subjects.ts';
import { runSequences, sequenceCount, type Area, type Dice } from '../sequence.ts';
import { hasOverlap, matches, messagesOf, recipientsOf, whoGets } from './who-gets.ts';

const SUBJECTS = `version: 1
name: shop # written by hand
placeholders:
  - { name: region, type: enum, values: [eu, us], description: Where it is sold }
  - { name: id, type: string }
subjects:
  - { subject: 'orders.{region}.{id}.paid', purpose: a, durability: loss-critical }
  - { subject: 'orders.{region}.{id}.cancelled', purpose: b, owner: shop }
  - { subject: 'returns.{region}.item.opened', purpose: c, publishers: [desk] }
  - { subject: payments.card.captured, purpose: d, rate: 5 }
  - { subject: payments.cash.captured, purpose: e }

  - { subject: mail.sent, purpose: f, subscribers: [stats] }
  - { subject: mail.bounced, purpose: g, owner: post }
`;
const TOKENS = ['sales', 'v2', 'done', 'item', 'sent', 'mail', 'card', '{tenant}', '{zone}', 'a.b'];
const KINDS = { streams: 'stream', consumers: 'consumer' } as const;
const HOUR = 3_600e9;
/** What the user can choose in the inspector. An emptied field gives 0, -1 or an empty text. */
const CHOICES = {
  streams: {
    max_age: [0, HOUR, 2 * HOUR],
    max_msgs: [-1, 500],
    max_msgs_per_subject: [-1, 9],
    retention: ['limits', 'interest'],
    allow_direct: [true, false],
    description: ['', 'ours'],
    discard: ['old', 'new'],
  },
  consumers: {
    max_deliver: [-1, 5],
    max_ack_pending: [1_000, 10],
    description: ['', 'ours'],
    headers_only: [true, false],
  },
};

let lab: TestCore;
let client: NatsConnection;
let manager: JetStreamManager;
beforeAll(async () => {
  lab = await TestCore.ready();
  client = await lab.connect();
  manager = await jetstreamManager(client);
});
afterAll(() => lab[Symbol.asyncDispose]());

const state = () => useDesign.getState();
const design = (): Design => state().history?.design as Design;
const text = (): string => currentText(state());
const paths = (): string[] => [
  ...new Set(
    design().subjects.flatMap(({ subject }) => subject.split('.').map((_, at, all) => all.slice(0, at + 1).join('.'))),
  ),
];

interface World extends AsyncDisposable {
  /** The text before each edit that can be undone. */
  texts: string[];
}

async function liveOf(list: keyof typeof CHOICES, at: number): Promise<Record<string, unknown> | null> {
  const { name, stream, durable_name: durable } = design()[list][at] as Record<string, string>;
  const info =
    list === 'streams' ? manager.streams.info(name ?? '') : manager.consumers.info(stream ?? '', durable ?? '');
  return info.then(
    ({ config }) => ({ ...config }),
    () => null,
  );
}

/** An edit of names. Unless the user is asked, it must leave each subject with its fields and recipients. */
const moving =
  (edit: (dice: Dice) => [what: string, run: () => unknown]) =>
  ({ texts }: World, dice: Dice) => {
    const [before, written] = [design(), text()];
    const [what, run] = edit(dice);
    dice.tell(what);
    run();
    const { question } = useMoveQuestion.getState();
    if (question === null) {
      if (!hasOverlap(before)) expect(whoGets(design(), before)).toEqual(whoGets(before, design()));
    } else {
      expect(text()).toBe(written);
      const accepts = dice.pick([true, false, false]);
      dice.tell(`  ${accepts ? 'accept' : 'cancel'}: ${question.move.sideEffects[0]}`);
      (accepts ? question.accept : dismissMove)();
    }
    if (design() !== before) texts.push(written);
  };

const inspecting =
  (list: keyof typeof CHOICES) =>
  async ({ texts }: World, { pick, tell }: Dice) => {
    const at = pick([...design()[list].keys()]);
    const [name, values] = pick(Object.entries<unknown[]>(CHOICES[list]));
    const value = pick(values);
    tell(`set ${name} of ${list}[${at}] to ${JSON.stringify(value)}`);
    const fields = list === 'streams' ? streamFields : consumerFields;
    const live = await liveOf(list, at);
    const patch = planPatch(fields, { kind: KINDS[list], item: design()[list][at] ?? {}, live }, { [name]: value });
    if (Object.keys(patch).length > 0) {
      texts.push(text());
      state().change(updateItem(design(), list, at, patch));
    }
    expect(
      shownConfig({ kind: KINDS[list], item: design()[list][at] ?? {}, live })[name] ??
        fields.find((field) => field.name === name)?.default ??
        '',
    ).toBe(value);
  };

/** Applies the design as Compare does. The servers must then have what the inspector has shown. */
async function apply(_: World, { tell }: Dice): Promise<void> {
  const shown = [];
  for (const list of ['streams', 'consumers'] as const) {
    const fields = list === 'streams' ? streamFields : consumerFields;
    for (const [at, item] of design()[list].entries())
      shown.push({ list, at, fields, config: shownConfig({ kind: KINDS[list], item, live: await liveOf(list, at) }) });
  }
  // The window does not apply a design in which lint has found such an error.
  if (design().streams.some((stream, at, all) => streamErrors(stream, all.toSpliced(at, 1)).length > 0)) return;
  const stored = (await manager.streams.list().next()).flatMap(({ config }) => config.subjects);
  const input = { design: { text: text() } };
  const ended = endedSubjects(design(), (await lab.call('design.compare', input)).differences);
  const { outcome } = await lab.call('design.apply', input);
  tell(`apply: ${outcome}`);
  expect(['applied', 'nothing-to-do', 'refused']).toContain(outcome);
  if (outcome === 'refused') return;

  for (const { list, at, fields, config } of shown) {
    const live = await liveOf(list, at);
    for (const { name, default: usual } of fields.filter((field) => field.name in CHOICES[list]))
      expect(live?.[name] || usual || null, `${name} of ${list}[${at}]`).toBe(config[name] || usual || null);
  }
  const messages = design().subjects.flatMap(({ subject }) => messagesOf(design(), subject));
  await Promise.all(
    messages.map(async (message) => {
      const [stream = null] = recipientsOf({ ...design(), roles: [] }, message);
      expect(
        await jetstream(client)
          .publish(message)
          .then(
            (ack) => ack.stream,
            () => null,
          ),
        message,
      ).toBe(stream);
    }),
  );
  const now = design().streams.flatMap(({ subjects = [] }) => subjects);
  for (const pattern of stored) {
    const sample = pattern.replaceAll(/[*>]/g, 'other');
    if (!now.some((other) => matches(sample, other)))
      expect(
        ended.map(({ subject }) => subject),
        'is said before',
      ).toContain(pattern);
  }
  const { steps, differences } = await lab.call('design.compare', input);
  expect(steps).toEqual([]);
  await expectExported(EXPORTS.nack.text(withKept(design(), differences)));
}

/** Holds the resources for NACK against the streams. The other tools' exports are made of the same configurations. */
async function expectExported(resources: string): Promise<void> {
  const specs = parseAllDocuments(resources).flatMap((one) => (one.get('kind') === 'Stream' ? [one.toJS().spec] : []));
  expect(specs).toHaveLength(design().streams.length);
  for (const { name, subjects, maxAge = '0', ...spec } of specs) {
    const { config } = await manager.streams.info(name);
    expect({ description: '', ...config }, `the export of ${name}`).toMatchObject({
      subjects,
      max_age: Number.parseFloat(maxAge) * HOUR,
      max_msgs: spec.maxMsgs ?? -1,
      max_msgs_per_subject: spec.maxMsgsPerSubject || -1,
      retention: spec.retention ?? 'limits',
      allow_direct: spec.allowDirect ?? false,
      description: spec.description ?? '',
      discard: spec.discard ?? 'old',
    });
  }
}

const designs: Area<World> = {
  async open({ pick, tell }) {
    const assets = `streams:
  - { name: ORDERS, storage: memory, subjects: [${pick(["'orders.>', 'returns.>'", "'orders.*.*.*', 'returns.eu.>'", "'orders.*.*.paid', 'returns.*.item.*'"])}] }
  - { name: PAY, storage: memory, subjects: [${pick(["'payments.*.captured'", "'payments.>', mail.bounced", 'payments.card.captured'])}] }
consumers:
  - { stream: ORDERS, durable_name: eu, filter_subject: '${pick(['orders.eu.*.paid', 'orders.eu.>', 'returns.eu.item.>'])}' }
  - { stream: ORDERS, durable_name: all${pick(['', ", filter_subjects: ['orders.*.*.paid', 'returns.>']"])} }
  - { stream: PAY, durable_name: books, filter_subject: '${pick(['payments.*.captured', 'payments.card.>'])}' }
${pick(['', '', "roles:\n  - { name: desk, publish: { allow: ['returns.>', 'mail.*'], deny: [mail.bounced] }, subscribe: { allow: ['orders.us.>'] } }\n"])}`;
    tell(assets.replaceAll('\n', '\n  '));
    state().open('shop', SUBJECTS + assets);
    return {
      texts: [],
      async [Symbol.asyncDispose]() {
        dismissMove();
        for await (const name of manager.streams.names()) await manager.streams.delete(name);
      },
    };
  },
  actions: {
    rename: moving(({ pick }) => {
      const [path, to] = [pick(paths()), pick(TOKENS)];
      return [`rename ${path} to ${to}`, () => map.renameBranch(path, to)];
    }),
    move: moving(({ pick }) => {
      const [path, parent] = [pick(paths()), pick(['', 'shop', ...paths()])];
      return [`move ${path} below ${parent}`, () => map.moveUnder(path, parent)];
    }),
    insert: moving(({ pick }) => {
      const [path, token] = [pick(paths()), pick(TOKENS)];
      return [`insert ${token} before ${path}`, () => map.insertBefore(path, token)];
    }),
    takeOut: moving(({ pick }) => {
      const path = pick(paths());
      return [`take out ${path}`, () => map.takeOut(path)];
    }),
    split: moving(({ pick }) => {
      const [child, token] = [pick(paths().filter((path) => path.includes('.'))), pick(TOKENS)];
      return [`split ${child} off to ${token}`, () => map.splitOff(parentOf(child), [lastOf(child)], token)];
    }),
    spread: moving(({ pick }) => {
      const path = pick(paths().filter((one) => one.endsWith('}')));
      return [`split ${path} into its values`, () => map.spread(path)];
    }),
    merge: moving(({ pick }) => {
      const one = pick(paths());
      const other = pick(paths().filter((path) => path !== one && parentOf(path) === parentOf(one)));
      const token = pick(['{kind}', 'both', lastOf(one)]);
      return [`merge ${one} and ${other} into ${token}`, () => map.merge([one, other], token)];
    }),
    table: moving(({ pick }) => {
      const [at, { subject }] = pick([...design().subjects.entries()]);
      const to = subject
        .split('.')
        .toSpliced(pick([0, 1, 2]), pick([0, 1]), pick(TOKENS))
        .join('.');
      return [`in the table, rename ${subject} to ${to}`, () => changeSubjects(new Map([[at, { subject: to }]]), [])];
    }),
    canvas: moving(({ pick }) => {
      const { subject } = pick(
        design().subjects.filter((one) =>
          messagesOf(design(), one.subject).some(
            (message) => recipientsOf({ ...design(), roles: [] }, message).length > 0,
          ),
        ),
      );
      const to = subject
        .split('.')
        .toSpliced(pick([0, 1, 2]), pick([0, 1]), pick(TOKENS))
        .join('.');
      const outcome = renameBox(canvasOf(design()), `subject ${subject}`, to);
      return [
        `on the canvas, rename ${subject} to ${to}`,
        () => 'offers' in outcome && state().change(outcome.offers[0].edit().change),
      ];
    }),
    narrow({ texts }, { pick, tell }) {
      const [at, { subjects = [] }] = pick([...design().streams.entries()]);
      const wide = pick(subjects.filter((pattern) => /[*>]/.test(pattern)));
      const message = pick(
        design()
          .subjects.flatMap(({ subject }) => messagesOf(design(), subject))
          .filter((one) => matches(one, wide)),
      );
      tell(`narrow ${wide} to ${message}`);
      texts.push(text());
      state().change(updateItem(design(), 'streams', at, { subjects: subjects.with(subjects.indexOf(wide), message) }));
    },
    stream: inspecting('streams'),
    streamAgain: inspecting('streams'),
    consumer: inspecting('consumers'),
    undo({ texts }, { pick, tell }) {
      pick(texts);
      tell('undo');
      const after = text();
      state().undo();
      state().redo();
      expect(text()).toBe(after);
      state().undo();
      expect(text()).toBe(texts.pop());
    },
    apply,
    applyAgain: apply,
  },
  check() {
    const used = new Set(design().subjects.flatMap(({ subject }) => subject.match(/(?<=\{)\w+/g) ?? []));
    expect(design().placeholders.map(({ name }) => name)).toEqual(expect.arrayContaining([...used]));
    expect(
      design()
        .streams.flatMap(({ subjects }) => subjects)
        .join(),
    ).not.toContain('{');
  },
};

test('edits of a design change only what they name, and an apply makes true what the window shows', async () => {
  await runSequences(designs, { count: sequenceCount(2, 30) });
}, 0);
