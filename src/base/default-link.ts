// Returns the default link settings: `link` within a datacenter, `interDcLink` between datacenters (rule 43).

export const defaultLink = <Link>(
  { link, interDcLink = link }: { readonly link: Link; readonly interDcLink?: Link | undefined },
  fromDc: string | undefined,
  toDc: string | undefined,
): Link => (fromDc === toDc ? link : interDcLink);
