import { remark, type Remark } from '../remarks/remark.ts';

/** A Kubernetes resource of a file. */
export interface KubernetesObject {
  /** Its kind, namespace and name, which identify it in a cluster: `Stream shop/orders`. */
  id: string;
  /** The name of its stream, consumer, bucket or topic. */
  creates: string;
  line: number | null;
}

/** Reports the resources that Kubernetes takes as a new version of an earlier one, but that create another item. */
export function replacingObjects(objects: readonly KubernetesObject[], earlier = objects): Remark[] {
  const first = new Map(earlier.toReversed().map(({ id, creates }) => [id, creates]));
  return objects
    .filter(({ id, creates }) => (first.get(id) ?? creates) !== creates)
    .map(({ id, line }) => remark('same-resource', line, { resource: id }));
}
