import { z } from 'zod';

/** The settings of an auth callout. They hold only public keys. */
export const Callout = z.strictObject({
  issuer: z
    .string()
    .regex(/^A[A-Z2-7]{55}$/, 'the public key of an account, which begins with A; never its seed')
    .optional()
    .describe('the public key with which your service signs. Without it, Jetlab makes a key'),
  xkey: z
    .string()
    .regex(/^X[A-Z2-7]{55}$/, 'a public curve key, which begins with X; never its seed')
    .optional()
    .describe('the public curve key for which the servers encrypt their requests'),
});
export type Callout = z.infer<typeof Callout>;

/**
 * The account in which the servers send their requests to the auth callout service. The name is reserved: no other
 * account can have it.
 */
export const CALLOUT_ACCOUNT = 'jetlab@auth';
/** The user name of the auth callout service. Jetlab also logs in with this name, to listen for refused logins. */
export const CALLOUT_USER = 'jetlab@callout';
/**
 * In operator mode, a client connects with this user's credentials file to have its login checked by the callout
 * service.
 */
export const SENTINEL_USER = 'jetlab@sentinel';
export const CALLOUT_SUBJECT = '$SYS.REQ.USER.AUTH';

/**
 * Formats all settings of an auth callout, so that two callouts can be compared by their text: "off", "on", "on, issuer
 * AB…".
 */
export function formatCallout(callout: Callout | null | undefined): string {
  if (!callout) return 'off';
  const { issuer, xkey } = callout;
  return ['on', ...(issuer ? [`issuer ${issuer}`] : []), ...(xkey ? [`xkey ${xkey}`] : [])].join(', ');
}
