import { dirname } from 'node:path';
import type { TargetExtension } from '#core/feature.ts';
import { ServiceService } from './micro/service-service.ts';
import { MockService } from './mock/mock-service.ts';
import { linkDesign } from './project-folders.ts';
import { HiddenValues } from './request/hidden-values.ts';
import { RequestService } from './request/request-service.ts';
import { projectSchemas } from './schema/project-schemas.ts';

/** Adds requests, services, mocks and the project's schemas to every target. */
export const projectExtension: TargetExtension = ({ target, files }) => {
  // Find the workspace as the parent of the designs folder, so that all targets share the same files. `files.root`
  // would not do, because each connection has its own.
  const workspace = dirname(files.designs);
  linkDesign(workspace);
  const hidden = new HiddenValues(workspace);
  return {
    schemas: projectSchemas(workspace),
    secrets: () => hidden.secrets(),
    serve({ host, schemas }) {
      const services = new ServiceService(target, schemas, hidden.mask);
      const mocks = new MockService(workspace, target, hidden);
      const served = () => [...services.subjects(), ...mocks.subjects()];
      return {
        ...new RequestService({ workspace, root: files.root, host, schemas, served, services, hidden }).served,
        ...services.served,
        ...mocks.served,
      };
    },
  };
};
