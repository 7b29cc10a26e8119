import type { NodeAim } from '#broker/cluster/fault/model/fault.ts';
import type { ExperimentFile } from '../model/experiment-file.ts';
import type { FaultAims } from '../model/experiment.ts';
import { scheduleOf } from './schedule.ts';

/** Returns where the faults of an experiment are aimed, as far as that is known before it runs. */
export function faultAimsOf(file: ExperimentFile): FaultAims {
  const faults = scheduleOf(file).steps.flatMap((step) => (step.do === 'inject' ? step.fault : []));
  const nameOf = (aim: NodeAim | undefined) => {
    const own = aim?.by === 'load-client' ? file.publishers[0]?.node : aim;
    return own?.by === 'node' ? own.node : null;
  };
  const [ofNode] = faults.flatMap((fault) => {
    if ('aim' in fault) return fault.aim;
    return 'link' in fault && 'around' in fault.link ? fault.link.around : [];
  });
  const [ofClient] = faults.flatMap((fault) => ('link' in fault && 'client' in fault.link ? fault.link.client : []));
  return { node: nameOf(ofNode), clientLink: ofClient === undefined ? null : { node: nameOf(ofClient) } };
}
