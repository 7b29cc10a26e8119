import { accountsElsewhere, passwordUsers } from '../../access/index.ts';
import type { AccountExtras, LabAccess } from '../../access/model/lab-access.ts';
import { passwordVariable } from '../../access/model/roles.ts';
import { HUB_DOMAIN, type LabSite } from '../../lab/model/lab-shape.ts';
import type { NodeName } from '../../lab/model/node.ts';
import type { ConfMap } from '../conf-text.ts';
import { SYSTEM_USER } from '../server-config.ts';

/** The settings of the lab that are carried over into the exported production files. */
export interface Shape {
  /** The lab's regions (clusters) and edges (leaf nodes). */
  sites: readonly LabSite[];
  /** The version of nats-server. */
  version: string;
  account: AccountExtras;
  /** The accounts besides LAB, and the users who log in with an NKey. */
  access: LabAccess;
  /** The lines that the user adds to the configuration of every node. */
  additions(node: NodeName): string;
}

export interface ProductionFile {
  path: string;
  text: string;
}

/**
 * Advice for choosing passwords. The server parses the value of a variable as configuration: `12345` would be a number,
 * and a space would end the value.
 */
export const PASSWORD_ADVICE = 'Use letters and digits, a letter first.';

/** The names of the environment variables that hold the users' passwords. */
export function passwordVariables({ account, access }: Pick<Shape, 'account' | 'access'>): string[] {
  return [...new Set([SYSTEM_USER, ...passwordUsers(account, access)].map(passwordVariable))];
}

/**
 * Returns comment lines that tell the reader of an exported file what it omits: the lab's certificates and JWTs, which
 * work only in the lab.
 */
export function leftOut({ access }: Pick<Shape, 'access'>): string[] {
  return [
    ...(access.encryption === 'none'
      ? []
      : [
          '# Encryption is off here. The certificates of the lab are valid for this machine only.',
          '# Add a tls block with your own before clients connect.',
        ]),
    ...(access.mode === 'operator'
      ? ['# Clients log in with passwords here. The JWTs and credentials of the lab do not work with these servers.']
      : []),
  ];
}

/**
 * Returns the lab's accounts as configuration for the exported servers.
 *
 * @param reference writes a reference to an environment variable in the syntax of the deployment tool
 */
export function accountsOf({ account, access }: Shape, reference: (variable: string) => string): ConfMap {
  return accountsElsewhere(account, access, (user) => reference(passwordVariable(user)));
}

/**
 * The name of the environment variable that gives an edge the URL of the region that it connects to, including the user
 * name and password. They share one variable, because the server expands a variable only if it is the whole value.
 */
export const UPSTREAM = 'UPSTREAM_URL';

/** How a site connects to the other sites. A field is missing or empty if the site has no such connection. */
export interface Joins {
  /** The JetStream domain. */
  domain?: string;
  /** The other regions, to which this site connects through gateways. */
  others: readonly LabSite[];
  /** Whether edges connect to this site. */
  hasEdges: boolean;
  /** If this site is an edge, the region that it connects to. */
  upstream?: LabSite | undefined;
}

export function joinsOf({ sites }: Pick<Shape, 'sites'>, site: LabSite): Joins {
  const regions = sites.filter(({ kind }) => kind === 'region');
  const isEdge = site.kind === 'edge';
  const hasEdges = regions.length < sites.length;
  return {
    ...(hasEdges && { domain: isEdge ? site.name : HUB_DOMAIN }),
    others: isEdge ? [] : regions.filter((region) => region !== site),
    hasEdges: hasEdges && site === regions[0],
    upstream: isEdge ? regions[0] : undefined,
  };
}

/** The server that edges connect to; `null` without edges. */
export function upstreamOf({ sites }: Pick<Shape, 'sites'>): NodeName | null {
  return sites.some(({ kind }) => kind === 'edge') ? (sites[0]?.nodes[0] ?? null) : null;
}
