import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const TITLE = 'What a stream counts';

/** A custom lesson to import. It asks how many messages a stream with three replicas counts after one publish. */
const LESSON = `jetlab: lesson
version: 1
id: what-a-stream-counts
title: ${TITLE}
summary: One publish to a stream with three replicas
chapter: { number: 1, title: Subjects and streams }
goal: A stream with **three** replicas stores a message three times. How often does it count it?
minutes: 2
nodes: 3
sees:
  - { icon: message, text: how many messages the stream counts }
changes: { streams: [LAB_COUNT] }
setUp:
  - { do: stream.create, stream: LAB_COUNT, subjects: ['lab.count.>'] }
steps:
  - kind: predict
    id: guess
    title: A guess before it happens
    question: How many messages will the stream count after one publish?
    number: { unit: messages, min: 0, max: 10, near: counted, within: 0 }
  - kind: do
    id: publish
    title: Publish once
    enter: []
    text: Publish to \`lab.count.a\` in the publish drawer.
    point: publish.send
    until: { see: stream.messages, stream: LAB_COUNT, atLeast: 1 }
    forMe:
      - { do: publish, subject: lab.count.a }
    measure:
      - { name: counted, label: Messages in the stream, see: stream.messages, stream: LAB_COUNT }
  - kind: results
    id: results
    title: What was counted
    text: The stream counts {{counted}}. Replicas are copies, not messages.
    rows:
      - { value: counted, prediction: guess }
`;

test('a user leaves and finishes a lesson with a wrong prediction, and the lab is restored', async ({ app }) => {
  test.slow();
  const { lesson, page } = app;
  await app.ready();
  await lesson.openList();

  // Jetlab refuses a file with an error, names the line and the reason, and imports nothing.
  await lesson.import('counts.yaml', LESSON.replace('stream: LAB_COUNT, atLeast', 'stream: ORDERS, atLeast'));
  const refused = page.getByRole('alert').filter({ hasText: 'counts.yaml was not imported' });
  await expect(refused).toContainText('line 27, column');
  await expect(refused).toContainText('LAB_ and capital letters');
  await expect(lesson.row(TITLE)).toHaveCount(0);

  await lesson.import('counts.yaml', LESSON);
  await expect(lesson.row(TITLE)).toContainText('Not started');
  await lesson.begin.click();
  await expect(lesson.panel(TITLE)).toBeVisible();

  // The learner enters a wrong prediction. It must still be there after going to another screen and reloading.
  await expect(lesson.step('A guess before it happens')).toBeVisible({ timeout: 30_000 });
  await expect(lesson.next).toBeDisabled();
  const guess = page.getByRole('textbox', { name: /How many messages will the stream count/ });
  await guess.fill('3');
  await guess.press('Enter');
  await expect(lesson.panel(TITLE)).toContainText('Saved. You can change it until the measurement.');
  await app.open('Streams');
  await expect(app.streams.row('LAB_COUNT')).toBeVisible();
  await page.reload();
  await expect(guess).toHaveValue('3');

  // The learner leaves in the middle. Jetlab restores the lab at once, and the list offers to continue.
  await lesson.next.click();
  await expect(page.getByRole('combobox', { name: /^Subject/ })).toBeFocused();
  await app.open('Streams');
  await expect(app.streams.row('LAB_COUNT')).toBeVisible();
  await lesson.leave();
  await expect(app.streams.row('LAB_COUNT')).toHaveCount(0);
  await lesson.openList();
  await expect(lesson.row(TITLE)).toContainText('Step 2 of');
  await lesson.row(TITLE).focus();
  await page.keyboard.press('Enter');
  await expect(lesson.step('Publish once')).toBeVisible({ timeout: 30_000 });
  await expect(lesson.state).toContainText('0 messages');

  // The step has opened the normal drawer and filled it in. The lesson sees the message in the cluster.
  const drawer = page.getByRole('complementary', { name: 'Publish' });
  await expect(drawer.getByRole('combobox', { name: /^Subject/ })).toHaveValue('lab.count.a');
  await drawer.getByRole('button', { name: /^Publish and wait for ack/ }).click();
  await expect(lesson.panel(TITLE)).toContainText('Done by you.');
  await page.keyboard.press('Alt+PageDown');

  const row = lesson.result('Messages in the stream');
  await expect(row).toContainText(/Measured\s*1 message/);
  await expect(row).toContainText(/You predicted\s*3 messages/);
  await expect(row).toContainText('not what was measured');
  await meetsAA(app.page, 'lesson-results', ['dark']);

  await lesson.next.click();
  await expect(lesson.step('The lesson is done')).toBeVisible({ timeout: 30_000 });
  await page.getByRole('button', { name: 'Close the lesson' }).click();
  await lesson.openList();
  await expect(lesson.row(TITLE)).toContainText('Done');
  await app.open('Streams');
  await expect(app.streams.row('LAB_COUNT')).toHaveCount(0);
});
