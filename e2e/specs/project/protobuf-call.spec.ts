import { execFile } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { Svcm } from '@nats-io/services';
import { connect, headers } from '@nats-io/transport-node';
import { expect, test } from '../../fixtures.ts';
import { replaceText } from '../../pages/replace-text.ts';

const CLI = join(import.meta.dirname, '../../../out/main/cli.js');
const PROTO = 'syntax = "proto3"; message Scan { fixed64 id = 1; Kind kind = 2; } enum Kind { IN = 0; OUT = 1; }';
const PROJECT =
  'jetlab: project\nname: depot\nschemas: [{ subject: scan, file: scan.proto, type: Scan }, { subject: pick, file: pick.yaml }]\n';

test('a user calls a Protobuf endpoint from its form, and from JSON', async ({ app, lab }) => {
  const [depot, workspace] = [join(lab.workspace, 'depot'), join(lab.workspace, 'projects/depot-1')];
  for (const folder of [depot, workspace]) await mkdir(folder, { recursive: true });
  await writeFile(join(depot, 'scan.proto'), PROTO);
  await writeFile(join(depot, 'pick.yaml'), 'properties: { shelf: { enum: [1.10, 1234567890123456789] } }');
  await writeFile(join(depot, 'jetlab.yaml'), PROJECT);
  await writeFile(join(workspace, 'project.json'), JSON.stringify({ file: join(depot, 'jetlab.yaml') }));
  const { page } = app;
  const dialog = page.getByRole('dialog');
  const switcher = page.getByRole('button', { name: /^Local cluster/ });
  await app.ready();
  await switcher.click();
  await page.getByRole('button', { name: 'Start depot' }).click();
  await expect(switcher).toContainText('depot');
  await app.ready();
  const { stdout } = await promisify(execFile)(process.execPath, [CLI, 'status', '--json', '--workspace', workspace]);
  const { ports } = JSON.parse(stdout) as { ports: { base: number } };
  const connection = await connect({ port: ports.base, reconnect: false });
  const service = await new Svcm(connection).add({ name: 'scanner', version: '1.0.0' });
  service.addEndpoint('scan', (_, message) => void message.respond(`got ${Buffer.from(message.data).toString('hex')}`));
  await app.open('Requests');
  await page.getByRole('link', { name: /^Services/ }).click();
  await page.getByRole('row', { name: /scanner/ }).click();
  await page.getByRole('button', { name: 'Call scan' }).click();

  await dialog.getByRole('textbox', { name: 'id', exact: true }).fill(String(0x1122334455667788n));
  await dialog.getByRole('button', { name: /kind/ }).click();
  await page.getByRole('option', { name: 'OUT', exact: true }).click();
  await dialog.getByRole('button', { name: 'Call', exact: true }).click();
  await expect(dialog).toContainText('got 0988776655443322111001');

  await dialog.getByRole('radio', { name: 'Text' }).first().click();
  await replaceText(dialog.getByRole('textbox', { name: 'Payload' }), '{"id":7}');
  await dialog.getByRole('button', { name: 'Call', exact: true }).click();
  await expect(dialog).toContainText('got 090700000000000000');
  await expect(dialog).toContainText('The body fits Scan');

  const traced = { headers: headers() };
  traced.headers.set('Trace', '007');
  connection.subscribe('raw', {
    callback: (_, message) => void message.respond(Uint8Array.of(0xff, 0x00, 0x7f), traced),
  });
  await connection.flush();
  await dialog.getByRole('textbox', { name: 'Subject' }).fill('raw');
  await expect(dialog).toContainText('The fields are those of the subject before.');
  await dialog.getByRole('button', { name: 'Call', exact: true }).click();
  await expect(dialog).toContainText('ff 00 7f');
  await expect(dialog).toContainText('Trace: 007');

  await dialog.getByRole('radio', { name: 'Hex' }).click();
  await replaceText(dialog.getByRole('textbox', { name: 'Payload' }), 'ff0');
  await expect(dialog.getByRole('button', { name: 'Call', exact: true })).toBeDisabled();
  await expect(dialog.getByRole('button', { name: 'Make a request of it' })).toBeDisabled();

  await test.step('a choice of a JSON Schema is sent with its digits', async () => {
    connection.subscribe('pick', { callback: (_, message) => void message.respond(`got ${message.string()}`) });
    await connection.flush();
    await dialog.getByRole('textbox', { name: 'Subject' }).fill('pick');
    await dialog.getByRole('radio', { name: 'Form' }).click();
    for (const shelf of ['1.10', '1234567890123456789']) {
      await dialog.getByRole('button', { name: /shelf/ }).click();
      await page.getByRole('option', { name: shelf, exact: true }).click();
      await dialog.getByRole('button', { name: 'Call', exact: true }).click();
      await expect(dialog).toContainText(`got {"shelf":${shelf}}`);
    }
  });
  await connection.close();
});
