import { expect, test } from 'vitest';
import { until } from '#broker/testing/index.ts';
import { TestCore } from '#core/testing/test-core.ts';
import { NO_NAMES } from '../../model/programs/running.ts';

test('leaves out a program whose calls were before the time that is asked for', async () => {
  await using lab = await TestCore.ready();
  const publishAs = async (name: string) => {
    await using client = await lab.connect(['n1'], { name });
    client.publish(`${name}.event`);
    await client.flush();
  };
  const namesSince = (since: number) => {
    const running = lab.topic('design.running', { ...NO_NAMES, since });
    return until('the later program is drawn', () => {
      const names = 'programs' in running.value ? running.value.programs.map(({ name }) => name) : [];
      return names.includes('later') && names.toSorted();
    });
  };
  await publishAs('earlier');
  const [call] = await until('the call is in the log', async () => {
    const { calls } = await lab.call('calls.list', { filter: { subject: 'earlier.event' }, limit: 1 });
    return calls.length > 0 && calls;
  });
  const since = call!.at + 1;
  await until('that time has passed', () => Date.now() > since + 1);
  await publishAs('later');

  expect(await namesSince(0)).toEqual(['earlier', 'later']);
  expect(await namesSince(since)).toEqual(['later']);
});
