import { copyFile } from 'node:fs/promises';
import { pathToFileURL } from 'node:url';
import type { BrowserContext } from '@playwright/test';
import { expect, test } from '../../fixtures.ts';
import { VERDICT_TIMEOUT_MS } from '../../pages/lab-page.ts';
import { violationsOf } from '../../pages/meets-aa.ts';
import { replaceText } from '../../pages/replace-text.ts';

/** A short experiment that kills the leader of a stream and later starts the node again. */
function killTheLeader(context: { name: string; replicas: number; publishGap: string; meanwhile: string }): string {
  return `name: ${context.name}
hypothesis: Killing the leader under load loses no acked message.
stream:
  name: TRIED
  subjects: ['tried.>']
  num_replicas: ${context.replicas}
publishers:
  - { name: p1, subjects: [tried.a, tried.b], rate: 300 }
steps:
  - { do: wait, for: steady, within: 60s }
  - { do: inject, id: kill, fault: { kind: node.kill, aim: { by: leader, group: stream/TRIED } } }
  - ${context.meanwhile}
  - { do: heal, id: kill }
  - { do: wait, for: publishing, within: 60s }
limits: { publishGap: ${context.publishGap} }
`;
}

/** Opens a saved HTML report from disk, and asserts that it loads no other resources and meets WCAG AA. */
async function expectSelfContained(context: BrowserContext, path: string): Promise<void> {
  // Copies the download to an .html file. Chromium saves it without an extension, and would not open that as a page.
  const file = `${path}.html`;
  await copyFile(path, file);
  const page = await context.newPage();
  const asked: string[] = [];
  const complaints: string[] = [];
  page.on('request', (request) => asked.push(request.url()));
  page.on('console', (message) => complaints.push(message.text()));
  await page.goto(pathToFileURL(file).href);

  await expect(page.getByRole('heading', { level: 1, name: 'Short kill' })).toBeVisible();
  await expect(page.getByText(/^pass$/i)).toBeVisible();
  await expect(page.getByRole('img')).not.toHaveCount(0);
  await expect(page.getByRole('cell', { name: /^n\d is ready again, process \d+\.$/ })).toBeVisible();
  expect(asked).toEqual([pathToFileURL(file).href]);
  expect(complaints).toEqual([]);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await violationsOf(page), colorScheme).toEqual([]);
  }
  await page.close();
}

test('killing the leader under load loses no acked message, and the verdict is pass', async ({ app }) => {
  await app.ready();
  await app.lab.open('Experiments');
  await app.lab.write(
    killTheLeader({
      name: 'Short kill',
      replicas: 3,
      publishGap: '60s',
      meanwhile: '{ do: wait, for: new-leader, within: 60s }',
    }),
  );
  await app.lab.runButton.click();

  await expect(app.lab.verdict.getByRole('heading', { name: 'Verdict so far' })).toBeVisible();
  await expect(app.lab.steps.getByRole('listitem').filter({ hasText: /ill the leader of TRIED, done/ })).toBeVisible();
  await expect(app.timeline.event(/killed/)).not.toHaveCount(0);
  await expect(app.lab.state).toHaveText('Pass', { timeout: VERDICT_TIMEOUT_MS });

  await expect(app.lab.figure('lost')).toHaveText('0');
  await expect(app.lab.figure('duplicated')).toHaveText('0');
  const acked = Number((await app.lab.figure('acked').first().textContent())?.replaceAll(',', ''));
  expect(acked).toBeGreaterThan(0);
  await expect(app.lab.verdict).toContainText('What this run does not prove');
  await expect(app.lab.verdict).toContainText(/Why \d/);
  await app.page.getByRole('radio', { name: 'Table' }).click();
  await expect(app.page.getByRole('region', { name: 'Samples of the run' })).toContainText('no leader');

  // The report is a file that anybody can open.
  await app.page.getByRole('button', { name: 'Report' }).click();
  const download = app.page.waitForEvent('download');
  await app.page.getByRole('dialog', { name: 'Report' }).getByRole('button', { name: 'Save the page' }).click();
  expect((await download).suggestedFilename()).toBe('run-1-short-kill.html');
  await expectSelfContained(app.page.context(), await (await download).path());
});

test('killing the only replica exceeds the gap limit, and the verdict names the failure', async ({ app }) => {
  await app.ready();
  await app.lab.open('Experiments');
  await app.lab.write(
    killTheLeader({
      name: 'One replica',
      replicas: 1,
      publishGap: '1s',
      meanwhile: '{ do: pause, for: 3s }',
    }),
  );
  await app.page.getByRole('button', { name: 'Save', exact: true }).click();
  await expect(app.page.getByRole('link', { name: /One replica/ })).toBeVisible();
  await app.lab.runButton.click();

  await expect(app.lab.state).toHaveText('Fail', { timeout: VERDICT_TIMEOUT_MS });
  const failed = app.lab.verdict.getByRole('listitem').filter({ hasText: 'Failed' });
  await expect(failed.first()).toContainText(/gap|without an ack|stop/i);
  await app.lab.open('Experiments');
  await expect(app.page.getByRole('link', { name: /One replica/ })).toContainText('Fail');
});

test('the editor shows the line and column of an error in an experiment', async ({ app }) => {
  await app.ready();
  await app.lab.open('Experiments');
  const text = killTheLeader({ name: 'X', replicas: 3, publishGap: '1s', meanwhile: '{ do: pause, for: 1s }' });
  await app.lab.write(text);
  await replaceText(app.lab.editor, text.replace('num_replicas: 3', 'num_replicas: 9'));

  const problem = app.lab.problems.getByRole('button').filter({ hasText: 'line 6, column 17' });
  await expect(problem.first()).toBeVisible();
  await expect(app.lab.runButton).toBeDisabled();
  await problem.first().press('Enter');
  await expect(app.lab.editor).toBeFocused();
});

test('the editor warns of text that YAML drops, and the experiment can still run', async ({ app }) => {
  await app.ready();
  await app.lab.open('Experiments');
  const text = killTheLeader({ name: 'X', replicas: 3, publishGap: '1s', meanwhile: '{ do: pause, for: 1s }' });
  await app.lab.write(text);

  await replaceText(app.lab.editor, text.replace('name: X', 'name: Kill #1'));

  await expect(app.lab.problems).toContainText('YAML drops “#1”');
  await expect(app.lab.runButton).toBeEnabled();
});
