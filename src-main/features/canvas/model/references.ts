import { subscriberName, type Design, type Subscriber } from '#features/design/model/document.ts';
import { followOnMap } from '#features/design/model/edit/follow-on-map.ts';
import { withPatch } from '#features/design/model/edit/items.ts';
import { withSubjects } from '#features/design/model/wiring/make-offer.ts';
import { consumerNameFor } from '#features/design/model/wiring/new-items.ts';

/** Renames a service everywhere in the design. If `to` is `null`, removes every mention of the service. */
export function followService(design: Design, from: string, to: string | null): Design {
  const follow = (names: readonly string[]): string[] => names.flatMap((name) => (name === from ? (to ?? []) : name));
  const services = (design.services ?? []).flatMap((service) =>
    service.name !== from ? [service] : to === null ? [] : [{ ...service, name: to }],
  );
  const roles = design.roles.map((role) =>
    role.members?.includes(from) ? { ...role, members: follow(role.members) } : role,
  );
  const named = design.subjects.map(({ subject }) => subject);
  const next = withSubjects(design, named, ({ publishers, subscribers }) => ({
    ...(publishers?.includes(from) ? { publishers: follow(publishers) } : {}),
    ...(subscribers?.some((subscriber) => subscriberName(subscriber) === from)
      ? {
          subscribers: subscribers.flatMap((own) =>
            subscriberName(own) !== from ? [own] : to === null ? [] : [renamedSubscriber(own, to)],
          ),
        }
      : {}),
  }));
  return followOnMap(withPatch(next, { roles, services: services.length === 0 ? undefined : services }), (element) =>
    element !== `service ${from}` ? element : to === null ? null : `service ${to}`,
  );
}

/**
 * Returns the subscriber with another service name. If its queue group is named after the service, the group is renamed
 * too.
 */
export function renamedSubscriber(subscriber: Subscriber, name: string): Subscriber {
  if (typeof subscriber === 'string') return name;
  const isNamedAfter = subscriber.queue === consumerNameFor(subscriber.name);
  return { ...subscriber, name, ...(isNamedAfter ? { queue: consumerNameFor(name) } : {}) };
}
