// The requests to CouchDB that a message suggests when an export lacks revisions.

/** A lone surrogate cannot be encoded. */
export const pathOf = (id: string): string => `/DB/${encodeURIComponent(id.replace(/\p{Surrogate}/gu, '\ufffd'))}`;

export const leavesRequest = (id: string): string =>
  `GET ${pathOf(id)}?open_revs=all&revs=true and the header "Accept: application/json"`;

export const missingLeavesText = (id: string): string =>
  `"${id}" has leaf revisions that are not here. Fetch them with ${leavesRequest(id)}. In PouchDB, call db.get(${JSON.stringify(id)}, { open_revs: "all", revs: true }).`;
