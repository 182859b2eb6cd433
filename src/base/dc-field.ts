// Omits `dc` for a node without a datacenter, so that its settings, events and views keep their original shape.

export const dcField = (dc: string | undefined): { readonly dc?: string } => (dc === undefined ? {} : { dc });
