// Returns the default settings of the link between two nodes: `link` within a datacenter, `interDcLink` between
// datacenters (rule 43).

export const defaultLink = <Link>(
  { link, interDcLink = link }: { readonly link: Link; readonly interDcLink?: Link | undefined },
  fromDc: string | undefined,
  toDc: string | undefined,
): Link => (fromDc === toDc ? link : interDcLink);
