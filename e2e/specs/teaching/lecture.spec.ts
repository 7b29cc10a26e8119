import { expect, test } from '../../fixtures.ts';
import { chooseFiles } from '../../pages/choose-files.ts';
import { LecturePage } from '../../pages/lecture-page.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const LECTURE = `jetlab: lecture
version: 1
id: two
title: Two scenes
summary: For a test
changes: { streams: [LAB_TWO], cluster: the leader is killed }
lab: [{ do: stream.create, stream: LAB_TWO, subjects: [lab.two], replicas: 3 }]
scenes:
  - id: kill
    title: The leader dies
    minutes: 1
    question: { ask: Who leads?, choices: [{ id: a, text: Nobody }, { id: b, text: Another one, right: true }] }
    act:
      do: [{ do: node.kill, node: value killed }]
      until: { all: [{ see: leader, group: LAB_TWO, isNot: '' }, { see: leader, group: LAB_TWO, differsFrom: killed }] }
    measure: [{ name: killed, label: Killed, see: leader, group: LAB_TWO, at: begin }]
    answer: { text: 'It was {{killed}}.', values: [killed] }
    replay: { from: act, speed: 1 }
    notes: Only for the speaker.
  - { id: end, title: The end, minutes: 1, text: Thank you. }
`;

test('a lecture runs by a clicker alone, and the class guesses on a page of its own', async ({ app }) => {
  test.slow();
  const { page } = app;
  const lecture = new LecturePage(page);
  await app.ready();
  await app.open('Learn');
  await page.getByRole('link', { name: /^Lectures/ }).click();
  // Wait until the list of lectures is shown, because the list of lessons has an Import button too.
  await expect(page.getByRole('link', { name: /^Lectures/ })).toHaveAttribute('aria-current', 'page');
  await chooseFiles(page.getByRole('button', { name: 'Import', exact: true }), {
    name: 'two.yaml',
    mimeType: 'application/yaml',
    buffer: Buffer.from(LECTURE),
  });
  await lecture.begin('Two scenes');
  const [audience] = await Promise.all([page.context().waitForEvent('page'), app.command('open the audience')]);
  await expect(audience.getByRole('heading', { name: 'The leader dies', includeHidden: true })).toBeVisible();

  // Shares the page through which learners take part, on 127.0.0.1 only. The audience window shows that page's address.
  await page.getByRole('button', { name: 'Let the class take part…' }).click();
  await page.getByRole('button', { name: /Network/ }).click();
  await page.getByRole('option', { name: '127.0.0.1, only this computer' }).click();
  await page.getByRole('button', { name: 'Share the page' }).click();
  const joining = audience.getByRole('complementary', { name: 'Join the class', includeHidden: true });
  const [, address = '', code = ''] = /open (\S+)[^]*Code (\w+)/.exec(await joining.innerText()) ?? [];
  const learner = await page.context().newPage();
  await learner.goto(`http://${address}/#${code}`);
  await expect(learner.getByRole('heading', { name: 'The leader dies' })).toBeVisible();

  // After a reload the lecture goes on.
  await page.bringToFront();
  await page.reload();
  await lecture.canPress('Ask the question');

  // When the lecture is presented in a single window, the audience sees the scene beside the topology. The presenter
  // panel can be reopened from the list of lectures.
  await page.getByRole('button', { name: 'Close the presenter panel' }).click();
  await page.keyboard.press('ControlOrMeta+Shift+p');
  const beside = page.getByRole('complementary', { name: 'Join the class' });
  await expect
    .poll(async () => {
      const [node, card] = [await app.cluster.node('n3').boundingBox(), await beside.boundingBox()];
      return node && card && node.x + node.width <= card.x;
    })
    .toBe(true);
  await page.keyboard.press('ControlOrMeta+Shift+p');
  await app.open('Learn');
  await lecture.open('Two scenes');
  await page.getByRole('button', { name: 'Show the presenter panel' }).click();
  await lecture.canPress('Ask the question');
  await page.keyboard.press('PageDown');
  await learner.getByRole('button', { name: 'Another one' }).click();
  await expect(learner.getByRole('button', { name: 'Another one', pressed: true })).toBeVisible();
  await expect(lecture.panel).toContainText('1 learner, 1 guess on this question');
  await meetsAA(learner, 'class-page', ['light']);
  await page.bringToFront();
  await page.keyboard.press('PageDown');
  await lecture.canPress('Show the answer');
  await page.keyboard.press('PageDown');
  await expect(audience.getByRole('complementary', { name: 'Scene', includeHidden: true })).toContainText(/It was n\d/);
  await expect(audience.getByText('Only for the speaker.')).toHaveCount(0);
  await expect(learner.getByRole('list', { name: 'Guesses' })).toContainText('Another one ✓');

  // Go on to the replay, then back to the beginning of the scene, where the dead node is up again.
  await page.keyboard.press('PageDown');
  await expect(audience.getByText(/, not live/).first()).toBeVisible();
  await page.keyboard.press('PageUp');
  await lecture.canPress('Ask the question');
  await app.ready();

  expect(await lecture.playByClicker()).toEqual(['The leader dies', 'The end']);
  await expect(learner.getByText('The lecture is over, or the connection is lost.')).toBeVisible();
  await lecture.next.click();
  await app.open('Streams');
  await expect(app.streams.row('LAB_TWO')).toHaveCount(0);
});
