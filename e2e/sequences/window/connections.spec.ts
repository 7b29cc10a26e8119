import { jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { ConfiguredServer } from '#broker/testing/index.ts';
import { expect } from '../../fixtures.ts';
import type { Dice } from '../sequence.ts';
import type { Shown } from './shown.ts';
import { testSequences, type Desk } from './window-sequences.ts';

const NAMES = ['staging EU', 'prod', 'qa'];
const USERS = ['amy', 'bob', 'cat'];
/** Each of the other servers has one stream, by which the window shows where it is. */
const STREAMS = ['FIRST', 'SECOND'];

interface World extends Desk, AsyncDisposable {
  servers: ConfiguredServer[];
  /** What the user has chosen. */
  connections: Map<string, { server: number; mayChange: boolean }>;
  passwords: Map<string, string>;
  /** Every password that a user has had. */
  former: [user: string, password: string][];
}

const pathOf = ({ app }: World) => decodeURIComponent(new URL(app.page.url()).pathname);
const openedOf = (world: World) => /^\/own\/([^/]+)/.exec(pathOf(world))?.[1];
const urlOf = ({ servers }: World, at: number) => `nats://127.0.0.1:${servers[at]?.clientPort}`;
const press = ({ app }: World, name: string) => app.page.getByRole('button', { name, exact: true }).click();

async function openList(world: World): Promise<void> {
  const opened = openedOf(world);
  if (opened !== undefined && !world.connections.has(opened)) await press(world, 'Show the connections');
  else await world.go(`${opened ? `/own/${encodeURIComponent(opened)}` : ''}/connections/clusters`);
  await expect(world.app.page.getByRole('heading', { name: 'Other clusters' })).toBeVisible();
}

async function save(world: World, name: string, server: number): Promise<void> {
  const dialog = world.app.page.getByRole('dialog');
  await dialog.getByLabel('Address').fill(urlOf(world, server));
  await dialog.getByLabel('Name', { exact: true }).fill(name);
  await press(world, 'Save');
  await expect(world.app.page.getByRole('button', { name: `Edit ${name}` })).toBeVisible();
  await expect(dialog).toBeHidden();
}

async function editLogins(world: World, edit: () => Promise<unknown>): Promise<void> {
  const { page } = world.app;
  if (openedOf(world) === undefined) await world.go('/connections/logins');
  else await page.goto(new URL('/connections/logins', page.url()).href);
  await edit();
  await press(world, 'Save logins');
  await expect(page.getByRole('button', { name: 'Discard changes' })).toBeDisabled();
  // The button has an icon only while it is busy.
  await expect(page.getByRole('button', { name: 'Save logins' }).locator('svg')).toHaveCount(0);
}

const nameField = ({ app }: World, user: string) =>
  app.page
    .getByRole('row')
    .filter({ has: app.page.getByRole('button', { name: `Remove ${user}` }) })
    .getByRole('textbox', { name: 'Name', exact: true });

const actions: Record<string, (world: World, dice: Dice) => unknown> = {
  async add(world, { pick, tell }) {
    const [name, server] = [pick(NAMES.filter((one) => !world.connections.has(one))), pick([0, 1])];
    tell(`add ${name} for server ${server}`);
    await openList(world);
    await press(world, 'New connection');
    await save(world, name, server);
    world.connections.set(name, { server, mayChange: false });
  },
  async edit(world, { pick, tell }) {
    const [name, before] = pick([...world.connections]);
    const [to, server] = [pick([name, ...NAMES.filter((one) => !world.connections.has(one))]), pick([0, 1])];
    tell(`edit ${name} into ${to} for server ${server}`);
    await openList(world);
    const isOpen = openedOf(world) === name;
    await press(world, `Edit ${name}`);
    await save(world, to, server);
    if (isOpen) await expect.poll(() => openedOf(world)).toBe(to);
    world.connections.delete(name);
    world.connections.set(to, { server, mayChange: before.mayChange && server === before.server });
  },
  async allow(world, { pick, tell }) {
    const [name, connection] = pick([...world.connections]);
    tell(connection.mayChange ? `make ${name} read-only` : `allow changes on ${name}`);
    await openList(world);
    await press(world, connection.mayChange ? `Make ${name} read-only` : `Allow changes on ${name}`);
    connection.mayChange = !connection.mayChange;
    if (!connection.mayChange) return;
    await world.app.page.getByRole('alertdialog').getByRole('textbox').fill(name);
    await world.app.page.getByRole('alertdialog').getByRole('button', { name: 'Allow changes' }).click();
  },
  async remove(world, { pick, tell }) {
    const name = pick([...world.connections.keys()]);
    tell(`remove ${name}`);
    await openList(world);
    await press(world, `Remove ${name}`);
    await world.app.page
      .getByRole('alertdialog')
      .getByRole('button', { name: `Remove ${name}` })
      .click();
    world.connections.delete(name);
  },
  async open(world, { pick, tell }) {
    const name = pick([...world.connections.keys()]);
    tell(`open the streams of ${name}`);
    await openList(world);
    if (openedOf(world) === name) await world.app.open('Streams');
    else await press(world, `Open ${name}`);
    await expect.poll(() => pathOf(world)).toBe(`/own/${name}/streams`);
  },
  async write(world, { pick, tell }) {
    const [name, { server, mayChange }] = pick([...world.connections]);
    tell(`publish through ${name} in a terminal`);
    const stream = STREAMS[server] ?? '';
    const { streams } = await jetstreamManager(await (world.servers[server] as ConfiguredServer).connect({}));
    const count = async () => (await streams.info(stream)).state.messages;
    const before = await count();
    await world.lab.jetlab('--context', name, 'pub', stream, 'x').catch(String);
    expect(await count()).toBe(before + Number(mayChange));
  },

  async addUser(world, { pick, tell }) {
    const { page } = world.app;
    const [user, password] = [pick(USERS.filter((one) => !world.passwords.has(one))), pick(['', 's3cret'])];
    tell(`add the user ${user} with the password "${password}"`);
    await editLogins(world, async () => {
      await press(world, 'Add a user');
      await page.getByRole('textbox', { name: 'Name', exact: true }).last().fill(user);
      await page.getByRole('textbox', { name: `New password of ${user}` }).fill(password);
    });
    world.passwords.set(user, password || user);
  },
  async changeUser(world, { pick, tell }) {
    const [user, password] = pick([...world.passwords]);
    const how = pick(['password', 'remove', ...USERS.filter((one) => !world.passwords.has(one))]);
    tell(`${user}: ${USERS.includes(how) ? `rename to ${how}` : how}`);
    const next = `secret${world.former.push([user, password])}`;
    const field = world.app.page.getByRole('textbox', { name: `New password of ${user}` });
    await editLogins(world, async () => {
      // What the field says of the password is what the user must be able to rely on.
      const isOwnName = (await field.getAttribute('placeholder')) === 'its name';
      expect(isOwnName && password !== user, 'the field calls a chosen password the name').toBe(false);
      world.passwords.delete(user);
      if (how === 'remove') return press(world, `Remove ${user}`);
      world.passwords.set(how === 'password' ? user : how, how === 'password' ? next : isOwnName ? how : password);
      return how === 'password' ? field.fill(next) : nameField(world, user).fill(how);
    });
  },
};

async function check(world: World, { tables, text }: Shown): Promise<void> {
  const { connections, passwords, former, lab } = world;
  const opened = openedOf(world);
  const connection = connections.get(opened ?? '');
  if (opened !== undefined && connection === undefined) expect(text).toContain(`The connection ${opened} is gone`);
  else if (pathOf(world).endsWith('/streams'))
    expect(tables['Streams']?.map((row) => row['Name'])).toEqual([STREAMS[connection?.server ?? -1]]);
  else if (pathOf(world).endsWith('/clusters'))
    for (const name of NAMES) {
      const [, chips = '', url] =
        new RegExp(`(?:^| )${name} (.*?)(nats://\\S+)`).exec(text.split('findings, also')[1] ?? '') ?? [];
      const chosen = connections.get(name);
      expect(url && { url, mayChange: !/^(open )?read-only /.test(chips) }, name).toEqual(
        chosen && { url: urlOf(world, chosen.server), mayChange: chosen.mayChange },
      );
    }
  for (const [user, pass] of [...passwords, ...former.slice(-2)]) {
    const client = await connect({ servers: `127.0.0.1:${lab.firstPort}`, user, pass }).catch(() => null);
    await client?.close();
    expect(client !== null, `${user} gets in with ${pass}`).toBe(passwords.get(user) === pass);
  }
}

testSequences<World>(
  'connections and logins are what the user has chosen',
  {
    async open(desk) {
      const servers = await Promise.all(
        STREAMS.map(async (name) => {
          const server = await ConfiguredServer.start('');
          await (await jetstreamManager(await server.connect({}))).streams.add({ name, subjects: [name] });
          return server;
        }),
      );
      const dispose = async () => {
        await Promise.all(servers.map((one) => one[Symbol.asyncDispose]()));
      };
      return {
        ...desk,
        servers,
        connections: new Map(),
        passwords: new Map(),
        former: [],
        [Symbol.asyncDispose]: dispose,
      };
    },
    actions,
    check,
    isSingleUse: true,
  },
  2,
);
