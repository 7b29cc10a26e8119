import { ofServers, passes, type Check } from '../check.ts';

export const serverVersion: Check = {
  code: 'SERVER_002',
  title: 'Servers of different versions',
  why: 'Newer servers store what older ones cannot read.',
  how: 'A server has another version than most of them.',
  severity: 'warning',
  judge: ofServers(({ version }, { name }, { running }) => {
    const versions = running.flatMap(({ varz }) => varz?.version ?? []);
    const count = (version: string): number => versions.filter((other) => other === version).length;
    const commonest = versions.toSorted((a, b) => count(b) - count(a))[0] ?? version;
    if (version === commonest) return passes({ version });
    return {
      cause: `${name} runs nats-server ${version}, and others run ${commonest}.`,
      evidence: { [name]: version, Others: commonest },
      effect: 'New features do not work everywhere, and a stream can be offline on the older servers.',
      ways: ['Finish the upgrade, one server at a time'],
    };
  }),
};
