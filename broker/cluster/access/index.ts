/** Authentication and authorization for the servers: accounts, users, keys and certificates. */
export { accessMap, accountsElsewhere, passwordUsers } from './accounts.ts';
export { CALLOUT_FILES, calloutIssuer } from './callout.ts';
export { certificatesEnd, issueCertificates, makeAuthority, renewed } from './authority.ts';
export { ACCESS_FOLDER, fileIn, loginFile, writeAccessFiles } from './files.ts';
export { accountId, accountName, calloutLogin, ownLogins, userId, userLogin, type OwnLogins } from './logins.ts';
export { bearerJwt } from './operator.ts';
export { withNewLogins, withoutLogins } from './renew-logins.ts';
