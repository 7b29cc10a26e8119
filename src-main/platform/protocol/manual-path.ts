/** The path at which the hosts serve a page of the manual, or all of them. */
export const manualPath = (page?: string): string => `/assets/manual/${page === undefined ? '' : `${page}.html`}`;
