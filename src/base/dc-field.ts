// Returns `{ dc }` or `{}` for spreading, so that a node without a datacenter has no `dc` field at all.

export const dcField = (dc: string | undefined): { readonly dc?: string } => (dc === undefined ? {} : { dc });
