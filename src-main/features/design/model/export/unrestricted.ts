/** What the Markdown export writes for a role without permissions on one side. The import reads it back. */
export const UNRESTRICTED = 'all subjects';
