// Returns `{ dc }` for spreading into an object, or `{}` for a node without a datacenter. Settings, events and views of
// such a node then have no `dc` field at all.

export const dcField = (dc: string | undefined): { readonly dc?: string } => (dc === undefined ? {} : { dc });
