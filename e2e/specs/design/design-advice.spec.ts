import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from '@nats-io/transport-node';
import { company } from '#features/design/model/system/testing/company.ts';
import { expect, test } from '../../fixtures.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const PLAN = `version: 1
name: plan
subjects:
  - { subject: orders.paid, durability: loss-critical, publishers: [till], subscribers: [billing] }
  - { subject: orders.made, durability: loss-critical, publishers: [till] }
  - { subject: stock.moved, durability: loss-critical, publishers: [stock] }
roles:
  - name: till
    publish: { allow: [orders.>] }
    subscribe: { allow: [_INBOX.>] }
  - name: billing
    publish: { deny: [">"] }
    subscribe: { allow: [orders.*] }
`;

test('a user forms streams from needs, asks a server about roles, and renames by a rule of the team', async ({
  app,
}) => {
  const { page } = app;
  await app.ready();
  await app.open('Designer');
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Open file' }).click();
  await (await chooser).setFiles({ name: 'plan.yaml', mimeType: 'application/yaml', buffer: Buffer.from(PLAN) });
  await expect(page.getByRole('treegrid', { name: 'Map of subjects' })).toBeVisible();

  await app.command('Show which streams to form');
  const balanced = page.getByRole('region', { name: 'Balanced' });
  await expect(balanced.getByText('ORDERS', { exact: true })).toBeVisible();
  await meetsAA(page, 'streams to form');
  await balanced.getByRole('button', { name: 'Use 2 streams' }).click();
  await expect(balanced.getByText('In the design')).toBeVisible();

  await app.command('Show who can reach whose subjects');
  await page.getByRole('button', { name: 'reads 2' }).click();
  const details = page.getByRole('region', { name: 'billing and the subjects of till' });
  await expect(details.getByText('billing can read orders.made of till')).toBeVisible();
  await details.getByRole('button', { name: 'Try it on a server' }).click();
  await expect(details.getByText(/^The server allows it/)).toHaveCount(2);
  await meetsAA(page, 'isolation of roles');
  await details.getByRole('button', { name: 'Limit billing to the plan' }).click();
  await expect(page.getByRole('button', { name: 'reads 1' })).toBeVisible();
  await expect(page.getByText('Nobody can tell what these may do: stock.')).toBeVisible();
  await page.getByRole('button', { name: 'Add roles that allow only the plan' }).click();
  await expect(page.getByRole('rowheader', { name: 'stock' })).toBeVisible();

  await app.command('Change the rules for names');
  const rules = page.getByRole('dialog', { name: 'Rules for names' });
  await rules.getByRole('textbox', { name: 'Rules for names' }).click();
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.insertText('# As billing says.\nwords: { paid: settled } # since 2025');
  await rules.getByRole('button', { name: 'Save rules' }).click();
  await expect(rules).toBeHidden();
  await page.keyboard.press('Alt+1');
  await page.getByRole('button', { name: 'Rename paid to settled everywhere' }).click();
  await expect(page.getByRole('row', { name: /^orders\.settled/ })).toBeVisible();
  await expect(page.getByText('No problems found')).toBeVisible();
});

const TABLE = [
  'Subject,Team,Critical,Retention,Publishers,Subscribers,Rate',
  ...company(60, 'without streams').subjects.map((subject) =>
    [
      subject.subject,
      subject.owner,
      subject.keep ? 'yes' : 'no',
      subject.keep,
      subject.publishers?.[0],
      subject.subscribers?.[0],
      subject.rate,
    ].join(','),
  ),
].join('\n');

test('an architect sees a table of 60 subjects as one system, arranges it, and gives it environments', async ({
  app,
  lab,
}) => {
  const { page } = app;
  const map = page.getByRole('application', { name: 'System map' });
  const box = (name: RegExp) => map.getByRole('button', { name }).first();
  const saved = () => readFileSync(join(lab.workspace, 'designs', 'company.yaml'), 'utf8');
  await app.ready();
  await app.open('Designer');
  const chooser = page.waitForEvent('filechooser');
  await page.getByRole('button', { name: 'Open file' }).click();
  await (await chooser).setFiles({ name: 'company.csv', mimeType: 'text/csv', buffer: Buffer.from(TABLE) });
  await page.getByRole('button', { name: 'Use it' }).click();

  await test.step('sees the streams before they are formed', async () => {
    await page.getByRole('button', { name: 'Form streams for them' }).click();
    const balanced = page.getByRole('region', { name: 'Balanced' });
    await expect(balanced.getByRole('listitem').filter({ hasText: 'PARCELS' })).toContainText('14 days');
    expect(saved()).not.toContain('streams:');
    await balanced.getByRole('button', { name: /^Use \d+ streams/ }).click();
  });

  await test.step('zooms from the company to one event, and asks what stops', async () => {
    await page.getByRole('radio', { name: 'System' }).click();
    await expect(map.getByRole('button', { name: /^Subject/ })).toHaveCount(60);
    await box(/^Stream PARCELS/).click();
    await page.getByRole('button', { name: 'If it stops' }).click();
    await expect(page.getByRole('region', { name: 'If PARCELS stops' })).toContainText(
      'Publishes of parcels get no ack.',
    );
    await meetsAA(page, 'system map');
    await page.getByRole('button', { name: 'Show the system as it runs' }).click();
    await page.getByLabel('Find on the map').fill('parcels');
    await page.keyboard.press('Enter');
    await box(/^Subject parcels\.\{id\}\.created/).dblclick();
    await expect(map.getByRole('button', { name: /^Subject/ })).toHaveCount(1);
    await page.getByRole('button', { name: 'Whole system' }).click();
  });

  await test.step('moves and groups by hand, into the file', async () => {
    const before = await box(/^Stream PARCELS/).boundingBox();
    await box(/^Stream PARCELS/).dragTo(box(/^Stream TICKETS/), { steps: 10 });
    await expect.poll(saved).toContain('stream PARCELS');
    expect((await box(/^Stream PARCELS/).boundingBox())?.y).not.toBe(before?.y);
    await box(/^Service orders/).click();
    await box(/^Service returns/).click({ modifiers: ['Shift'] });
    await page.getByRole('button', { name: 'Group …' }).click();
    await page.getByLabel('Name of the group').fill('Selling');
    await page.keyboard.press('Enter');
    await expect(box(/^Selling, 2 services/)).toBeVisible();
    await page.getByRole('button', { name: 'Save the map' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('menuitem', { name: 'PNG' }).click();
    expect(
      readFileSync(await (await download).path())
        .subarray(1, 4)
        .toString(),
    ).toBe('PNG');
  });

  await test.step('gives the lab its own values, and repairs a difference after a preview', async () => {
    await app.command('Show the environments of the design');
    await page.getByLabel('Name of a new environment').fill('dev');
    await page.keyboard.press('Enter');
    await page.getByLabel('Replicas of PARCELS in dev').fill('1');
    await page.keyboard.press('Enter');
    await page.getByText('Design, common').click();
    await page.getByText('Design, dev').click();
    await page.getByRole('button', { name: 'Compare', exact: true }).click();
    await page.getByRole('button', { name: 'Repair stream PARCELS' }).click();
    const dialog = page.getByRole('dialog', { name: 'Repair stream PARCELS' });
    await expect(dialog.getByText(/^Create stream PARCELS/)).toBeVisible();
    await meetsAA(page, 'repair of a difference', ['light']);
    await dialog.getByRole('button', { name: 'Change Local cluster' }).click();
    await expect(dialog).toBeHidden();
    await expect(page.getByRole('button', { name: 'Repair stream PARCELS' })).toBeHidden();
    await meetsAA(page, 'environments of a design', ['dark']);
  });

  await test.step('a limit that is cleared in an environment is taken away, or named as not compared', async () => {
    const limit = page.getByLabel('Max bytes of PARCELS in dev');
    const enter = async (text: string) => {
      await limit.fill(text);
      await limit.press('Enter');
      await page.getByRole('button', { name: 'Compare', exact: true }).click();
    };
    await lab.jetlab('stream', 'edit', 'PARCELS', 'max_bytes=1MB');
    await enter('1MB');
    await enter('');
    await expect(limit).toHaveValue('no limit');
    await expect(page.getByRole('button', { name: 'Repair stream PARCELS' })).toBeVisible();
    await enter('');
    await expect(page.getByText(/^Not compared in PARCELS: max_bytes/)).toBeVisible();
  });

  await test.step('sees live traffic that the design does not know', async () => {
    await page.getByRole('radio', { name: 'System' }).click();
    await page.getByRole('button', { name: 'If a node stops' }).click();
    await expect(page.getByRole('menuitem', { name: /^n\d$/ }), 'PARCELS has the one replica of dev').toHaveCount(1);
    await page.keyboard.press('Escape');
    await page.getByRole('switch', { name: 'Traffic' }).press('Space');
    const client = await connect({ port: lab.firstPort });
    const publishing = setInterval(() => client.publish('debug.7'), 50);
    await expect(box(/^Subject debug\.>, [1-9].*not in the design/))
      .toBeVisible()
      .finally(() => clearInterval(publishing));
    await client.close();
  });
});
