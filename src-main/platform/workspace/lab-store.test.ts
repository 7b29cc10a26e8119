import { expect, test } from 'vitest';
import { tempDatabase } from '#core/testing/temp-database.ts';
import { PORT_BASE_KEY } from '#features/cluster/service/store-keys.ts';
import { LabStore } from './lab-store.ts';

test('the lab remembers its ports', () => {
  using store = tempDatabase();
  const lab = new LabStore(store.database);

  expect(lab.read(PORT_BASE_KEY)).toBeNull();
  lab.write(PORT_BASE_KEY, 4232);

  expect(lab.read(PORT_BASE_KEY)).toBe(4232);
});
