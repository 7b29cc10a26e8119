import { expect, test } from 'vitest';
import { parseTypedYaml } from './typed-yaml.ts';

test.each(['\ue001', '\\uE001', '\\U0000e001'])('a private-use character stays beside a field: %j', (written) => {
  expect(parseTypedYaml(`icon: "${written}"\nid: {{id}}`).toJS()).toEqual({ icon: '\ue001', id: '{{id}}' });
});
