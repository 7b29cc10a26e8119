import { Kvm } from '@nats-io/kv';
import { connect } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { hold } from '../../pages/hold.ts';
import { meetsAA } from '../../pages/meets-aa.ts';

const ROUTE = 'vehicle.truck-0417.route';

test('a user browses a bucket, merges edits, restores revisions, and watches and imports keys', async ({
  app,
  lab,
}) => {
  await app.ready();
  await app.open('KV');
  await app.page.getByRole('button', { name: 'Create fleet-state example' }).click();
  const { kv } = app;
  await expect(kv.row('vehicle')).toBeVisible();
  const beside = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  try {
    const other = await new Kvm(beside).open('fleet-state');

    await test.step('the keyboard opens a key in the tree', async () => {
      await kv.tree.focus();
      await app.page.keyboard.type('veh');
      await app.page.keyboard.press('ArrowRight');
      await app.page.keyboard.press('ArrowDown');
      await app.page.keyboard.press('ArrowRight');
      await app.page.keyboard.type('route');
      await app.page.keyboard.press('Enter');
      await kv.showsKey(ROUTE);
      await expect(kv.value.getByText(/^(from n\d|direct)/)).toBeVisible();
    });

    await test.step('the user merges an edit that conflicts with another writer', async () => {
      await kv.write('{\n  "status": "mine",\n  "km": 102,\n  "reason": "none"\n}');
      await other.put(ROUTE, '{\n  "status": "planned",\n  "km": 118\n}');
      await kv.putValue();
      await expect(kv.dialog.getByRole('region', { name: 'Theirs' })).toContainText('118');
      await expect(kv.dialog.getByRole('region', { name: 'Mine' })).toContainText('mine');
      await expect(kv.dialog.getByText(/to solve/)).toBeVisible();
      const merged = kv.dialog.getByRole('textbox', { name: 'Merged value' });
      await merged.click();
      await app.page.keyboard.press('ControlOrMeta+a');
      await app.page.keyboard.insertText('{ "status": "mine", "km": 118 }');
      await kv.dialog.getByRole('button', { name: 'Put merged value' }).click();
      await expect(kv.dialog).toBeHidden();
      await expect.poll(async () => (await other.get(ROUTE))?.string()).toBe('{ "status": "mine", "km": 118 }');
    });

    await test.step('changes of two writers to different fields of compact JSON are merged', async () => {
      await other.put('compact', '{"host":"a","port":1}');
      await kv.row('compact').click();
      await kv.showsKey('compact');
      await kv.write('{"host":"b","port":1}');
      await other.put('compact', '{"host":"a","port":2}');
      await kv.putValue();
      await expect(kv.dialog.getByText('All conflicts solved')).toBeVisible();
      await kv.dialog.getByRole('button', { name: 'Put merged value' }).click();
      await expect.poll(async () => (await other.get('compact'))?.string()).toBe('{"host":"b","port":2}');
      await kv.row('route').click();
      await kv.showsKey(ROUTE);
    });

    await test.step('the user restores a revision, undoes a delete and purges a key', async () => {
      const revisions = kv.history.getByRole('listitem');
      await expect(revisions).toHaveCount(3);
      await kv.history.getByRole('radio').last().check();
      await expect(app.page.getByRole('region', { name: 'Differences', exact: true })).toContainText('R-2291');
      await kv.history.getByRole('button', { name: /^Restore rev / }).click();
      await expect(revisions).toHaveCount(4);
      await expect.poll(async () => (await other.get(ROUTE))?.string()).toContain('R-2291');
      await kv.history.getByRole('button', { name: 'Delete' }).click();
      await expect(kv.row('route')).toBeHidden();
      await app.page.getByRole('button', { name: 'Undo' }).click();
      await expect(kv.row('route')).toBeVisible();
      await hold(app.page, kv.history.getByRole('button', { name: 'Purge' }));
      await expect(revisions).toHaveCount(1);
    });

    await test.step('an edit keeps Windows line endings', async () => {
      await other.put(ROUTE, 'host=a\r\nport=1');
      const editor = kv.value.getByRole('textbox', { name: /^Value of / });
      await expect(editor).toContainText('port=1');
      await editor.click();
      await app.page.keyboard.press('ControlOrMeta+End');
      await app.page.keyboard.insertText('0');
      await kv.putValue();
      await expect.poll(async () => (await other.get(ROUTE))?.string()).toBe('host=a\r\nport=10');
    });

    await test.step('tree and log show changes, and the log counts the changes during a pause', async () => {
      await other.put('depot.rotterdam-2.gate', 'shut');
      await expect(kv.row('depot')).toContainText('2');
      await expect(kv.watch.getByRole('list')).toContainText('depot.rotterdam-2.gate');
      await kv.watch.getByRole('button', { name: 'Pause' }).click();
      for (let i = 0; i < 25; i += 1) await other.put('depot.rotterdam-2.gate', String(i));
      await expect(kv.watch.getByText('The log has skipped 25 changes.')).toBeVisible();
      await kv.watch.getByRole('button', { name: 'Resume' }).click();
    });

    await test.step('an import with invalid lines stores the valid one and lists the problems', async () => {
      await kv.menu('Import keys');
      await kv.dialog
        .getByRole('textbox', { name: 'Text' })
        .fill('{"key":"new.one","value":"1"}\n{"key":"new..two","value":"2"}\nnot json\n');
      await app.page.keyboard.press('Escape');
      await kv.menu('Import keys');
      await kv.dialog.getByRole('textbox', { name: 'Add prefix' }).press('Enter');
      await expect(kv.dialog.getByRole('region', { name: 'Dry run' })).toContainText('2 refused');
      await kv.dialog.getByRole('button', { name: 'Import 1 key' }).click();
      const job = app.page.getByRole('group', { name: /^Import of 3 keys/ });
      await expect(job).toContainText('1 stored');
      await expect(job).toContainText('2 not stored');
      await expect(job.getByRole('button', { name: 'Retry' })).toBeHidden();
      await job.getByRole('button', { name: 'Show 2 problems' }).click();
      await expect(kv.dialog).toContainText('Token 2 is empty');
      await app.page.keyboard.press('Escape');
      await expect.poll(async () => (await other.get('new.one'))?.string()).toBe('1');
    });

    await test.step('the import recognises the format of a pasted text or asks for it', async () => {
      await kv.menu('Import keys');
      const text = kv.dialog.getByRole('textbox', { name: 'Text' });
      const dryRun = kv.dialog.getByRole('button', { name: 'Dry run' });
      await text.fill('{"a":{"b":1}}');
      await expect(kv.dialog.getByRole('radio', { name: 'JSON', exact: true })).toBeChecked();
      await text.fill('a.b = 1');
      await expect(kv.dialog).toContainText('Jetlab cannot tell the format');
      await expect(dryRun).toBeDisabled();
      await kv.dialog.getByRole('radio', { name: '.properties' }).click();
      await dryRun.click();
      await expect(kv.dialog.getByRole('region', { name: 'Dry run' })).toContainText('a.b');
      await app.page.keyboard.press('Escape');
    });

    await test.step('the form refuses an invalid key', async () => {
      await app.page.getByRole('button', { name: 'Key', exact: true }).click();
      await kv.dialog.getByRole('textbox', { name: 'Key', exact: true }).fill('a..b');
      await expect(kv.dialog).toContainText('Token 2 is empty');
      await app.page.keyboard.press('Escape');
    });

    await meetsAA(app.page, 'bucket');

    await test.step('a key keeps its TTL when its value is edited or restored', async () => {
      const brief = await new Kvm(beside).create('brief', { history: 5, markerTTL: 60_000 });
      await brief.create('session', 'one', '2h');
      await app.page.getByRole('button', { name: /Bucket$/ }).click();
      await app.page.getByRole('option', { name: 'brief' }).click();
      await kv.row('session').click();
      await expect(kv.value).toContainText('TTL 2h');
      await kv.write('two');
      await kv.putValue();
      await expect(kv.value).toContainText(/rev 2.*TTL 2h/);
      await kv.history.getByRole('radio').last().check();
      await kv.history.getByRole('button', { name: /^Restore rev / }).click();
      await expect(kv.value).toContainText(/rev 3.*TTL 2h/);
      expect((await brief.get('session'))?.string()).toBe('one');
    });
  } finally {
    await beside.close();
  }
});

test('shows a race of two writers, and the stream behind a bucket', async ({ app }) => {
  await app.ready();
  await app.open('KV');
  await app.page.getByRole('button', { name: 'Create fleet-state example' }).click();
  const { kv } = app;
  await expect(kv.row('vehicle')).toBeVisible();

  await kv.menu('Show two writers at once');
  await kv.dialog.getByRole('button', { name: 'Run' }).click();
  await expect(kv.dialog).toContainText('The counter is 2, as expected');
  await expect(kv.dialog).toContainText('wrong last sequence');
  await app.page.keyboard.press('Escape');
  await kv.menu('Show bucket as a stream');

  await expect(kv.dialog.getByRole('list', { name: 'Messages by sequence' })).toContainText(
    '$KV.fleet-state.policy.rest-hours',
  );
});

test('a user creates a bucket and a key by keyboard alone, and Esc loses no draft @everyday', async ({ app }) => {
  await app.ready();
  const { page, kv } = app;
  const press = async (...keys: string[]) => {
    for (const key of keys) await page.keyboard.press(key);
  };

  await app.command('new key-value bucket');
  await expect(page.getByRole('textbox', { name: 'Name' })).toBeFocused();
  await press(...'fleet', 'Tab', 'Tab', 'Tab', ...'soon', 'Tab', 'Tab', 'Tab', 'Tab', 'Tab');
  await expect(page.getByRole('radio', { name: '3' })).toBeFocused();
  await press('Tab', 'Tab', 'Enter');
  await expect(page.getByRole('textbox', { name: 'Time to live', exact: true })).toBeFocused();
  await press('ControlOrMeta+a', ...'1h', 'Enter');
  await expect(page.getByRole('heading', { name: 'This bucket has no keys' })).toBeVisible();

  const newKey = page.getByRole('button', { name: 'Key', exact: true });
  await newKey.press('Enter');
  const value = kv.dialog.getByRole('textbox', { name: 'Value of the new key' });
  await expect(value).toBeVisible();
  await press(...'speed', 'Tab', 'Tab', ...'85', 'Escape');
  await expect(newKey).toBeFocused();
  await press('Enter');
  await expect(value).toHaveText('85');
  await press('Enter');
  await kv.showsKey('speed');

  await newKey.press('Enter');
  await expect(value).not.toContainText('85');
  const asText = kv.dialog.getByRole('radio', { name: 'Text' });
  await asText.click();
  await expect(asText).toBeFocused();
});

test('the list of buckets shows a killed replica as down', async ({ app, lab }) => {
  await app.ready();
  await using client = await connect({ servers: `127.0.0.1:${lab.firstPort}` });
  await new Kvm(client).create('settings', { replicas: 3 });
  // The list of programs moves the nodes when it appears.
  await expect(app.page.getByText('Your programs', { exact: true })).toBeVisible();
  await app.cluster.kill('n3');
  await app.open('KV');

  await expect(app.page.getByRole('row', { name: /settings/ }).getByTitle('down')).toContainText('n3');
});
